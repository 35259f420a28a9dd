package io.everbook.gateway.keys;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * The optional secret suffix of an API key, as in {@code 2.api.TOKEN}. Libraries request listen keys without a
 * signature, and anyone can guess {@code 2.api}. The token is the key's signature of a fixed text, so any gateway can
 * verify it. This class is stateless.
 */
public final class ListenToken {
    /** The signed text. It has no timestamp, so its signature is valid for no request or logon. */
    public static final String TEXT = "everbook listen keys";

    /** It is longer than any key's name. */
    private static final Pattern SUFFIX = Pattern.compile("\\.((?:\\p{XDigit}{64}){1,2})$");

    private ListenToken() {
    }

    /** {@return the token of an HMAC key} */
    public static String ofSecret(final String secret) {
        return HexFormat.of().formatHex(Hmac.of(secret.getBytes(US_ASCII), TEXT.getBytes(US_ASCII)));
    }

    /** {@return an API key without its token, or null for null} */
    public static String strip(final String apiKey) {
        return apiKey == null ? null : SUFFIX.matcher(apiKey).replaceFirst("");
    }

    /** {@return the signature in an API key, or null if the key is null or has no token} */
    public static byte[] signatureIn(final String apiKey) {
        final Matcher suffix = SUFFIX.matcher(String.valueOf(apiKey));
        return suffix.find() ? HexFormat.of().parseHex(suffix.group(1)) : null;
    }
}
