package io.everbook.engine.work;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.match.AuctionPrice;
import io.everbook.engine.table.Words;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The work in one instrument: a stack of steps and the collections that they use. All are empty when it is done. */
public final class Task {
    /** The variable of a {@link Step#MATCH} that holds the taker's order id. */
    public static final int TAKER = 0;
    /** The variable of a {@link Step#MATCH} that holds the open quantity down to which the taker must fill. */
    public static final int MUST_FILL_TO = 1;
    /** The variable of a {@link Step#MATCH} that holds how far the taker may trade, as a key of the opposite side. */
    public static final int LIMIT_KEY = 3;

    /** A change of state pushes at most seven steps, and five more can be appended. */
    private static final int MAX_DEPTH = 13;

    private final Frame[] frames = new Frame[MAX_DEPTH];
    private final TriggeredOrderQueue triggered = new TriggeredOrderQueue();
    private final RowHeap joiningStops = new RowHeap(2);
    private final RowHeap changedAccounts = new RowHeap(1);
    private final LongQueue pegs = new LongQueue();
    private final LongQueue protectedSessions = new LongQueue();
    private final LongQueue deferred = new LongQueue();
    private final AuctionPrice price;
    private int depth;
    private int pendingCancels;

    Task(final OrderSlab slab) {
        Arrays.setAll(frames, place -> new Frame());
        price = new AuctionPrice(slab);
    }

    /** {@return whether no step is left} */
    public boolean isDone() {
        return depth == 0;
    }

    /** {@return the step that runs next} */
    public Frame top() {
        return frames[depth - 1];
    }

    /**
     * Adds a step that runs before all others.
     *
     * @param step the kind of work.
     */
    public Frame push(final Step step) {
        return frames[depth++].start(step);
    }

    /** Ends the step that is running. Its frame must not be read after the next push. */
    public void pop() {
        depth--;
    }

    /**
     * Adds a step that runs after all others, unless the task has it already.
     *
     * @param step the kind of work.
     */
    public void append(final Step step) {
        if (!has(step)) {
            final Frame last = push(step);
            System.arraycopy(frames, 0, frames, 1, depth - 1);
            frames[0] = last;
        }
    }

    /**
     * {@return whether a step is running or still to come}
     *
     * @param step the kind of work.
     */
    public boolean has(final Step step) {
        for (int i = 0; i < depth; i++) {
            if (frames[i].step() == step) {
                return true;
            }
        }
        return false;
    }

    /** {@return kinds of steps as a bit set} */
    public static long setOf(final Step... steps) {
        long set = 0;
        for (final Step step : steps) {
            set |= 1L << step.ordinal();
        }
        return set;
    }

    /** {@return whether all steps that are running or still to come are of certain kinds} */
    public boolean hasOnly(final long steps) {
        for (int i = 0; i < depth; i++) {
            if ((steps & 1L << frames[i].step().ordinal()) == 0) {
                return false;
            }
        }
        return true;
    }

    /** {@return the id of the taker whose run is interrupted, or 0} */
    public long taker() {
        return top().step() == Step.MATCH ? top().get(TAKER) : 0;
    }

    /** {@return the orders that go live after a run} */
    public TriggeredOrderQueue elections() {
        return triggered;
    }

    /** {@return the entry numbers and ids of the stops that an auction price has triggered} */
    public RowHeap joiningStops() {
        return joiningStops;
    }

    /** {@return the accounts whose positions changed before a pause} */
    public RowHeap changedAccounts() {
        return changedAccounts;
    }

    /** {@return the pegged orders that are still to move in this round} */
    public LongQueue pegs() {
        return pegs;
    }

    /** {@return the slots of the sessions whose protected orders end after the current run or uncross} */
    public LongQueue protectedSessions() {
        return protectedSessions;
    }

    /** {@return the search for an auction price} */
    public AuctionPrice price() {
        return price;
    }

    /** The ids of the orders that end when the task is done. */
    LongQueue deferred() {
        return deferred;
    }

    /** How many of those orders a command has cancelled. */
    int pendingCancels() {
        return pendingCancels;
    }

    void countCancels(final int change) {
        pendingCancels += change;
    }

    void write(final LongConsumer out) {
        out.accept(depth);
        for (int i = 0; i < depth; i++) {
            frames[i].write(out);
        }
        triggered.write(out);
        joiningStops.write(out);
        changedAccounts.write(out);
        pegs.write(out);
        protectedSessions.write(out);
        deferred.write(out);
        out.accept(price.progress());
    }

    void read(final LongSupplier in, final Instrument instrument) {
        depth = Words.within("the steps of a task", in, 1, MAX_DEPTH);
        for (int i = 0; i < depth; i++) {
            frames[i].read(in);
        }
        triggered.read(in);
        joiningStops.read(in);
        changedAccounts.read(in);
        pegs.read(in);
        protectedSessions.read(in);
        deferred.read(in);
        price.restore(instrument, in.getAsLong());
    }
}
