package io.everbook.engine.session;

import io.everbook.engine.table.Words;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A session's rate limit for new orders in a rolling time window (THR-1). It stores the times of the most recent
 * orders, up to the limit.
 */
public final class Throttle {
    /** The highest limit. */
    public static final int MAX_LIMIT = 4096;

    private final long windowNs;
    private final long[] times;
    private int oldest;
    private int count;

    /**
     * Creates an empty window.
     *
     * @param limit    how many are taken within the window, 1 to {@link #MAX_LIMIT}.
     * @param windowNs its length, above 0.
     */
    public Throttle(final int limit, final long windowNs) {
        this.windowNs = windowNs;
        times = new long[limit];
    }

    /** How many are taken within the window. */
    public int limit() {
        return times.length;
    }

    /**
     * The length of the window.
     *
     * @return in nanoseconds.
     */
    public long windowNs() {
        return windowNs;
    }

    /**
     * Whether this throttle has the given limit and window.
     *
     * @return whether both are its own.
     */
    public boolean is(final int otherLimit, final long otherWindowNs) {
        return times.length == otherLimit && windowNs == otherWindowNs;
    }

    /**
     * Whether another throttle alone could admit more orders than this one, in the worst case.
     *
     * @param otherLimit of the other, above 0.
     * @param otherWindowNs of the other, above 0.
     * @return true if it could.
     */
    public boolean isExceededBy(final int otherLimit, final long otherWindowNs) {
        final long windows = (windowNs - 1) / otherWindowNs + 1;
        return otherLimit > times.length / windows;
    }

    /** Whether the window has room for one more. */
    public boolean hasRoom(final long timeNs) {
        return count < times.length || times[oldest] <= timeNs - windowNs;
    }

    /**
     * Counts one, if the window has room for it.
     *
     * @return whether it had.
     */
    public boolean admits(final long timeNs) {
        if (!hasRoom(timeNs)) {
            return false;
        }
        if (count == times.length) {
            times[oldest] = timeNs;
            oldest = oldest + 1 == times.length ? 0 : oldest + 1;
        } else {
            add(timeNs);
        }
        return true;
    }

    private void add(final long timeNs) {
        times[(oldest + count++) % times.length] = timeNs;
    }

    void write(final LongConsumer out) {
        out.accept(windowNs);
        out.accept(count);
        for (int i = 0; i < count; i++) {
            out.accept(times[(oldest + i) % times.length]);
        }
    }

    static Throttle read(final int limit, final LongSupplier in) {
        final Throttle throttle = new Throttle(limit, Words.atLeast("a throttle's window", in, 1));
        for (int i = Words.within("a throttle's count", in, 0, limit); i > 0; i--) {
            throttle.add(in.getAsLong());
        }
        return throttle;
    }
}
