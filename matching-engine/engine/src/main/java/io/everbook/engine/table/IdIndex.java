package io.everbook.engine.table;

import java.util.Arrays;

/**
 * Maps ids to dense slots. Small ids, as operators usually assign them, index an array of at most 256 KiB; all others
 * are in a {@link LongIndex}. Allocates only when it grows.
 */
public final class IdIndex {
    /** The result of a search for a missing id. */
    public static final int MISSING = LongIndex.MISSING;

    private static final int SMALL_IDS = 1 << 16;

    private final LongIndex large = new LongIndex();
    /** The slot of each small id. */
    private int[] small = new int[0];

    /** Creates an empty index. */
    public IdIndex() {
    }

    /**
     * Finds an id.
     *
     * @return its slot, or {@link #MISSING}.
     */
    public int find(final long id) {
        if (id >= 0 && id < small.length) {
            return small[(int) id];
        }
        return large.find(id);
    }

    /**
     * Puts an id, in place of its earlier slot if it has one.
     *
     * @param slot where it is, 0 or above.
     */
    public void put(final long id, final int slot) {
        if (id >= 0 && id < SMALL_IDS) {
            putSmall((int) id, slot);
        } else {
            large.put(id, slot);
        }
    }

    /** Does the same as the method for any id, with one range check less. */
    public int find(final int id) {
        return id >= 0 && id < small.length ? small[id] : large.find(id);
    }

    private void putSmall(final int id, final int slot) {
        if (id >= small.length) {
            final int before = small.length;
            small = Arrays.copyOf(small, Math.min(SMALL_IDS, Math.max(2 * before, id + 1)));
            Arrays.fill(small, before, small.length, MISSING);
        }
        small[id] = slot;
    }

    public void remove(final long id) {
        if (id >= 0 && id < small.length) {
            Invariant.that(small[(int) id] != MISSING, "id to remove is not in the index", id);
            small[(int) id] = MISSING;
        } else {
            Invariant.that(large.remove(id) != MISSING, "id to remove is not in the index", id);
        }
    }
}
