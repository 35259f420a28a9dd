package io.everbook.engine.session;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;

/** All participants, in the order in which they were defined. */
public final class Participants {
    private final transient IdIndex index = new IdIndex();
    private final IntTable ids = new IntTable();
    private int bound;
    private int count;

    /**
     * Creates an empty set.
     *
     * @param bound how many there may be.
     */
    public Participants(final int bound) {
        this.bound = bound;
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

    /** Returns whether a participant is defined. */
    public boolean contains(final int id) {
        return index.find(id) != IdIndex.MISSING;
    }

    /**
     * The id of the participant defined at a place in the order.
     *
     * @param place an index below {@link #count()}.
     */
    public int at(final int place) {
        return ids.get(place);
    }

    /** Adds a participant that is not there yet. */
    public void add(final int id) {
        ids.set(count, id);
        index.put(id, count);
        count++;
    }

    /**
     * {@return a participant's place in the order of definition}
     *
     * @param id of a participant that is defined.
     */
    public int placeOf(final int id) {
        return index.find(id);
    }
}
