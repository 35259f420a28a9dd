package io.everbook.engine;

import io.everbook.engine.event.EventMemory;
import org.agrona.MutableDirectBuffer;

/**
 * Holds the events of one record contiguously, each as a message header and its block. Headroom for the record header
 * and the command precedes them, so that a record can be assembled without copying its events:
 * <pre>
 *   0                         HEADROOM                        + eventsLength()
 *   +-------------------------+-------------------------------+----------------+
 *   | free, for the caller    | events                        | 8 spare bytes  |
 *   +-------------------------+-------------------------------+----------------+
 * </pre>
 * The buffer doubles when necessary and never shrinks. It is not thread-safe.
 */
public final class EventBuffer {
    /** The number of bytes before the first event: a multiple of 8 that fits a record header and any command. */
    public static final int HEADROOM = EventMemory.HEADROOM;

    private final EventMemory memory = new EventMemory();

    /**
     * Creates an empty buffer.
     */
    public EventBuffer() {
    }

    /** {@return the underlying buffer, which stays the same object although its address may change with any command} */
    public MutableDirectBuffer buffer() {
        return memory.buffer();
    }

    /** {@return the offset of the first event, which is always {@link #HEADROOM}} */
    public int eventsOffset() {
        return HEADROOM;
    }

    /** {@return the total length of the events in bytes, a multiple of 8} */
    public int eventsLength() {
        return memory.length();
    }

    /** {@return the number of events} */
    public int count() {
        return memory.count();
    }

    EventMemory memory() {
        return memory;
    }
}
