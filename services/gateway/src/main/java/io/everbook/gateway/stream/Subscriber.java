package io.everbook.gateway.stream;

import io.netty.buffer.ByteBuf;

/**
 * A WebSocket connection as {@link FanOut} sees it. Neither method may subscribe or unsubscribe.
 */
public interface Subscriber {
    /** Queues complete WebSocket frames, and takes over the duty to release the buffer. */
    void queue(ByteBuf frames);

    /** Writes what is queued to the socket. */
    void flush();
}
