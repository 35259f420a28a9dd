package io.everbook.engine.table;

/**
 * An indexed binary heap of due times, with ties ordered by key. It is derived from the state, and no result depends on
 * its layout. It allocates only when it grows.
 */
public final class DueTimes {
    /** The time that means nothing is due. */
    public static final long NEVER = Long.MAX_VALUE;

    private final LongIndex places = new LongIndex();
    private final LongTable times = new LongTable();
    private final LongTable keys = new LongTable();
    private int count;
    private long firstNs = NEVER;

    /** Creates an empty instance. */
    public DueTimes() {
    }

    /**
     * Adds a duration to a time.
     *
     * @param timeNs the time, 0 or above.
     * @param whileNs the duration, 0 or above.
     * @return the sum in nanoseconds, or {@link #NEVER} if it overflows.
     */
    public static long after(final long timeNs, final long whileNs) {
        final long sum = timeNs + whileNs;
        return sum < 0 ? NEVER : sum;
    }

    /**
     * When the first is due.
     *
     * @return engine time in nanoseconds, {@link #NEVER} if there is none.
     */
    public long firstNs() {
        return firstNs;
    }

    /**
     * What is due first.
     *
     * @return its key; only where there is one.
     */
    public long firstKey() {
        return keys.get(0);
    }

    /**
     * Sets when something is due, in place of what was set for it before.
     *
     * @param key    of the thing, 0 or above.
     * @param timeNs engine time in nanoseconds; {@link #NEVER} takes it out.
     */
    public void set(final long key, final long timeNs) {
        remove(key);
        if (timeNs != NEVER) {
            rise(count++, key, timeNs);
            firstNs = times.get(0);
        }
    }

    /**
     * Removes a key if it is present.
     *
     * @param key of the thing.
     */
    public void remove(final long key) {
        final int at = places.remove(key);
        if (at != LongIndex.MISSING) {
            count--;
            if (at != count) {
                replace(at, keys.get(count), times.get(count));
            }
            firstNs = count == 0 ? NEVER : times.get(0);
        }
    }

    /**
     * {@return whether something has a due time}
     *
     * @param key of the thing.
     */
    public boolean contains(final long key) {
        return places.find(key) != LongIndex.MISSING;
    }

    private void replace(final int at, final long key, final long timeNs) {
        if (at > 0 && isBefore(key, timeNs, (at - 1) / 2)) {
            rise(at, key, timeNs);
        } else {
            sink(at, key, timeNs);
        }
    }

    private void rise(final int from, final long key, final long timeNs) {
        int at = from;
        while (at > 0 && isBefore(key, timeNs, (at - 1) / 2)) {
            put(at, keys.get((at - 1) / 2), times.get((at - 1) / 2));
            at = (at - 1) / 2;
        }
        put(at, key, timeNs);
    }

    private void sink(final int from, final long key, final long timeNs) {
        int at = from;
        for (int child = earlierChild(at); child < count && !isBefore(key, timeNs, child); child = earlierChild(at)) {
            put(at, keys.get(child), times.get(child));
            at = child;
        }
        put(at, key, timeNs);
    }

    private int earlierChild(final int at) {
        final int left = 2 * at + 1;
        return left + 1 < count && isBefore(keys.get(left + 1), times.get(left + 1), left) ? left + 1 : left;
    }

    private boolean isBefore(final long key, final long timeNs, final int other) {
        return timeNs < times.get(other) || timeNs == times.get(other) && key < keys.get(other);
    }

    private void put(final int at, final long key, final long timeNs) {
        keys.set(at, key);
        times.set(at, timeNs);
        places.put(key, at);
    }
}
