package io.everbook.site.service;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Holds unsent events in one list per connection. The events of a trade alternate between its two sides, so without
 * these lists most messages would hold a single event. It is used on the service's thread and does not allocate.
 */
final class PendingEvents {
    static final int END = -1;

    /** Bounds how long the first event waits while the service has further commands to apply. */
    private static final int MAX_EVENTS = 256;

    private final UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(128 * MAX_EVENTS));
    private final Long2LongHashMap lastEvents = new Long2LongHashMap(4 * MAX_EVENTS, 0.5f, END);
    private final long[] connections = new long[MAX_EVENTS];
    private final int[] firstEvents = new int[MAX_EVENTS];
    private final int[] nextEvents = new int[MAX_EVENTS];
    private final int[] offsets = new int[MAX_EVENTS + 1];
    private int lists;
    private int events;

    boolean hasRoomFor(final int length) {
        return events < MAX_EVENTS && offsets[events] + length <= bytes.capacity();
    }

    void add(final long connection, final DirectBuffer buffer, final int offset, final int length) {
        final int event = events++;
        bytes.putBytes(offsets[event], buffer, offset, length);
        offsets[events] = offsets[event] + length;
        nextEvents[event] = END;
        final int previous = (int) lastEvents.put(connection, event);
        if (previous == END) {
            connections[lists] = connection;
            firstEvents[lists++] = event;
        } else {
            nextEvents[previous] = event;
        }
    }

    void clear() {
        while (lists > 0) {
            lastEvents.remove(connections[--lists]);
        }
        events = 0;
    }

    /** Returns the number of lists, which are in the order of their first events. */
    int lists() {
        return lists;
    }

    long connection(final int list) {
        return connections[list];
    }

    int first(final int list) {
        return firstEvents[list];
    }

    int next(final int event) {
        return nextEvents[event];
    }

    DirectBuffer bytes() {
        return bytes;
    }

    int offset(final int event) {
        return offsets[event];
    }

    int length(final int event) {
        return offsets[event + 1] - offsets[event];
    }
}
