package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.AuctionBounds;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.directory.Assignment;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.state.Timer;
import io.everbook.engine.table.DueTimes;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.StateReason;

/**
 * Sets instrument states and maintains their timers: the scheduled transition and the next indicative auction price.
 */
public final class StateTransitions {
    private static final long REOPENING_INDICATIVE_NS = 1_000_000_000L;

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final MarketPublisher events;

    /** Creates the component, which schedules transitions with the state's timers. */
    public StateTransitions(final EngineState state, final MarketPublisher events, final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.events = events;
    }

    /** Stops continuous trading for an auction, and schedules its end. */
    public void open(final Instrument instrument, final StateReason reason) {
        final long scheduledNs = instrument.scheduledNs();
        final InstrumentState scheduled = instrument.scheduled();
        enter(instrument, InstrumentState.OPENING_AUCTION);
        state.unplannedAuctions().set(instrument, true);
        final boolean isBounded = state.has(Feature.BOUNDED_AUCTIONS);
        if (isBounded) {
            instrument.auctionBounds().started(state.taskTimeNs());
        }
        if (isBounded || instrument.rules().callNs() > 0) {
            scheduleEnd(instrument);
        }
        if (isBounded && scheduledNs != 0) {
            keep(instrument, scheduledNs, scheduled);
        }
        events.stateChanged(instrument, reason, null);
    }

    /** Has an operator's transition follow the engine's auction, which ends early if the transition is due first. */
    private void keep(final Instrument instrument, final long atNs, final InstrumentState next) {
        instrument.auctionBounds().keep(atNs, next);
        schedule(instrument, Math.min(atNs, instrument.scheduledNs()), InstrumentState.CONTINUOUS);
    }

    /** Schedules a transition for an operator. A close does not replace the end of the engine's auction. */
    public void scheduleByCommand(final Instrument instrument, final long atNs, final InstrumentState next) {
        final AuctionBounds bounds = instrument.auctionBounds();
        bounds.forgetExtensions();
        if (isClose(next) && bounds.isStartedByEngine() && instrument.scheduled() == InstrumentState.CONTINUOUS) {
            keep(instrument, atNs, next);
            return;
        }
        if (next != InstrumentState.CONTINUOUS) {
            bounds.keep(0, InstrumentState.NULL_VAL);
        }
        schedule(instrument, atNs, next);
    }

    /** Enters a state like {@link #enter}, but keeps a scheduled close. */
    public void enterBeforeClose(final Instrument instrument, final InstrumentState next) {
        final AuctionBounds bounds = instrument.auctionBounds();
        final InstrumentState scheduled = bounds.keptNs() == 0 ? instrument.scheduled() : bounds.kept();
        final long scheduledNs = bounds.keptNs() == 0 ? instrument.scheduledNs() : bounds.keptNs();
        enter(instrument, next);
        if (isClose(scheduled)) {
            schedule(instrument, scheduledNs, scheduled);
        }
    }

    private static boolean isClose(final InstrumentState next) {
        return next == InstrumentState.CLOSING_AUCTION || next == InstrumentState.CLOSED;
    }

    /** Enters a state for an operator. An auction that interrupts trading has the length that the rules state. */
    public void enterByCommand(final Instrument instrument, final InstrumentState next) {
        final boolean interrupts =
            instrument.state() == InstrumentState.CONTINUOUS && next == InstrumentState.OPENING_AUCTION;
        enter(instrument, next);
        if (interrupts && instrument.rules().callNs() > 0 && state.has(Feature.BOUNDED_AUCTIONS)) {
            scheduleEnd(instrument);
        }
    }

    private void scheduleEnd(final Instrument instrument) {
        schedule(instrument, later(instrument.rules().auctionLengthNs()), InstrumentState.CONTINUOUS);
    }

    /**
     * Schedules the end of the auctions that the engine started without one before logic version 8. The state does not
     * record who started an auction, so they are recognised by what a cascade or a circuit breaker leaves behind.
     */
    public void boundOldAuctions() {
        for (int slot = 0; slot < state.instruments().count(); slot++) {
            final Instrument instrument = state.instruments().at(slot);
            if (waitsForOperator(instrument) && (!instrument.breaker().isEmpty() || hasReachedStop(instrument))) {
                scheduleEnd(instrument);
            }
        }
    }

