package io.everbook.site.generation;

import io.everbook.site.validation.MessageShape;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.security.MessageDigest;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Proves that a message comes from who has the sites' secret: an HMAC behind it.
 *
 * @param hmac of any bytes, by that secret.
 */
public record MessageAuthenticator(UnaryOperator<byte[]> hmac, BiPredicate<byte[], byte[]> proves) {
    /** By one secret alone. */
    public MessageAuthenticator(final UnaryOperator<byte[]> hmac) {
        this(hmac, (message, proof) -> MessageDigest.isEqual(hmac.apply(message), proof));
    }

    /** Stamps a message that begins the buffer; gives the length of both. */
    public int put(final MutableDirectBuffer buffer, final int length) {
        final byte[] stamp = hmac.apply(bytes(buffer, 0, length));
        buffer.putBytes(length, stamp);
        return length + stamp.length;
    }

    /** Whether bytes are a whole message of a shape, and its stamp. */
    public boolean isOn(final MessageShape shape, final DirectBuffer buffer, final int offset, final int length) {
        final int end = shape.measure(buffer, offset, length);
        return end != MessageShape.REFUSED
            && proves.test(bytes(buffer, offset, end), bytes(buffer, offset + end, length - end));
    }

    private static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
