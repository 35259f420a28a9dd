package io.everbook.engine.directory;

import io.everbook.engine.table.Words;
import io.everbook.protocol.InstrumentState;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The progress of one instrument through its calendar (CAL-3, CAL-4). {@link Calendars} maintains its timer. */
public final class Assignment {
    private static final int NO_STATE = 0;

    Calendar calendar;

    /** The first step that has not been taken yet. */
    long stepNs;

    /** The time of the timer: that of the step, earlier if a pending move continues, or later if it is postponed. */
    long dueNs;

    boolean isPending;
    private boolean mustClose;

    /** The state that the calendar last asked for, until anything else changes the state. */
    private int requested;

    Assignment() {
    }

    /** {@return the state to which the instrument is still to move, or null} */
    public InstrumentState target(final long nowNs) {
        return mustClose ? InstrumentState.CLOSED : isPending ? calendar.stateAt(nowNs) : null;
    }

    /** {@return how late the timer of a step is, or 0 if the timer only continues a move} */
    public long delayNs(final long nowNs) {
        return dueNs < stepNs ? 0 : nowNs - dueNs;
    }

    boolean isPostponed() {
        return dueNs > stepNs;
    }

    /** Ends the trading day, and returns whether that was still to be done. */
    public boolean takeClose() {
        final boolean wasDue = mustClose;
        mustClose = false;
        return wasDue;
    }

    /** Notes that nothing is left to do until the next step. */
    public void settle() {
        isPending = false;
    }

    /** Notes that the calendar causes the next change of state. */
    public void request(final InstrumentState next) {
        requested = next.value();
    }

    /** {@return whether something other than the calendar has set the current state} */
    public boolean isOverridden() {
        return requested == NO_STATE;
    }

    void advance(final long nowNs) {
        if (stepNs <= nowNs) {
            mustClose |= calendar.closesBetween(stepNs, nowNs);
            isPending = true;
            stepNs = calendar.nextStepNs(nowNs);
        }
        dueNs = stepNs;
    }

    void entered(final InstrumentState next, final long nowNs) {
        if (next.value() != requested) {
            requested = NO_STATE;
            // The calendar's state applies again after a halt. An early close lasts until the next step.
            isPending = next == InstrumentState.HALTED || isPending && (mustClose || next != InstrumentState.CLOSED);
        }
        if (isPostponed() || isPending && (mustClose || next != InstrumentState.HALTED)) {
            dueNs = Math.min(dueNs, nowNs);
        }
    }

    void write(final LongConsumer out) {
        out.accept(stepNs);
        out.accept(dueNs);
        out.accept(isPending ? 1 : 0);
        out.accept(mustClose ? 1 : 0);
        out.accept(requested);
    }

    void read(final LongSupplier in) {
        stepNs = Words.atLeast("a calendar's next step", in, 0);
        dueNs = Words.atLeast("a calendar's timer", in, 0);
        isPending = Words.within("whether a step is pending", in, 0, 1) == 1;
        mustClose = Words.within("whether a close is pending", in, 0, 1) == 1;
        requested = Words.within("a calendar's state", in, NO_STATE, InstrumentState.CLOSED.value());
    }
}
