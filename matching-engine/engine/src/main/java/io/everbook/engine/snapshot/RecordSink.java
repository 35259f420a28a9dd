package io.everbook.engine.snapshot;

import org.agrona.DirectBuffer;

/** Receives a snapshot's records in order. */
@FunctionalInterface
public interface RecordSink {
    /** Receives one record, with its message header. The writer reuses the buffer for the next. */
    void record(DirectBuffer buffer, int offset, int length);
}
