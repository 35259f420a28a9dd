package io.everbook.engine.snapshot;

import org.agrona.DirectBuffer;

/**
 * Receives a snapshot's records in order.
 */
@FunctionalInterface
public interface RecordSink {
    /** Takes one, message header and block; the buffer is the writer's and is used again for the next. */
    void record(DirectBuffer buffer, int offset, int length);
}
