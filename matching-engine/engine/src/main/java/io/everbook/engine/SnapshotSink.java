package io.everbook.engine;

import org.agrona.DirectBuffer;

/**
 * Receives the records of a snapshot in order. It is called on the engine's thread.
 */
@FunctionalInterface
public interface SnapshotSink {
    /**
     * Receives one SBE record.
     *
     * @param buffer the buffer that holds the message, which is valid only during the call.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     */
    void record(DirectBuffer buffer, int offset, int length);
}
