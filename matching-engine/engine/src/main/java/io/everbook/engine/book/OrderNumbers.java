package io.everbook.engine.book;

/**
 * Finds live orders by their {@linkplain OrderId numbers}. New numbers are consecutive, so recent orders are in a ring
 * that the number indexes directly. Entering one writes to consecutive addresses, and ending it clears one bit.
 *
 * <p>An order that is still live when its place is reused moves to a hash table. That table uses linear hashing with
 * one bucket per slot, so a new slot splits one bucket and no command pays for a rehash.
 */
final class OrderNumbers {
    private static final int NONE = OrderRows.NONE;
    /** Runs of 64 consecutive numbers have adjacent buckets, so that most orders find theirs in the cache. */
    private static final int RUN_SHIFT = 6;
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    private final OrderRows rows;
    private final int[] recent;
    private final long[] taken;
    private final OffHeapTable heads;
    private final OffHeapTable successors;
    private int buckets = 1;
    private int mask = 1;

    OrderNumbers(final OrderRows rows, final int slots, final int ringSize) {
        this.rows = rows;
        recent = new int[ringSize];
        taken = new long[ringSize / Long.SIZE];
        heads = new OffHeapTable(slots, Integer.BYTES);
        successors = new OffHeapTable(slots, Integer.BYTES);
        heads.putInt(0, 0, NONE);
    }

    void expectSlots(final int slots) {
        successors.expect(slots);
        heads.expect(slots);
    }

    void growSlots(final int slots) {
        successors.grow(slots);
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
            final int next = successors.getInt(slot, 0);
            push(slot);
            slot = next;
        }
    }

    int find(final long number) {
        final int place = place(number);
        if (isTaken(place) && rows.number(recent[place]) == number) {
            return recent[place];
        }
        int slot = heads.getInt(bucket(number), 0);
        while (slot != NONE && rows.number(slot) != number) {
            slot = successors.getInt(slot, 0);
        }
        return slot;
    }

    void add(final int slot, final long number) {
        final int place = place(number);
        if (isTaken(place)) {
            hash(recent[place]);
        }
        taken[place >>> 6] |= 1L << place;
        recent[place] = slot;
    }

    void remove(final int slot, final long number, final boolean isHashed) {
        if (!isHashed) {
            taken[place(number) >>> 6] &= ~(1L << place(number));
        } else {
            unlink(slot, bucket(number));
        }
    }

    private void hash(final int slot) {
        rows.set(slot, OrderRows.HASHED);
        push(slot);
    }

    private void push(final int slot) {
        final int bucket = bucket(rows.number(slot));
        successors.putInt(slot, 0, heads.getInt(bucket, 0));
        heads.putInt(bucket, 0, slot);
    }

    private void unlink(final int slot, final int bucket) {
        OffHeapTable table = heads;
        int link = bucket;
        while (table.getInt(link, 0) != slot) {
            link = table.getInt(link, 0);
            table = successors;
        }
        table.putInt(link, 0, successors.getInt(slot, 0));
    }

    private boolean isTaken(final int place) {
        return (taken[place >>> 6] & 1L << place) != 0;
    }

    /** Numbers that are derived from slots differ in their upper half, which is therefore mixed in. */
    private int place(final long number) {
        return (int) number + OrderId.slot(number) * (int) GOLDEN_RATIO & recent.length - 1;
    }

    private int bucket(final long number) {
        final int bucket = (int) (number + ((number >>> RUN_SHIFT) * GOLDEN_RATIO >>> Integer.SIZE)) & mask;
        return bucket < buckets ? bucket : bucket & mask >>> 1;
    }
}
