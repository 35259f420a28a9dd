package io.everbook.engine.book;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.table.LongTable;

import java.util.function.IntConsumer;

/**
 * The live orders that the indexes by owner may not contain yet. It is a ring of the latest entries, in which those of
 * each session and of each account form a chain. A query therefore pays only for its own owner's orders. The oldest
 * order is indexed when its place is reused, or when a quarter of the ring is waiting, which bounds a query's work.
 *
 * <p>Entering an order writes one word after the last, and ending it clears one bit.
 */
final class IndexBacklog {
    /** A chain, as the position of its distances in an entry. The order's slot is above both. */
    static final int OF_SESSION = 0;
    static final int OF_ACCOUNT = 20;

    private static final int SLOT_SHIFT = 2 * OF_ACCOUNT;
    private static final long DISTANCE = (1 << OF_ACCOUNT) - 1;

    private final IntConsumer indexFully;
    /** A distance leads to the owner's previous entry, and is 0 if that is too far back or indexed. */
    private final long[] entries;
    private final long[] waiting;
    /** Each owner's newest entry since it was last caught up. */
    private final LongTable newestOfSession = new LongTable();
    private final LongTable newestOfAccount = new LongTable();
    private long newest;
    /** No entry before this one is waiting. */
    private long oldest;
    private int count;

    /** The size is a power of two from 64 to 2^20. The consumer adds an order to the indexes that lack it. */
    IndexBacklog(final int size, final IntConsumer indexFully) {
        this.indexFully = indexFully;
        entries = new long[size];
        waiting = new long[size / Long.SIZE];
        // An owner that never had an entry then looks like one whose entry has left the ring.
        newest = size;
    }

    /** Adds an order, and returns its entry number, which is higher than all earlier ones. */
    long add(final int order, final int session, final int account) {
        final long entry = newest + 1;
        if (count == entries.length >>> 2 || isWaiting(entry)) {
            indexOldest();
        }
        entries[place(entry)] = (long) order << SLOT_SHIFT | distance(newestOfSession, session, entry) << OF_SESSION
            | distance(newestOfAccount, account, entry) << OF_ACCOUNT;
        waiting[place(entry) >>> 6] |= 1L << entry;
        count++;
        newest = entry;
        return entry;
    }

    private long distance(final LongTable newestOf, final int owner, final long entry) {
        final long distance = entry - newestOf.replace(owner, entry);
        return distance < entries.length ? distance : 0;
    }

    /** Removes an entry that is waiting. */
    void remove(final long entry) {
        waiting[place(entry) >>> 6] &= ~(1L << entry);
        count--;
    }

    /** Returns the number of waiting orders. */
    int count() {
        return count;
    }

    /** Indexes the oldest waiting order, of which there must be one. */
    @NotInlined
    void indexOldest() {
        long entry = Math.max(oldest, newest - entries.length + 1);
        while (waiting[place(entry) >>> 6] >>> entry == 0) {
            entry = (entry | Long.SIZE - 1) + 1;
        }
        entry += Long.numberOfTrailingZeros(waiting[place(entry) >>> 6] >>> entry);
        oldest = entry;
        remove(entry);
        indexFully.accept(order(entry));
    }

    /** Passes an owner's waiting orders that earlier calls have not passed, oldest first. They keep waiting. */
    void catchUp(final int chain, final int owner, final IntConsumer index) {
        final LongTable newestOf = chain == OF_SESSION ? newestOfSession : newestOfAccount;
        if (isInRing(newestOf.get(owner))) {
            long entry = reverse(chain, newestOf.get(owner));
            newestOf.set(owner, 0);
            for (long step = -1; step != 0; entry += step) {
                if (isWaiting(entry)) {
                    index.accept(order(entry));
                }
                step = entries[place(entry)] >>> chain & DISTANCE;
            }
        }
    }

    /** Makes the distances of a chain lead to the newer entries, and returns its oldest entry. */
    private long reverse(final int chain, final long last) {
        long entry = last;
        long toNewer = 0;
        while (true) {
            final long toOlder = entries[place(entry)] >>> chain & DISTANCE;
            entries[place(entry)] ^= (toOlder ^ toNewer) << chain;
            if (toOlder == 0 || !isInRing(entry - toOlder)) {
                return entry;
            }
            entry -= toOlder;
            toNewer = toOlder;
        }
    }

    private int order(final long entry) {
        return (int) (entries[place(entry)] >>> SLOT_SHIFT);
    }

    private boolean isWaiting(final long entry) {
        return (waiting[place(entry) >>> 6] & 1L << entry) != 0;
    }

    private boolean isInRing(final long entry) {
        return newest - entry < entries.length;
    }

    private int place(final long entry) {
        return (int) entry & entries.length - 1;
    }
}
