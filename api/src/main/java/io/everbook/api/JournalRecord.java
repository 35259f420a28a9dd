package io.everbook.api;

import org.agrona.DirectBuffer;

/**
 * A view of one journal record, which consists of a command and all the events that it caused. The view does not copy
 * the bytes, and is valid only until its reader is used again. The events are contiguous and each has a message header,
 * which is the format that {@link EventDispatcher} expects. Records are not thread safe.
 */
public interface JournalRecord {
    /** {@return the record's sequence, starting at 1} */
    long sequence();

    /** {@return the epoch in which the command was decided; see {@link Epoch}} */
    long epoch();

    /** {@return the engine time of the command, in nanoseconds since the Unix epoch} */
    long timeNs();

    /** {@return the position of the Raft log when the command was decided, or 0 if the exchange has no log} */
    long logPosition();

    /**
     * {@return the id of the connection that delivered the command, or 0 if the command originated in the log itself}
     */
    long connection();

    /**
     * Returns the execution id of the record's first numbered event. If the record has none, this is the id that the
     * next numbered event receives.
     *
     * @return the execution id, at least 1.
     */
    long firstExecutionId();

    /** {@return the number of events in the record} */
    int eventCount();

    /** {@return the buffer that contains the record, starting at {@link #offset()}} */
    DirectBuffer buffer();

    /** {@return the offset of the record's header in the buffer} */
    int offset();

    /** {@return the length of the record in bytes, including its checksum} */
    int length();

    /** {@return the offset of the command's message header in the buffer} */
    int commandOffset();

    /** {@return the length of the command in bytes, without padding} */
    int commandLength();

    /** {@return the offset of the first event's message header in the buffer} */
    int eventsOffset();

    /** {@return the total length of the events in bytes} */
    int eventsLength();

    /** {@return the stored and verified checksum, which covers this record and all earlier records} */
    long checksum();
}
