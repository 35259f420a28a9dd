package io.everbook.client;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Holds the value of each {@link ClientCounter}. The client's thread writes the values, and any thread may read them.
 */
final class Counters {
    private final AtomicLongArray counts = new AtomicLongArray(ClientCounter.values().length);

    void increment(final ClientCounter counter) {
        final int index = counter.ordinal();
        counts.setRelease(index, counts.getPlain(index) + 1);
    }

    long get(final ClientCounter counter) {
        return counts.getAcquire(counter.ordinal());
    }
}
