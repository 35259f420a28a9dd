package io.everbook.publish;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ReturnAddressDecoder;
import io.everbook.protocol.ReturnAddressEncoder;
import io.everbook.site.aeron.validation.MessageShape;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes the ReturnAddress message that precedes each request. It treats its input as untrusted. Not
 * thread safe.
 */
final class ReturnAddress {
    /** The maximum encoded length in bytes. */
    static final int LENGTH_MAX = 512;

    private static final MessageShape SHAPE = MessageShape.of(ReturnAddressDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReturnAddressDecoder decoder = new ReturnAddressDecoder();
    private byte[] channel;
    private byte[] credentials;
    private int length;

    /** Reads the length of the address, and returns whether it is well formed. */
    boolean wrap(final DirectBuffer buffer, final int offset, final int limit) {
        length = SHAPE.measure(buffer, offset, Math.min(LENGTH_MAX, limit));
        return length != MessageShape.REFUSED;
    }

    /** The length of the address that was wrapped, which the request follows. */
    int length() {
        return length;
    }

    /** Reads the rest of an address that was wrapped. */
    ReturnAddress read(final DirectBuffer buffer, final int offset) {
        decoder.wrapAndApplyHeader(buffer, offset, header);
        channel = new byte[decoder.responseChannelLength()];
        decoder.getResponseChannel(channel, 0, channel.length);
        credentials = new byte[decoder.credentialsLength()];
        decoder.getCredentials(credentials, 0, credentials.length);
        return this;
    }

    int stream() {
        return decoder.responseStream();
    }

    /** The newest generation that the requester knows. */
    int generation() {
        return NamedFields.generation(decoder);
    }

    String channel() {
        return new String(channel, StandardCharsets.US_ASCII);
    }

    byte[] credentials() {
        return credentials;
    }

    /**
     * Writes an address.
     *
     * @return its length.
     */
    static int write(
        final MutableDirectBuffer buffer, final int stream, final byte[] channel, final byte[] credentials) {
        final ReturnAddressEncoder encoder = new ReturnAddressEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .responseStream(stream)
            .pad1(0)
            .putResponseChannel(channel, 0, channel.length)
            .putCredentials(credentials, 0, credentials.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
