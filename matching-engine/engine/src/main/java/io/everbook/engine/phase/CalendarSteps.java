package io.everbook.engine.phase;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.InstrumentStates;
import io.everbook.engine.directory.Assignment;
import io.everbook.engine.directory.Calendars;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.StateReason;

/**
 * Moves an instrument towards the state that its calendar prescribes (CAL-3, CAL-4). Each run of the timer makes at
 * most one transition, and that transition sets the timer again, so the work can pause between any two.
 */
public final class CalendarSteps {
    /** A failover delays a step by less than this. */
    private static final long MISSED_AFTER_NS = 5_000_000_000L;
    private static final long EXTENSION_NS = 60_000_000_000L;

    private final EngineState state;
    private final Calendars calendars;
    private final Phases phases;
    private final StateTransitions transitions;
    private final BulkCancellations bulkCancels;

    public CalendarSteps(
        final EngineState state,
        final Phases phases,
        final StateTransitions transitions,
        final BulkCancellations bulkCancels) {
        this.state = state;
        this.calendars = state.directory().calendars();
        this.phases = phases;
        this.transitions = transitions;
        this.bulkCancels = bulkCancels;
    }

    void onDue(final Instrument instrument) {
        if (instrument.isCollecting() && isCluster()
            && calendars.of(instrument).delayNs(state.timeNs()) > MISSED_AFTER_NS) {
            // The outage of a cold start reaches the log a few records later, and nothing may trade before it.
            calendars.dueAt(instrument, DueTimes.after(state.timeNs(), EXTENSION_NS));
            return;
        }
        final Assignment assignment = calendars.advance(instrument, state.timeNs());
        if (instrument.state() == InstrumentState.HALTED) {
            if (assignment.takeClose()) {
                bulkCancels.sweep(instrument, EndReason.DAY_END);
                bulkCancels.notifyOwners();
            }
            return;
        }
        if (instrument.state() == InstrumentState.CLOSED) {
            assignment.takeClose();
        }
        final InstrumentState target = assignment.target(state.timeNs());
        if (target != null) {
            pursue(instrument, assignment, target);
        }
    }

    /** The clock of an embedded exchange may advance in large steps, as in a backtest. */
    private boolean isCluster() {
        return state.isAmongSites() && state.siteVersions().count() > 0;
    }

    private void pursue(final Instrument instrument, final Assignment assignment, final InstrumentState target) {
        final InstrumentState now = instrument.state();
        final boolean isAuction = now == InstrumentState.OPENING_AUCTION || now == InstrumentState.CLOSING_AUCTION;
        if (!takesPrecedence(target)
            && (state.reopening(instrument) != null || isAuction && assignment.isOverridden())) {
            // Whoever interrupted trading decides how it resumes. Only a restriction is applied afterwards.
            if (target == InstrumentState.CONTINUOUS) {
                assignment.settle();
            }
        } else if (now == target || now == InstrumentState.CLOSED && target == InstrumentState.CLOSING_AUCTION) {
            assignment.settle();
            assignment.request(now);
            if (isAuction) {
                // The auction now belongs to the calendar, so a circuit breaker or a plan no longer ends it.
                transitions.enter(instrument, now);
            }
        } else {
            final InstrumentState next = towards(now, target);
            assignment.request(next);
            phases.move(instrument, next, StateReason.SCHEDULED);
        }
    }

    /** Whether a calendar's state ends a reopening plan or another's auction. */
    static boolean takesPrecedence(final InstrumentState target) {
        return target == InstrumentState.CLOSED || Instrument.isCollecting(target);
    }

    /** A book that may be crossed reaches trading only through an uncross. */
    private static InstrumentState towards(final InstrumentState now, final InstrumentState target) {
        if (now == InstrumentState.CLOSING_AUCTION) {
            return InstrumentState.CLOSED;
        }
        if (takesPrecedence(target) || InstrumentStates.isMove(now, target)) {
            return target;
        }
        return now == InstrumentState.CLOSED ? InstrumentState.OPENING_AUCTION : InstrumentState.CONTINUOUS;
    }
}
