package io.everbook.feed;

import org.agrona.DirectBuffer;

/**
 * Passes encoded messages to a transport, on the thread of the publisher or receiver. An implementation should drop a
 * message that it cannot send immediately, because the protocol recovers from loss.
 */
@FunctionalInterface
public interface MessageSink {
    /**
     * Sends one message.
     *
     * @param buffer the buffer that holds the message, which is valid only during the call.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     */
    void message(DirectBuffer buffer, int offset, int length);
}
