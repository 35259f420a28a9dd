package io.everbook.api;

import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.nio.ByteOrder;

/**
 * Computes a 64-bit digest of a command's content, which distinguishes a resent command from a different command that
 * reuses its number. The digest covers the template id and everything after the command number and send time in the
 * header, so a command that is resent with another send time has the same digest.
 *
 * <p>As in wyhash (W. Yi), each 16 bytes are multiplied to a 128-bit product whose halves are folded together; the last
 * 16 bytes may overlap the previous ones. The digest detects mistakes, but is not cryptographically secure. It is a
 * pure function that gives the same result on every site and does not allocate memory.
 */
public final class CommandDigest {
    private static final int FROM =
        MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.instrumentEncodingOffset();
    private static final int PAIR = 2 * Long.BYTES;
    private static final long SECRET_1 = 0xA0761D6478BD642FL;
    private static final long SECRET_2 = 0xE7037ED1A0B428DBL;
    private static final boolean LITTLE_ENDIAN = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;

    private CommandDigest() {
    }

    /**
     * Computes the digest of an encoded command.
     *
     * @param buffer the buffer that contains the command.
     * @param offset the offset of the message header.
     * @param length the length in bytes, including the message header.
     * @return the digest, or 0 if the message is too short to be a command.
     */
    public static long of(final DirectBuffer buffer, final int offset, final int length) {
        buffer.boundsCheck(offset, length);
        return of(buffer.byteArray(), buffer.addressOffset() + offset, length);
    }

    /**
     * Computes the digest of an encoded command in off-heap memory, without bounds checks.
     *
     * @param address the address of the message header.
     * @param length the length in bytes, including the message header.
     * @return the digest, or 0 if the message is too short to be a command.
     */
    public static long of(final long address, final int length) {
        return of(null, address, length);
    }

    private static long of(final byte[] array, final long message, final int length) {
        if (length < FROM + PAIR) {
            return 0;
        }
        final long last = message + length - PAIR;
        long position = message + FROM;
        long digest = (longAt(array, message) >>> Short.SIZE & 0xFFFF) * SECRET_2 + length;
        while (position + PAIR < last) {
            digest = pair(array, position + PAIR, pair(array, position, digest));
            position += 2 * PAIR;
        }
        return pair(array, last, position < last ? pair(array, position, digest) : digest);
    }

    private static long pair(final byte[] array, final long position, final long digest) {
        return fold(longAt(array, position) ^ SECRET_1, longAt(array, position + Long.BYTES) ^ digest);
    }

    private static long fold(final long a, final long b) {
        return Math.multiplyHigh(a, b) ^ a * b;
    }

    private static long longAt(final byte[] array, final long position) {
        final long value = UnsafeApi.getLong(array, position);
        return LITTLE_ENDIAN ? value : Long.reverseBytes(value);
    }
}