    private boolean waitsForOperator(final Instrument instrument) {
        final Assignment calendar = state.directory().calendars().of(instrument);
        return instrument.state() == InstrumentState.OPENING_AUCTION && instrument.rules().callNs() == 0
            && instrument.scheduledNs() == 0 && state.reopening(instrument) == null
            && (calendar == null || calendar.isOverridden());
    }

    private static boolean hasReachedStop(final Instrument instrument) {
        return hasReachedStop(instrument, 0) || instrument.ownership() != null
            && (hasReachedStop(instrument, SpecialTerms.ON_MARK) || hasReachedStop(instrument, SpecialTerms.ON_INDEX));
    }

    private static boolean hasReachedStop(final Instrument instrument, final int trigger) {
        final long price = trigger == 0 ? instrument.lastPrice() : instrument.triggerPrice(trigger);
        return price != InstrumentRules.NO_PRICE && instrument.stops().on(trigger).hasFixedReachedBy(price);
    }

    /** Lets an auction continue whose price is outside the band, and has it tried again. */
    public void extend(final Instrument instrument, final InstrumentState next, final IncomingCommand command) {
        schedule(instrument, later(Math.max(instrument.rules().callNs(), AuctionBounds.RETRY_NS)), next);
        state.unplannedAuctions().set(instrument, true);
        events.stateChanged(instrument, StateReason.BAND, command);
    }

    /**
     * Enters a state, clears any schedule and reopening plan, and starts an auction's indicative prices. When trading
     * resumes after the engine's auction, the operator's schedule applies again.
     */
    public void enter(final Instrument instrument, final InstrumentState next) {
        final long keptNs = instrument.auctionBounds().keptNs();
        final InstrumentState kept = instrument.auctionBounds().kept();
        instrument.state(next);
        instrument.auctionBounds().ended(instrument.rules(), state.timeNs());
        state.unplannedAuctions().set(instrument, false);
        state.work().moved(instrument);
        state.directory().calendars().entered(instrument, state.timeNs());
        state.reopening(instrument, null);
        final boolean resumes = next == InstrumentState.CONTINUOUS;
        schedule(instrument, resumes ? keptNs : 0, resumes ? kept : InstrumentState.NULL_VAL);
        planIndicative(instrument);
        planPriceTest(instrument);
        extensions.onStateChange(instrument);
    }

    /** The stops that the mark has passed meanwhile go live before the extension can liquidate (WRK-4). */
    private void planPriceTest(final Instrument instrument) {
        if (instrument.ownership() != null && instrument.isMatching() && state.has(Feature.PACED_PRICES)
            && instrument.triggerPrice(SpecialTerms.ON_MARK) != InstrumentRules.NO_PRICE
            && (instrument.stops().dependOn(SpecialTerms.ON_MARK)
            || instrument.stops().dependOn(SpecialTerms.ON_INDEX))) {
            instrument.ownership().tests().due(true);
            state.setPriceTimer(instrument);
        }
    }

    /** Schedules a state transition, replacing any earlier schedule. A time of 0 clears it. */
    public void schedule(final Instrument instrument, final long atNs, final InstrumentState next) {
        instrument.schedule(atNs, next);
        state.timers()
            .set(Timer.SCHEDULE.of(instrument.id()), atNs == 0 || instrument.isFrozen() ? DueTimes.NEVER : atNs);
    }

    /** Schedules the next indicative price. Only auctions have one; in a reopening they do even without an interval. */
    public void planIndicative(final Instrument instrument) {
        final long ofRules = instrument.rules().indicativeIntervalNs();
        final long intervalNs = ofRules == 0 && state.reopening(instrument) != null ? REOPENING_INDICATIVE_NS : ofRules;
        final boolean publishes = intervalNs > 0
            && instrument.isCollecting() && instrument.state() != InstrumentState.PRE_OPEN;
        instrument.indicativeNs(publishes ? later(intervalNs) : 0);
        state.indicatives()
            .set(Timer.INDICATIVE.of(instrument.id()), publishes ? instrument.indicativeNs() : DueTimes.NEVER);
    }

    private long later(final long ns) {
        final long due = state.timeNs() + ns;
        return due < state.timeNs() ? DueTimes.NEVER - 1 : due;
    }
}
