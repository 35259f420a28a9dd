package io.everbook.engine.event;

import io.everbook.engine.command.IncomingCommand;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The memory into which a record's events are written, after {@link #HEADROOM} bytes that belong to the caller. It
 * doubles when necessary and never shrinks.
 */
public final class EventMemory {
    /** Bytes before the first event: a record's header and the longest command, a multiple of 8. */
    public static final int HEADROOM = BitUtil.align(64 + IncomingCommand.MAX_LENGTH + 8, 8);

    private static final int SPARE = 8;
    private static final int INITIAL_CAPACITY = 64 * 1024;

    private final UnsafeBuffer buffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(INITIAL_CAPACITY, 64));
    private long address = buffer.addressOffset();
    private int capacity = INITIAL_CAPACITY;
    private int limit = HEADROOM;
    private int lastEventOffset;
    private int count;

    /** {@return the memory: the same object permanently, at an address that a later event may change} */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** {@return the bytes of all events together, a multiple of 8} */
    public int length() {
        return limit - HEADROOM;
    }

    /** {@return how many events there are} */
    public int count() {
        return count;
    }

    void clear() {
        limit = HEADROOM;
        count = 0;
    }

    int claim(final int length) {
        final int offset = limit;
        if (offset + length + SPARE > capacity) {
            grow(offset + length + SPARE);
        }
        limit = offset + length;
        lastEventOffset = offset;
        count++;
        return offset;
    }

    /** Where the memory begins, until more is claimed. */
    long address() {
        return address;
    }

    int lastEventOffset() {
        return lastEventOffset;
    }

    private void grow(final int needed) {
        while (capacity < needed) {
            capacity = Math.multiplyExact(capacity, 2);
        }
        final UnsafeBuffer larger = new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacity, 64));
        larger.putBytes(0, buffer, 0, limit);
        buffer.wrap(larger);
        address = buffer.addressOffset();
    }
}
