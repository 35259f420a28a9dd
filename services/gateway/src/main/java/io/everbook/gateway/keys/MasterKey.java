package io.everbook.gateway.keys;

import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SavedText;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The key from which customers' HMAC secrets are derived. The log holds {@code hmac:ID:SALT} for each of their keys.
 * The id is a digest of the master key, so it also reveals a damaged file. Immutable.
 */
public final class MasterKey {
    private static final String PREFIX = "hmac-master:";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([0-9a-f]{8}):([0-9a-f]{64})");
    private static final HexFormat HEX = HexFormat.of();
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int ID_LENGTH = 4;
    private static final int SALT_LENGTH = 16;
    private static final int KEY_LENGTH = 32;

    private final byte[] key;
    private final String id;

    private MasterKey(final byte[] key) {
        this.key = key;
        id = HEX.formatHex(Hmac.of(key, "everbook master key id".getBytes(UTF_8)), 0, ID_LENGTH);
    }

    /** {@return a new random master key} */
    public static MasterKey generate() {
        return new MasterKey(random(KEY_LENGTH));
    }

    /** Reads the file that a setting or an option names. */
    public static MasterKey read(final String setting, final Path file) {
        return parse(setting + " " + file, SavedText.secret(setting, file));
    }

    /** Parses what {@link #text} returns. An error never quotes the text. */
    public static MasterKey parse(final String source, final String text) {
        final Matcher parts = TEXT.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new EverbookException(source + " is not a master key; expected " + PREFIX
                + "ID:KEY, as written by 'everbook secret master'");
        }
        final MasterKey master = new MasterKey(HEX.parseHex(parts.group(2)));
        if (!master.id.equals(parts.group(1))) {
            throw new EverbookException(source + " is damaged: the key does not match its id; restore it from a copy");
        }
        return master;
    }

    /** {@return the id of the master key that a customer's key needs, or null if it is not an HMAC key} */
    public static String idOf(final ParticipantKey customer) {
        final int start = KeyCommandParser.HMAC.length();
        return KeyCommandParser.isHmac(customer) ? customer.proof().substring(start, start + 2 * ID_LENGTH) : null;
    }

    public String id() {
        return id;
    }

    /** {@return the content of a master key's file, which is secret} */
    public String text() {
        return PREFIX + id + ':' + HEX.formatHex(key);
    }

    /** {@return a new secret and its proof for the log; they are valid only for this participant and key name} */
    public NewKey newKey(final int participant, final String name) {
        final String proof = KeyCommandParser.HMAC + id + ':' + HEX.formatHex(random(SALT_LENGTH));
        return new NewKey(secret(participant, name, proof), proof);
    }

    /** Issued secrets depend on this formula, so it must never change. */
    String secret(final int participant, final String name, final String proof) {
        final String subject = "everbook api key " + participant + ' ' + name.toLowerCase(Locale.ROOT) + ' ' + proof;
        return HEX.formatHex(mac(subject));
    }

    /** Each purpose must begin its subjects with a prefix of its own. */
    byte[] mac(final String subject) {
        return Hmac.of(key, subject.getBytes(UTF_8));
    }

    private static byte[] random(final int length) {
        final byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
