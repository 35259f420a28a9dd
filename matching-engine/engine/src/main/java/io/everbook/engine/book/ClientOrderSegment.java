package io.everbook.engine.book;

import io.everbook.engine.table.Invariant;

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
    private int size;

    ClientOrderSegment(final OrderSlab orders, final int buckets, final int capacity, final int depth) {
        super(buckets, BUCKET_LENGTH);
        this.orders = orders;
        this.buckets = buckets;
        this.capacity = capacity;
        this.depth = depth;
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
        final int home = bucket(hash);
        final long alike = alike(home, hash);
        if ((alike | passed(home)) == 0) {
            return OrderSlab.NONE;
        }
        final int first = alike == 0 ? OrderSlab.NONE : order(home, alike);
        return alike != 0 && isNamed(first, session, high, low) ? first : search(hash, session, high, low);
    }

    /** Returns the first order that may have the hash, or else slot 0. It has no branch on what it loads. */
    int guess(final int hash) {
        final long alike = alike(bucket(hash), hash);
        return order(bucket(hash), alike | 1L << PASSED_SHIFT - 1) & (int) (-alike >> Long.SIZE - 1);
    }

    private int search(final int hash, final int session, final long high, final long low) {
        boolean goesOn = true;
        for (int step = 0; goesOn && step < buckets; step++) {
            final int bucket = bucket(hash + step);
            for (long alike = alike(bucket, hash); alike != 0; alike &= alike - 1) {
                if (isNamed(order(bucket, alike), session, high, low)) {
                    return order(bucket, alike);
                }
            }
            goesOn = passed(bucket) != 0;
        }
        return OrderSlab.NONE;
    }

    void add(final int hash, final int order) {
        size++;
        final int bucket = free(bucket(hash)) != 0 ? bucket(hash) : passFull(bucket(hash));
        final int place = place(free(bucket));
        control(bucket, control(bucket) | tag(hash) << place * Byte.SIZE);
        putInt(bucket, offset(place), order << Byte.SIZE | getInt(bucket, offset(place)) & (int) BYTE);
    }

    private int passFull(final int home) {
        int bucket = home;
        while (free(bucket) == 0) {
            countPassed(bucket, 1);
            bucket = bucket(bucket + 1);
        }
        return bucket;
    }

    void remove(final int hash, final int order) {
        final long alike = alike(bucket(hash), hash);
        if (alike != 0 && order(bucket(hash), alike) == order) {
            vacate(bucket(hash), alike);
        } else {
            Invariant.that(searchAndRemove(hash, order), "order to remove is not in the index", order);
        }
    }

    private boolean searchAndRemove(final int hash, final int order) {
        for (int step = 0; step < buckets; step++) {
            final int bucket = bucket(hash + step);
            for (long alike = alike(bucket, hash); alike != 0; alike &= alike - 1) {
                if (order(bucket, alike) == order) {
                    vacate(bucket, alike);
                    return true;
                }
            }
            countPassed(bucket, -1);
        }
        return false;
    }

    private void vacate(final int bucket, final long places) {
        control(bucket, control(bucket) & ~(BYTE << place(places) * Byte.SIZE));
        size--;
    }

    /** The count saturates at the maximum of its byte. */
    private void countPassed(final int bucket, final long change) {
        control(bucket, control(bucket) + (passed(bucket) == BYTE ? 0 : change << PASSED_SHIFT));
    }

    private long passed(final int bucket) {
        return control(bucket) >>> PASSED_SHIFT;
    }

    /** Returns a mask of the entries that may have the hash, using the highest bit of each entry's byte. */
    private long alike(final int bucket, final int hash) {
        final long difference = control(bucket) ^ tag(hash) * LOW_BITS;
        return difference - LOW_BITS & ~difference & TAKEN;
    }

    private long free(final int bucket) {
        return ~control(bucket) & TAKEN;
    }

    /** Returns the order of the first entry in the mask. */
    private int order(final int bucket, final long places) {
        return getInt(bucket, offset(place(places))) >>> Byte.SIZE;
    }

    /** An order is read together with the byte before it. */
    private static int offset(final int place) {
        return Long.BYTES + place * ORDER_BYTES;
    }

    private long control(final int bucket) {
        return get(bucket, 0);
    }

    private void control(final int bucket, final long word) {
        put(bucket, 0, word);
    }

    private static int place(final long places) {
        return Long.numberOfTrailingZeros(places) >>> 3;
    }

    private int bucket(final int hash) {
        return hash & buckets - 1;
    }

    private static long tag(final int hash) {
        return hash >>> 24 | TAKEN & BYTE;
    }

    private boolean isNamed(final int order, final int session, final long high, final long low) {
        orders.loadAhead(order);
        return orders.clientIdLow(order) == low && orders.clientIdHigh(order) == high
            && orders.session(order) == session;
    }

    void forEach(final IntConsumer action) {
        for (int bucket = 0; bucket < buckets; bucket++) {
            for (long taken = control(bucket) & TAKEN; taken != 0; taken &= taken - 1) {
                action.accept(order(bucket, taken));
            }
        }
    }
}
