package io.everbook.engine.book;

import io.everbook.engine.table.Invariant;
import org.agrona.BitUtil;
import org.agrona.UnsafeApi;

/**
 * Allocates order slots, which are rows of {@link OrderRows}. The most recently freed slot is reused first. Each
 * order gets a new {@linkplain OrderId number}. The slab allocates only when it grows by a page, up to the order limit.
 */
public final class OrderSlab extends OrderRows {
    private static final int INITIAL_SLOTS = 1024;
    private static final int MAX_RING_SIZE = 1 << 18;

    private final int maxGeneration;
    private final int ringSize;
    private final transient OrderNumbers numbers;
    private long firstNumber;
    private long nextNumber;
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
        ringSize = BitUtil.findNextPositivePowerOfTwo(Math.max(Long.SIZE, Math.min(bound, MAX_RING_SIZE)));
        numbers = new OrderNumbers(this, Math.min(bound, INITIAL_SLOTS), ringSize);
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
     * Makes a slot live under a new number.
     *
     * @return the slot; only where there is room.
     */
    public int allocate() {
        final int slot = freeTop != NONE ? popFree() : nextFresh();
        occupy(slot, nextNumber != 0 ? nextNumber++ : OrderId.of(0, slot, generation(slot) + 1));
        return slot;
    }

    /** Ends a live slot: free for another order, or retired if its generations are used up. */
    public void free(final int slot) {
        final long row = edit(slot);
        Invariant.that(OrderRow.isAnyOf(row, LIVE), "freed slot is not live", slot);
        live--;
        numbers.remove(slot, OrderRow.number(row), OrderRow.isAnyOf(row, HASHED));
        final int generation = nextNumber != 0 ? 1 : OrderId.generation(OrderRow.number(row));
        UnsafeApi.putLong(row + OrderRow.TRAITS, generation);
        if (generation < maxGeneration) {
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
        numbers.growSlots(slotsUsed);
        used = slotsUsed;
        for (int slot = 0; slot < slotsUsed; slot++) {
            put(slot, OrderRow.TRAITS, maxGeneration);
        }
    }

    /**
     * Makes a slot live under a given number.
     *
     * @param slot   a slot that is neither live nor free.
     * @param number a number that no live order has.
     */
    public void occupy(final int slot, final long number) {
        final long row = edit(slot);
        UnsafeApi.putLong(row + OrderRow.NUMBER, number);
        UnsafeApi.putLong(row + OrderRow.TRAITS, LIVE);
        numbers.add(slot, number);
        live++;
    }

    /**
     * Frees a slot of a snapshot under a given generation, to be used after those that were restored so before it.
     *
     * @param slot       that is neither live nor free yet.
     * @param generation 1 to the last but one.
     */
    public void restoreFree(final int slot, final int generation) {
        put(slot, OrderRow.TRAITS, generation);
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

    /** How many orders are live. */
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
     * @return the slot, or {@link #NONE}.
     */
    public int freeAfter(final int slot) {
        return next(slot);
    }

    /** {@return the slot of a live order, or {@link #NONE}} */
    public int find(final long number) {
        return numbers.find(number);
    }

    /** Returns for how many entries an order counts as recent, and is not yet in the larger indexes. */
    int ringSize() {
        return ringSize;
    }

    /** {@return the number of the next order, or 0 if numbers are derived from slots} */
    public long nextNumber() {
        return nextNumber;
    }

    /** {@return the first consecutive number, or 0 if numbers are derived from slots} */
    public long firstNumber() {
        return firstNumber;
    }

    /**
     * Numbers all further orders consecutively.
     *
     * @param first a number above all that were derived from slots.
     */
    public void numberFrom(final long first, final long next) {
        firstNumber = first;
        nextNumber = next;
    }

    /** Allocates the rows of a number of orders, as far as the bound allows, and returns how many that is. */
    int expectSlots(final int count) {
        expectRows(Math.min(count, bound));
        numbers.expectSlots(Math.min(count, bound));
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
        numbers.growSlots(used + 1);
        return used++;
    }
}
