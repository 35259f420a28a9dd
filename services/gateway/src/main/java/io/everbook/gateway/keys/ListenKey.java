package io.everbook.gateway.keys;

import io.everbook.api.ParticipantKey;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The public content of a listen key. Its text adds a MAC under a master key, which also covers the API key's
 * definition. Gateways therefore share no state, and a listen key ends with its API key.
 *
 * @param isFutures whether it opens the futures stream instead of the spot stream.
 * @param issuedMs when it was issued, in milliseconds since the Unix epoch.
 */
public record ListenKey(boolean isFutures, int session, long issuedMs, String name) {
    private static final HexFormat HEX = HexFormat.of();
    private static final int MAC_LENGTH = 20;
    private static final Pattern TEXT = Pattern.compile(
        "([fs])([0-7]\\p{XDigit}{7})(\\p{XDigit}{12})((?:\\p{XDigit}{2}){1,64})\\p{XDigit}{" + 2 * MAC_LENGTH + "}");
    /** For a gateway without master keys. It outlives the gateway's rebuild after a promotion. */
    private static final MasterKey OF_PROCESS = MasterKey.generate();

    /** {@return what a text claims, without verifying it; null if it is malformed} */
    public static ListenKey parse(final String text) {
        final Matcher parts = TEXT.matcher(text);
        return !parts.matches() ? null : new ListenKey("f".equals(parts.group(1)),
            HexFormat.fromHexDigits(parts.group(2)), HexFormat.fromHexDigitsToLong(parts.group(3)),
            new String(HEX.parseHex(parts.group(4)), UTF_8));
    }

    /** {@return the secret text for the customer} */
    public String text(final HmacSecrets secrets, final ParticipantKey key) {
        return text(masters(secrets).get(0), key);
    }

    /** Whether a gateway with one of these master keys has issued the text for this API key. */
    public boolean isAuthentic(final String text, final HmacSecrets secrets, final ParticipantKey key) {
        return masters(secrets).stream()
            .anyMatch(master -> MessageDigest.isEqual(text(master, key).getBytes(UTF_8), text.getBytes(UTF_8)));
    }

    private String text(final MasterKey master, final ParticipantKey key) {
        final String content = (isFutures ? "f" : "s") + HEX.toHexDigits(session) + HEX.toHexDigits(issuedMs, 12)
            + HEX.formatHex(name.getBytes(UTF_8));
        return content + HEX.formatHex(
            master.mac("everbook listen key " + content + ' ' + key.id() + ' ' + key.proof()), 0, MAC_LENGTH);
    }

    private static List<MasterKey> masters(final HmacSecrets secrets) {
        return secrets.current() == null ? List.of(OF_PROCESS) : secrets.all();
    }
}
