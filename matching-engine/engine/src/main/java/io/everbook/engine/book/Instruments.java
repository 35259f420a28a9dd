package io.everbook.engine.book;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.ObjectTable;
import io.everbook.protocol.InstrumentState;

/** All instruments, in slots in the order in which they were defined. */
public final class Instruments {
    private final IdIndex index = new IdIndex();
    private final Orders orders;
    private final LevelSlab levels;
    private final transient ParkedCounts parkedCounts;
    private int bound;
    private final ObjectTable<Instrument> instruments = new ObjectTable<>();
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound  how many there may be.
     * @param orders that the books are made of.
     */
    public Instruments(final int bound, final Orders orders) {
        this.bound = bound;
        this.orders = orders;
        this.levels = new LevelSlab(orders.slab());
        this.parkedCounts = new ParkedCounts(orders.slab());
    }

    /** {@return the numbers of parked orders in all books} */
    public ParkedCounts parkedCounts() {
        return parkedCounts;
    }

    /** How many there are. */
    public int count() {
        return count;
    }

    /**
     * Changes the capacity limit.
     *
     * @param most how many there may be from now on, at least as many as there are.
     */
    public void bound(final int most) {
        bound = most;
    }

    /**
     * Returns whether the bound is reached.
     *
     * @return whether no more can be added.
     */
    public boolean isFull() {
        return count == bound;
    }

    /**
     * Finds an instrument by its id.
     *
     * @return the instrument, or null if it is unknown or removed.
     */
    public Instrument find(final int id) {
        final Instrument instrument = ofId(id);
        return instrument == null || instrument.isRemoved() ? null : instrument;
    }

    /**
     * Finds an instrument by its id, even if it was removed.
     *
     * @return the instrument, or null if the id was never defined.
     */
    public Instrument ofId(final int id) {
        final int slot = index.find(id);
        return slot == IdIndex.MISSING ? null : instruments.get(slot);
    }

    /**
     * Returns whether an id was ever given.
     *
     * @return whether it was, also where the instrument is removed.
     */
    public boolean isTaken(final int id) {
        return index.find(id) != IdIndex.MISSING;
    }

    /**
     * The instrument of a slot.
     *
     * @param slot below {@link #count()}.
     */
    public Instrument at(final int slot) {
        return instruments.get(slot);
    }

    /**
     * Adds an instrument that is not there yet, with an empty book.
     *
     * @param filters its orders must keep to.
     * @param state it starts in.
     */
    public Instrument add(final int id, final Instrument.Filters filters, final InstrumentState state) {
        final Instrument instrument = new Instrument(
            count, id, filters, state, new Book(filters.tickSize(), orders.slab(), levels, parkedCounts),
            new Stops(orders.slab(), orders.specials()), new PeggedOrders(orders.specials()));
        instruments.set(count, instrument);
        index.put(id, count);
        count++;
        return instrument;
    }
}
