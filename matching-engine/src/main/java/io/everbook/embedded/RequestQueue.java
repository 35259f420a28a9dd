package io.everbook.embedded;

import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** The requests that wait for the exchange's thread, which can look at them without removing them. */
final class RequestQueue extends ManyToOneConcurrentArrayQueue<Request> {
    private static final VarHandle SLOTS = MethodHandles.arrayElementVarHandle(Object[].class);

    RequestQueue(final int capacity) {
        super(capacity);
    }

    /** Returns the request behind so many others, or null if there is none yet. Only the consumer may call it. */
    Request peek(final int place) {
        final Object[] slots = buffer;
        final int slot = (int) (removedCount() + place) & capacity() - 1;
        return place < capacity() ? (Request) SLOTS.getAcquire(slots, slot) : null;
    }
}
