package io.everbook.engine.book;

import io.everbook.engine.state.Invariant;

/**
 * Allocates order slots, which are rows of {@link OrderRows}. The most recently freed slot is reused first, and a
 * generation counter distinguishes its successive orders. A slot whose generations are exhausted is retired. The slab
 * allocates only when it grows by a page, up to the order limit.
 */
public final class OrderSlab extends OrderRows {
    private static final int INITIAL_SLOTS = 1024;

    private final int maxGeneration;
    private int bound;
    private int used;
    private int live;
    private int free;
    private int freeTop = NONE;
    private int lastRestored = NONE;

    /**
     * Creates an empty slab.
     *
     * @param bound         how many slots there may be.
     * @param maxGeneration how often a slot may be used.
     */
    public OrderSlab(final int bound, final int maxGeneration) {
        super(Math.min(bound, INITIAL_SLOTS));
        this.bound = bound;
        this.maxGeneration = maxGeneration;
    }

    /**
     * Sets another bound; the rows grow when they are needed.
     *
     * @param most how many slots there may be from now on, at least as many as were used.
     */
    public void bound(final int most) {
        bound = most;
    }

    /**
     * Returns whether several slots can be allocated.
     *
     * @param count how many.
     * @return whether there are as many free ones, and fresh ones within the bound.
     */
    public boolean hasRoomFor(final int count) {
        return free + (bound - used) >= count;
    }

    /**
     * Makes a slot live under its next generation.
     *
     * @return the slot; only where there is room.
     */
    public int allocate() {
        final int slot = freeTop != NONE ? popFree() : nextFresh();
        final int generation = generation(slot) + 1;
        put(slot, TRAITS, LIVE | generation);
        live++;
        return slot;
    }

    /**
     * Ends a live slot: free for another order, or retired if its generations are used up.
     *
     * @param slot the slot of the order.
     */
    public void free(final int slot) {
        Invariant.that(isLive(slot), "freed slot is not live", slot);
        live--;
        put(slot, TRAITS, generation(slot));
        if (generation(slot) < maxGeneration) {
            pushFree(slot);
        }
    }

    /**
     * Begins a slab with the counts of a snapshot, every slot retired until placed or freed.
     *
     * @param slotsUsed how many slots were ever used.
     */
    public void restoreUsed(final int slotsUsed) {
        growRows(slotsUsed);
        used = slotsUsed;
        for (int slot = 0; slot < slotsUsed; slot++) {
            put(slot, TRAITS, maxGeneration);
        }
    }

    /**
     * Makes a slot of a snapshot live under a given generation.
     *
     * @param slot       that is neither live nor free yet.
     * @param generation 1 to the last.
     */
    public void restoreLive(final int slot, final int generation) {
        put(slot, TRAITS, LIVE | generation);
        live++;
    }

    /**
     * Frees a slot of a snapshot under a given generation, to be used after those that were restored so before it.
     *
     * @param slot       that is neither live nor free yet.
     * @param generation 1 to the last but one.
     */
    public void restoreFree(final int slot, final int generation) {
        put(slot, TRAITS, generation);
        next(slot, NONE);
        if (lastRestored == NONE) {
            freeTop = slot;
        } else {
            next(lastRestored, slot);
        }
        lastRestored = slot;
        free++;
    }

    /**
     * How many slots were ever used: the next fresh one.
     *
     * @return live, free and retired slots together.
     */
    public int used() {
        return used;
    }

    /**
     * How many orders are live.
     *
     * @return the count.
     */
    public int live() {
        return live;
    }

    /**
     * How many slots are free.
     *
     * @return the count, without those never used.
     */
    public int free() {
        return free;
    }

    /**
     * The last generation of a slot.
     *
     * @return how often a slot may be used.
     */
    public int maxGeneration() {
        return maxGeneration;
    }

    /**
     * The free slot that is used next.
     *
     * @return the slot, or {@link #NONE}.
     */
    public int firstFree() {
        return freeTop;
    }

    /**
     * The free slot that is used after another.
     *
     * @param slot that is free.
     * @return the slot, or {@link #NONE}.
     */
    public int freeAfter(final int slot) {
        return next(slot);
    }

    /**
     * Finds a live order by slot and generation.
     *
     * @param slot       any.
     * @param generation any.
     * @return whether the slot is live under that generation.
     */
    public boolean isLive(final int slot, final int generation) {
        return slot < used && (get(slot, TRAITS) & (LIVE | MASK_24)) == (LIVE | generation);
    }

    /** Allocates the rows of a number of orders, as far as the bound allows, and returns how many that is. */
    int expectSlots(final int count) {
        expectRows(Math.min(count, bound));
        return Math.min(count, bound);
    }

    private void pushFree(final int slot) {
        next(slot, freeTop);
        freeTop = slot;
        free++;
    }

    private int popFree() {
        final int slot = freeTop;
        freeTop = next(slot);
        free--;
        return slot;
    }

    private int nextFresh() {
        Invariant.that(used < bound, "no fresh slot left", used);
        growRows(used + 1);
        return used++;
    }
}
