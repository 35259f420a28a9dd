package io.everbook.engine.phase;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.AuctionBounds;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.directory.Calendar;
import io.everbook.engine.directory.Calendars;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Reopening;
import io.everbook.engine.table.DueTimes;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.Step;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;

import java.util.List;

/**
 * Puts one instrument into an outage and takes it through a reopening plan (REO-1, REO-2). A state transition may push
 * work onto the current task, which the caller runs.
 */
public final class ReopeningSteps {
    private static final long RETRY_NS = AuctionBounds.RETRY_NS;
    /** The variable of the uncross that holds the band of the plan's step, if that applies. */
    private static final int PLAN_BAND = Auctions.FIRST_FREE_VARIABLE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final StateTransitions transitions;
    private final Auctions auctions;
    private final Scheduler scheduler;
    private final BulkCancellations bulkCancels;
    private final MarketPublisher events;
    private long countedAt;
    private int loggedOn;

    /** Creates the component, which publishes each transition to the operator session and thus to market data. */
    public ReopeningSteps(
        final EngineState state,
        final StateTransitions transitions,
        final Auctions auctions,
        final Scheduler scheduler,
        final BulkCancellations bulkCancels,
        final MarketPublisher events,
        final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.transitions = transitions;
        this.auctions = auctions;
        this.scheduler = scheduler;
        this.bulkCancels = bulkCancels;
        this.events = events;
        scheduler.on(Step.CHECK_REOPENING, (instrument, frame) -> advanceCheck(instrument));
        scheduler.on(Step.REOPEN, this::advanceUncross);
        scheduler.on(Step.HALT_FOR_OUTAGE, (instrument, frame) -> {
            state.work().task().pop();
            outage(instrument);
        });
    }

    void reportOutage(final Instrument instrument) {
        extensions.onOutage(instrument);
    }

    /**
     * A halted instrument keeps its state, as does a closed one that no calendar would open. One in a closing auction
     * is halted and left to the operator.
     */
    void outage(final Instrument instrument) {
        final InstrumentState now = instrument.state();
        reportOutage(instrument);
        if (instrument.isFrozen()) {
            state.work().taskOf(instrument).append(Step.HALT_FOR_OUTAGE);
        } else if (state.reopening(instrument) != null) {
            enter(instrument, InstrumentState.HALTED, Reopening.WAITING);
        } else if (now == InstrumentState.CLOSING_AUCTION) {
            transitions.enter(instrument, InstrumentState.HALTED);
            events.stateChanged(instrument, StateReason.OUTAGE, null);
        } else if (instrument.isMatching() || instrument.isCollecting()
            || now != InstrumentState.HALTED && state.directory().calendars().of(instrument) != null) {
            enter(instrument, InstrumentState.HALTED, Reopening.WAITING);
        }
    }

    /** Outside its calendar's trading hours, a halted instrument skips the plan. Returns whether it did (CAL-4). */
    boolean returnToCalendar(final Instrument instrument) {
        final Calendars calendars = state.directory().calendars();
        final Calendar calendar = calendars.find(calendars.idOf(instrument));
        if (calendar == null || instrument.state() != InstrumentState.HALTED
            || !CalendarSteps.takesPrecedence(calendar.stateAt(state.timeNs()))) {
            return false;
        }
        transitions.enter(instrument, InstrumentState.OPENING_AUCTION);
        events.stateChanged(instrument, StateReason.REOPENING, null);
        return true;
    }

    /** Is called when a step's duration has elapsed. */
    void onDue(final Instrument instrument) {
        state.work().task().push(Step.CHECK_REOPENING);
        scheduler.run(instrument);
    }

    private void advanceCheck(final Instrument instrument) {
        if (!auctions.find(instrument)) {
            return;
        }
        state.work().task().pop();
        final Reopening now = state.reopening(instrument);
        final Reopening.Step step = now.step() == Reopening.OUTAGE ? null : now.plan().get(now.step());
        if (step == null) {
            next(instrument);
        } else if (participants() >= step.participants()
            && (auctions.checkBand(instrument, step.band()) || auctions.isOverdue(instrument))) {
            next(instrument, state.has(Feature.BOUNDED_AUCTIONS) ? step.band() : 0);
        } else {
            retry(instrument, now);
        }
    }

    /**
     * Continues, through an uncross where an auction ends; the instrument's own band may keep that from happening yet.
     */
    void next(final Instrument instrument) {
        next(instrument, 0);
    }

    private void next(final Instrument instrument, final int planBand) {
        final Reopening now = state.reopening(instrument);
        final Reopening next = timed(now.plan(), now.step() + 1);
        final Reopening.Step step = now.plan().get(next.step());
        if (step.matches() && !extensions.mayOpen(instrument)) {
            postpone(instrument, now, later(RETRY_NS));
        } else if (step.matches() && (now.isInCall() || holdsACall(instrument) && !next.hasCallAhead())) {
            uncross(instrument, now, planBand);
        } else {
            move(instrument, next);
        }
    }

