package io.everbook.feed;

import io.everbook.protocol.FeedChannel;
import org.agrona.DirectBuffer;

/**
 * Passes encoded market data messages to a transport, on the thread of the publisher or receiver. An implementation
 * should drop a message that it cannot send immediately, because the protocol recovers from loss.
 */
@FunctionalInterface
public interface PacketSink {
    /**
     * Sends one message.
     *
     * @param channel the message's channel.
     * @param buffer the buffer that holds the message, which is valid only during the call.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     */
    void packet(FeedChannel channel, DirectBuffer buffer, int offset, int length);
}
