package io.everbook.site.access;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The authenticated identity of a connection, which the log replicates to every site. It is encoded as the participant
 * id (little-endian int32), followed by the key id unless that is 0.
 *
 * @param participant the participant id, or 0 if unauthenticated.
 * @param key the key id, or 0 for a credential from the configuration.
 */
public record Principal(int participant, int key) {
    /** {@return the decoded principal; unauthenticated if the format is unknown} */
    public static Principal decode(final byte[] encoded) {
        if (encoded == null || encoded.length != Integer.BYTES && encoded.length != 2 * Integer.BYTES) {
            return new Principal(0, 0);
        }
        final ByteBuffer bytes = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
        return new Principal(bytes.getInt(), bytes.hasRemaining() ? bytes.getInt() : 0);
    }

    /** {@return the encoding for the log} */
    public byte[] encode() {
        final byte[] both = ByteBuffer.allocate(2 * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(participant).putInt(key).array();
        return key == 0 ? Arrays.copyOf(both, Integer.BYTES) : both;
    }
}
