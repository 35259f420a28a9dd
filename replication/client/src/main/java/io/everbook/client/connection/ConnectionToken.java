package io.everbook.client.connection;

import io.aeron.ReservedValueSupplier;
import io.everbook.api.EverbookException;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A random number by which a new leader recognises the owner of a connection.
 *
 * <p>The client puts the token's digest into the alias of its response channel, which the log carries to every member,
 * and the token itself into the reserved field of each frame. Sites of earlier releases ignore both. This class is
 * immutable.
 */
public final class ConnectionToken implements ReservedValueSupplier {
    /** How an alias that holds a digest begins. */
    public static final String ALIAS_PREFIX = "everbook-egress-";

    /** The lowest result of {@link #streamOf}. */
    public static final int FIRST_STREAM = 1 << 30;

    private static final int DIGEST_LENGTH = 12;
    private static final Pattern ALIAS = Pattern.compile(ALIAS_PREFIX + "[0-9a-f]{" + 2 * DIGEST_LENGTH + "}");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final long value;

    /** Draws a new token. */
    public ConnectionToken() {
        value = RANDOM.nextLong();
    }

    /** {@return the alias for the response channel} */
    public String alias() {
        return aliasOf(value);
    }

    /**
     * Computes the alias that belongs to a token.
     *
     * @param token from a frame's reserved field.
     */
    public static String aliasOf(final long token) {
        try {
            final byte[] digest =
                MessageDigest.getInstance("SHA-256").digest(ByteBuffer.allocate(Long.BYTES).putLong(token).array());
            return ALIAS_PREFIX.concat(HexFormat.of().formatHex(digest, 0, DIGEST_LENGTH));
        } catch (final NoSuchAlgorithmException ex) {
            throw new EverbookException("this Java runtime lacks SHA-256; use one that has it", ex);
        }
    }

    /** {@return whether an alias holds a digest} */
    public static boolean isAlias(final String alias) {
        return ALIAS.matcher(alias).matches();
    }

    /** {@return the egress stream id that belongs to an alias with a digest} */
    public static int streamOf(final String alias) {
        return FIRST_STREAM | HexFormat.fromHexDigits(alias, alias.length() - Integer.SIZE / 4, alias.length()) >>> 2;
    }

    long value() {
        return value;
    }

    @Override
    public long get(final DirectBuffer termBuffer, final int termOffset, final int frameLength) {
        return value;
    }
}
