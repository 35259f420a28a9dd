package io.everbook.engine;

import org.agrona.DirectBuffer;

/**
 * Supplies the records of a snapshot in the order in which they were written. It is called on one thread.
 */
public interface SnapshotSource {
    /**
     * Advances to the next record. The first call moves to the first record.
     *
     * @return false if there are no more records.
     */
    boolean next();

    /** {@return the buffer that holds the current record, which is valid until {@link #next()} is called} */
    DirectBuffer buffer();

    /** {@return the offset of the current record's message header} */
    int offset();

    /** {@return the length of the current record in bytes, including its message header} */
    int length();
}
