package io.everbook.engine.book;

import io.everbook.engine.table.LongTable;

import java.util.function.IntConsumer;

/**
 * The orders that an index by owner does not contain yet. It is a ring of the last {@link #SIZE} entries, in which each
 * owner's entries form a chain. A query therefore pays only for its own owner's orders. An order that is still waiting
 * when its place is reused is indexed then. Each owner's orders are always indexed oldest first.
 *
 * <p>Entering an order writes to consecutive addresses, and ending it clears one bit in 8 KiB, so neither misses the
 * cache.
 */
final class IndexBacklog {
    static final int SIZE = 1 << Character.SIZE;
    /** The first entry number. An owner that never had an entry then looks like one whose entry has left the ring. */
    static final long FIRST_ENTRY = SIZE;

    private final IntConsumer index;
    private final int[] orders = new int[SIZE];
    /** The distance to the owner's previous entry, or 0 if that is too far back or indexed. */
    private final char[] distances = new char[SIZE];
    private final long[] waiting = new long[SIZE / Long.SIZE];
    /** Each owner's newest entry since it was last caught up. */
    private final LongTable newestOfOwner = new LongTable();
    private long newest = FIRST_ENTRY;

    IndexBacklog(final IntConsumer index) {
        this.index = index;
    }

    /** Frees the place of the next entry. It must be called for every entry, including those without an owner. */
    void advanceTo(final long entry) {
        catchUp(entry - SIZE);
        newest = entry;
    }

    /** Puts an order at the place of the newest entry. */
    void add(final int owner, final int order) {
        final long distance = newest - newestOfOwner.get(owner);
        final int place = place(newest);
        newestOfOwner.set(owner, newest);
        orders[place] = order;
        distances[place] = (char) (distance < SIZE ? distance : 0);
        waiting[place / Long.SIZE] |= 1L << place;
    }

    boolean isWaiting(final long entry) {
        return isInRing(entry) && (waiting[place(entry) / Long.SIZE] & 1L << entry) != 0;
    }

    /** Returns false if the entry was not waiting. */
    boolean remove(final long entry) {
        final boolean wasWaiting = isWaiting(entry);
        if (wasWaiting) {
            waiting[place(entry) / Long.SIZE] &= ~(1L << entry);
        }
        return wasWaiting;
    }

    /** Indexes an entry if it is waiting. No older entry of its owner may be waiting. */
    void catchUp(final long entry) {
        if (remove(entry)) {
            index.accept(orders[place(entry)]);
        }
    }

    /** Indexes all waiting orders of an owner. */
    void catchUpOwner(final int owner) {
        if (isInRing(newestOfOwner.get(owner))) {
            long entry = reverseChain(newestOfOwner.get(owner));
            newestOfOwner.set(owner, 0);
            catchUp(entry);
            while (distances[place(entry)] != 0) {
                entry += distances[place(entry)];
                catchUp(entry);
            }
        }
    }

    /** Makes the distances of a chain lead to the newer entries, and returns its oldest entry. */
    private long reverseChain(final long last) {
        long entry = last;
        char toNewer = 0;
        while (true) {
            final char toOlder = distances[place(entry)];
            distances[place(entry)] = toNewer;
            if (toOlder == 0 || !isInRing(entry - toOlder)) {
                return entry;
            }
            entry -= toOlder;
            toNewer = toOlder;
        }
    }

    private boolean isInRing(final long entry) {
        return newest - entry < SIZE;
    }

    private static int place(final long entry) {
        return (int) entry & SIZE - 1;
    }
}
