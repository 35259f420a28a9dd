package io.everbook.venue;

import io.everbook.engine.access.KeyCommandParser;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts a public key, inline or in a file, to the proof of a DefineKey. Errors never quote key material. */
final class PublicKeys {
    private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN PUBLIC KEY-----(.*?)-----END PUBLIC KEY-----");
    /** The Base64 form of RFC 8410's header and 32 bytes. */
    private static final Pattern ED25519 = Pattern.compile("MCowBQYDK2VwAyEA([A-Za-z0-9+/]{43}=)");
    private static final Pattern PRIVATE = Pattern.compile("(?m)PRIVATE KEY-----|^\\d+:");
    private static final Pattern INLINE =
        Pattern.compile("(?i)-----|ed25519:|pbkdf2:|hmac(-master)?:|^\\d+:|^ssh-\\S+ |^\\p{XDigit}{64}$");

    /** Each file is read once, so that an apply that waits for approval keeps to the keys that it has shown. */
    private final Map<String, String> proofs = new HashMap<>();
    private final Path directory;

    PublicKeys(final Path directory) {
        this.directory = directory;
    }

    String proof(final Value value) {
        final String proof = proofs.computeIfAbsent(value.text(),
            text -> parse(value, INLINE.matcher(text).find() ? text : read(value)));
        value.require(!KeyCommandParser.hasSmallOrder(proof), KeyCommandParser.SMALL_ORDER);
        return proof;
    }

    private String read(final Value value) {
        try {
            return value.checked(() -> TextFiles.read(directory.resolve(value.text().replace('\\', '/')))).strip();
        } catch (final InvalidPathException ex) {
            throw value.unexpected("a public key or the path of its file");
        }
    }

    private static String parse(final Value value, final String text) {
        value.require(!PRIVATE.matcher(text).find(), "found a private key, expected the public key");
        final Matcher pem = PEM.matcher(text);
        if (pem.find()) {
            final Matcher key = ED25519.matcher(pem.group(1).replaceAll("\\s", ""));
            value.require(key.matches() && !pem.find(), "the PEM text must hold exactly one complete Ed25519 key");
            return "ed25519:" + HexFormat.of().formatHex(Base64.getDecoder().decode(key.group(1)));
        }
        final List<String> found = text.lines()
            .map(line -> line.strip().toLowerCase(Locale.ROOT).replaceFirst("^auth\\.\\d+ *= *", ""))
            .filter(KeyCommandParser::isProof).distinct().toList();
        value.require(found.size() == 1, "found " + found.size() + " public keys, expected one: an Ed25519 key as PEM,"
            + " or the last line that 'everbook key' prints ('ed25519:' and 64 hexadecimal digits)");
        return found.get(0);
    }
}
