package io.everbook.gateway.admin;

import io.everbook.api.EverbookException;
import io.everbook.site.access.Proofs;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The digests of the bearer tokens that the administration endpoint accepts, by name. Immutable. */
public final class AdminTokens {
    private static final String BEARER = "Bearer ";
    private static final int LENGTH = 32;

    private final Map<String, byte[]> digests = new TreeMap<>();

    /** Validates tokens by their names. An error never quotes a token. */
    public AdminTokens(final Map<String, String> tokens) {
        require(!tokens.isEmpty(), "admin.listen needs at least one admin.tokenFile.NAME");
        tokens.forEach((name, token) -> {
            final String setting = "admin.tokenFile." + name;
            require(name.matches("[\\w.-]{1,32}"),
                setting + ": a name must have 1 to 32 letters, digits, dots, dashes and underscores");
            require(token.matches("[\\w.~+/-]{32,256}={0,2}"), setting + " is not a token; expected 32 to 256"
                + " hexadecimal or Base64 characters without quotes, as written by 'everbook secret token'");
            require(nameOf(BEARER + token) == null, setting + " has the same token as another name");
            digests.put(name, Proofs.sha256(token.getBytes(UTF_8), 0));
        });
    }

    /** {@return a new random token} */
    public static String generate() {
        final byte[] bytes = new byte[LENGTH];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the name of the token in an Authorization header, or null. */
    String nameOf(final String header) {
        if (header == null || !header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return null;
        }
        final byte[] digest = Proofs.sha256(header.substring(BEARER.length()).strip().getBytes(UTF_8), 0);
        return digests.entrySet().stream().filter(known -> MessageDigest.isEqual(known.getValue(), digest))
            .map(Map.Entry::getKey).findFirst().orElse(null);
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
