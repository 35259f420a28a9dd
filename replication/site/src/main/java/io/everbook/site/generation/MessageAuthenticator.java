package io.everbook.site.generation;

import io.everbook.site.aeron.validation.MessageShape;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.security.MessageDigest;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/**
 * Appends and verifies an HMAC, which proves that the sender of a message knows the cluster secret.
 *
 * @param hmac computes the HMAC with that secret.
 */
public record MessageAuthenticator(UnaryOperator<byte[]> hmac, BiPredicate<byte[], byte[]> proves) {
    /** Creates an authenticator with a single secret. */
    public MessageAuthenticator(final UnaryOperator<byte[]> hmac) {
        this(hmac, (message, proof) -> MessageDigest.isEqual(hmac.apply(message), proof));
    }

    /** Appends the HMAC to the message at offset 0, and returns the total length. */
    public int put(final MutableDirectBuffer buffer, final int length) {
        final byte[] stamp = hmac.apply(bytes(buffer, 0, length));
        buffer.putBytes(length, stamp);
        return length + stamp.length;
    }

    /** Whether the bytes are a well-formed message followed by a valid HMAC. */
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
