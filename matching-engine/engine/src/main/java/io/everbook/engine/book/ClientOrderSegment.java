package io.everbook.engine.book;

import io.everbook.engine.table.Invariant;
import org.agrona.UnsafeApi;

import java.util.function.IntConsumer;

/**
 * One fixed-size segment of the {@link ClientOrderIndex}: a hash table with seven entries per bucket.
 *
 * <p>A bucket is half a cache line: a control word, a byte of padding, and three bytes for each entry's order.
 *
 * <p>The control word holds one hash byte per entry, and all seven are compared at once. Lookups, insertions and
 * removals therefore take the same branches whatever the bucket holds, and rarely read other orders. If a bucket is
 * full, an order overflows to the next one, and the eighth byte counts those overflows. The engine's state does not
 * depend on the layout.
 */
final class ClientOrderSegment extends OffHeapTable {
    private static final int BUCKET_LENGTH = 32;
    private static final int PLACES = 7;
    private static final int ORDER_BYTES = 3;
    private static final long LOW_BITS = 0x0001_0101_0101_0101L;
    /** The bit that marks an entry as occupied, in that entry's byte. */
    private static final long TAKEN = LOW_BITS << 7;
    private static final int PASSED_SHIFT = PLACES * Byte.SIZE;
    private static final long BYTE = 0xFF;

    private final OrderSlab orders;
    private final int buckets;
    private final int depth;
    private final int capacity;
    /** The address of the first bucket. A segment is one block, and is not part of a snapshot. */
    private final long first;
    private int size;

    ClientOrderSegment(final OrderSlab orders, final int buckets, final int capacity, final int depth) {
        super(buckets, BUCKET_LENGTH);
        this.orders = orders;
        this.buckets = buckets;
        this.capacity = capacity;
        this.depth = depth;
        first = at(0);
    }

    int buckets() {
        return buckets;
    }

    /** The number of directory bits that the hashes of its orders share. */
    int depth() {
        return depth;
    }

    int capacity() {
        return capacity;
    }

    boolean isFull() {
        return size >= capacity;
    }

    int find(final int hash, final int session, final long high, final long low) {
        final long home = home(hash);
        final long control = UnsafeApi.getLong(home);
        final long alike = alike(control, hash);
        if ((alike | control >>> PASSED_SHIFT) == 0) {
            return OrderSlab.NONE;
        }
        final int first = alike == 0 ? OrderSlab.NONE : order(home, alike);
        return alike != 0 && isNamed(first, session, high, low) ? first : search(hash, session, high, low);
    }

    /** Returns the address of the bucket with which a search begins. It is valid until an order is added. */
    long home(final int hash) {
        return first + (long) (hash & buckets - 1) * BUCKET_LENGTH;
    }

    /**
     * Fetches a bucket by writing its padding. Java has no prefetch instruction, and a load would hold up the
     * instructions after it, whereas a store waits in the store buffer.
     */
    static void touch(final long bucket) {
        UnsafeApi.putByte(bucket + Long.BYTES, (byte) 0);
    }

    /** Returns the first order that may have the hash, or else slot 0. It has no branch on what it loads. */
    int guess(final int hash) {
        final long alike = alike(UnsafeApi.getLong(home(hash)), hash);
        return order(home(hash), alike | 1L << PASSED_SHIFT - 1) & (int) (-alike >> Long.SIZE - 1);
    }

    private int search(final int hash, final int session, final long high, final long low) {
        boolean goesOn = true;
        for (int step = 0; goesOn && step < buckets; step++) {
            final long bucket = home(hash + step);
            for (long alike = alike(UnsafeApi.getLong(bucket), hash); alike != 0; alike &= alike - 1) {
                if (isNamed(order(bucket, alike), session, high, low)) {
                    return order(bucket, alike);
                }
            }
            goesOn = UnsafeApi.getLong(bucket) >>> PASSED_SHIFT != 0;
        }
        return OrderSlab.NONE;
    }

    void add(final int hash, final int order) {
        size++;
        final long bucket = free(home(hash)) != 0 ? home(hash) : passFull(hash);
        final int place = place(free(bucket));
        UnsafeApi.putLong(bucket, UnsafeApi.getLong(bucket) | tag(hash) << place * Byte.SIZE);
        final long entry = bucket + offset(place);
        UnsafeApi.putInt(entry, order << Byte.SIZE | UnsafeApi.getByte(entry) & (int) BYTE);
    }

    private long passFull(final int hash) {
        int step = 0;
        while (free(home(hash + step)) == 0) {
            countPassed(home(hash + step++), 1);
        }
        return home(hash + step);
    }

    void remove(final int hash, final int order) {
        final long home = home(hash);
        final long alike = alike(UnsafeApi.getLong(home), hash);
        if (alike != 0 && order(home, alike) == order) {
            vacate(home, alike);
        } else {
            Invariant.that(searchAndRemove(hash, order), "order to remove is not in the index", order);
        }
    }

    private boolean searchAndRemove(final int hash, final int order) {
        for (int step = 0; step < buckets; step++) {
            final long bucket = home(hash + step);
            for (long alike = alike(UnsafeApi.getLong(bucket), hash); alike != 0; alike &= alike - 1) {
                if (order(bucket, alike) == order) {
                    vacate(bucket, alike);
                    return true;
                }
            }
            countPassed(bucket, -1);
        }
        return false;
    }

    private void vacate(final long bucket, final long places) {
        UnsafeApi.putLong(bucket, UnsafeApi.getLong(bucket) & ~(BYTE << place(places) * Byte.SIZE));
        size--;
    }

    /** The count saturates at the maximum of its byte. */
    private static void countPassed(final long bucket, final long change) {
        final long control = UnsafeApi.getLong(bucket);
        UnsafeApi.putLong(bucket, control + (control >>> PASSED_SHIFT == BYTE ? 0 : change << PASSED_SHIFT));
    }

    /** Returns a mask of the entries that may have the hash, using the highest bit of each entry's byte. */
    private static long alike(final long control, final int hash) {
        final long difference = control ^ tag(hash) * LOW_BITS;
        return difference - LOW_BITS & ~difference & TAKEN;
    }

    private static long free(final long bucket) {
        return ~UnsafeApi.getLong(bucket) & TAKEN;
    }

    /** Returns the order of the first entry in the mask. */
    private static int order(final long bucket, final long places) {
        return UnsafeApi.getInt(bucket + offset(place(places))) >>> Byte.SIZE;
    }

    /** An order is read together with the byte before it. */
    private static int offset(final int place) {
        return Long.BYTES + place * ORDER_BYTES;
    }

    private static int place(final long places) {
        return Long.numberOfTrailingZeros(places) >>> 3;
    }

    private static long tag(final int hash) {
        return hash >>> 24 | TAKEN & BYTE;
    }

    private boolean isNamed(final int order, final int session, final long high, final long low) {
        orders.loadAhead(order);
        final long row = orders.row(order);
        return OrderRow.clientIdLow(row) == low && OrderRow.clientIdHigh(row) == high
            && OrderRow.session(row) == session;
    }

    void forEach(final IntConsumer action) {
        for (int bucket = 0; bucket < buckets; bucket++) {
            for (long taken = get(bucket, 0) & TAKEN; taken != 0; taken &= taken - 1) {
                action.accept(order(at(bucket), taken));
            }
        }
    }
}
