package io.everbook.engine.book;

/**
 * Maps the {@linkplain OrderId numbers} of live orders to their slots, and back.
 *
 * <p>It uses linear hashing with one bucket per slot, so a new slot splits one bucket and no command pays for a rehash.
 * The chains are doubly linked, so that a removal reads only the order's own row.
 */
final class OrderNumbers extends OffHeapTable {
    private static final int NUMBER = 0;
    private static final int NEXT = 8;
    /** The previous slot, or the complement of the bucket for the first slot of a chain. */
    private static final int PREVIOUS = 12;
    private static final int LENGTH = 16;
    private static final int NONE = OrderRows.NONE;
    /** Runs of 64 consecutive numbers have adjacent buckets, so that most new orders find theirs in the cache. */
    private static final int RUN_SHIFT = 6;
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    private final OffHeapTable heads;
    private int buckets = 1;
    private int mask = 1;

    OrderNumbers(final int slots) {
        super(slots, LENGTH);
        heads = new OffHeapTable(slots, Integer.BYTES);
        heads.putInt(0, 0, NONE);
    }

    void expectSlots(final int slots) {
        expect(slots);
        heads.expect(slots);
    }

    void growSlots(final int slots) {
        grow(slots);
        heads.grow(slots);
        while (buckets < slots) {
            split();
        }
    }

    private void split() {
        final int source = buckets & mask >>> 1;
        int slot = heads.getInt(source, 0);
        heads.putInt(source, 0, NONE);
        heads.putInt(buckets++, 0, NONE);
        mask |= buckets;
        while (slot != NONE) {
            final int next = getInt(slot, NEXT);
            add(slot, of(slot));
            slot = next;
        }
    }

    long of(final int slot) {
        return get(slot, NUMBER);
    }

    int find(final long number) {
        int slot = heads.getInt(bucket(number), 0);
        while (slot != NONE && of(slot) != number) {
            slot = getInt(slot, NEXT);
        }
        return slot;
    }

    void add(final int slot, final long number) {
        final int bucket = bucket(number);
        put(slot, NUMBER, number);
        link(slot, heads.getInt(bucket, 0));
        link(~bucket, slot);
    }

    void remove(final int slot) {
        link(getInt(slot, PREVIOUS), getInt(slot, NEXT));
    }

    private void link(final int previous, final int next) {
        if (previous < 0) {
            heads.putInt(~previous, 0, next);
        } else {
            putInt(previous, NEXT, next);
        }
        if (next != NONE) {
            putInt(next, PREVIOUS, previous);
        }
    }

    private int bucket(final long number) {
        final int bucket = (int) (number + ((number >>> RUN_SHIFT) * GOLDEN_RATIO >>> Integer.SIZE)) & mask;
        return bucket < buckets ? bucket : bucket & mask >>> 1;
    }
}
