package io.everbook.site.access;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * As whom a connection came in, which the log carries to every site: the participant as a little-endian int32, and
 * behind it the key's id unless that is 0.
 *
 * @param participant 0: nobody.
 * @param key         0: one of the configuration.
 */
public record Principal(int participant, int key) {
    /** {@return the one that the log has; nobody if it is none of ours} */
    public static Principal decode(final byte[] encoded) {
        if (encoded == null || encoded.length != Integer.BYTES && encoded.length != 2 * Integer.BYTES) {
            return new Principal(0, 0);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
        return new Principal(bytes.getInt(), bytes.hasRemaining() ? bytes.getInt() : 0);
    }

    /** {@return what the log is to have} */
    public byte[] encode() {
        final byte[] both = ByteBuffer.allocate(2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(participant).putInt(key).array();
        return key == 0 ? Arrays.copyOf(both, Integer.BYTES) : both;
    }
}