    /** Returns to the previous step and holds it. */
    void back(final Instrument instrument) {
        final Reopening now = state.reopening(instrument);
        if (now.step() > Reopening.OUTAGE) {
            move(instrument, new Reopening(now.plan(), now.step() - 1, Reopening.HELD));
        }
    }

    /** Restarts the current step with its full duration. A step without a duration ends. */
    void resume(final Instrument instrument) {
        final Reopening now = state.reopening(instrument);
        if (now.step() == Reopening.OUTAGE) {
            next(instrument);
        } else if (now.dueNs() == Reopening.HELD) {
            instrument.auctionBounds().forgetExtensions();
            state.reopening(instrument, now.until(later(now.plan().get(now.step()).durationNs())));
        }
    }

    private Reopening timed(final List<Reopening.Step> plan, final int step) {
        final long durationNs = plan.get(step).durationNs();
        return new Reopening(plan, step, durationNs == 0 ? Reopening.HELD : later(durationNs));
    }

    private void uncross(final Instrument instrument, final Reopening now, final int planBand) {
        if (instrument.state() != InstrumentState.OPENING_AUCTION) {
            enter(instrument, InstrumentState.OPENING_AUCTION, now);
        }
        state.work().task().push(Step.REOPEN).set(PLAN_BAND, planBand);
    }

    private void advanceUncross(final Instrument instrument, final Frame frame) {
        final int band = narrower(instrument.rules().entryBand(), frame.getInt(PLAN_BAND));
        if (!auctions.prepare(instrument, frame, band)) {
            return;
        }
        state.work().task().pop();
        final Reopening now = state.reopening(instrument);
        if (auctions.mayUncross(instrument, frame, band)) {
            final Reopening next = timed(now.plan(), now.step() + 1);
            enter(instrument, next.plan().get(next.step()).state(), next);
            state.work().task().push(Step.ACTIVATE);
            auctions.pushUncross(instrument, band);
        } else {
            retry(instrument, now);
            events.stateChanged(instrument, StateReason.BAND, null);
        }
    }

    private static int narrower(final int band, final int other) {
        return band == 0 || other == 0 ? band + other : Math.min(band, other);
    }

    private void retry(final Instrument instrument, final Reopening now) {
        final boolean isHeld = now.step() == Reopening.OUTAGE && !state.has(Feature.BOUNDED_AUCTIONS);
        postpone(instrument, now, isHeld ? Reopening.HELD : later(RETRY_NS));
    }

    private void postpone(final Instrument instrument, final Reopening now, final long dueNs) {
        state.reopening(instrument, now.until(dueNs));
        state.unplannedAuctions().set(instrument, instrument.isCollecting());
    }

    /**
     * A book that an auction left crossed must not reach trading without an uncross, so the instrument is halted
     * instead.
     */
    private void move(final Instrument instrument, final Reopening to) {
        final InstrumentState wanted =
            to.step() == Reopening.OUTAGE ? InstrumentState.HALTED : to.plan().get(to.step()).state();
        if (to.isInCall() || wanted == InstrumentState.HALTED) {
            enter(instrument, wanted, to);
        } else if (holdsACall(instrument)) {
            enter(instrument, InstrumentState.HALTED, to);
        } else {
            enter(instrument, wanted, to);
            state.work().task().push(Step.NOTIFY);
            bulkCancels.pushSweep(EndReason.AUCTION_REMAINDER);
        }
    }

    /** Enters a step. A scheduled close is kept, and the last step ends the plan. */
    private void enter(final Instrument instrument, final InstrumentState next, final Reopening at) {
        transitions.enterBeforeClose(instrument, next);
        final boolean isOutage = at.step() == Reopening.OUTAGE;
        state.reopening(instrument, !isOutage && at.step() == at.plan().size() - 1 ? null : at);
        transitions.planIndicative(instrument);
        events.stateChanged(
            instrument, isOutage && next == InstrumentState.HALTED ? StateReason.OUTAGE : StateReason.REOPENING, null);
    }

    private static boolean holdsACall(final Instrument instrument) {
        final Book book = instrument.book();
        return book.market(BUY).count() + book.market(SELL).count() > 0 || book.side(BUY).depth() > 0
            && book.side(SELL).depth() > 0 && book.side(BUY).bestPrice() >= book.side(SELL).bestPrice();
    }

    /** Counted once a record, for all instruments whose steps end in it. */
    private int participants() {
        if (countedAt != state.sequence()) {
            countedAt = state.sequence();
            loggedOn = state.sessions().loggedOnTraders();
        }
        return loggedOn;
    }

    private long later(final long ns) {
        return DueTimes.after(state.timeNs(), ns);
    }
}
