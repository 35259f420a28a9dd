package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.AuctionBounds;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.directory.Assignment;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.host.ExtensionCalls;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.partition.Timer;
import io.everbook.engine.state.DueTimes;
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
        enter(instrument, InstrumentState.OPENING_AUCTION);
        state.unplannedAuctions().set(instrument, true);
        final boolean isBounded = state.has(Feature.BOUNDED_AUCTIONS);
        if (isBounded) {
            instrument.auctionBounds().started(state.taskTimeNs());
        }
        if (isBounded || instrument.rules().callNs() > 0) {
            scheduleEnd(instrument);
        }
        events.stateChanged(instrument, reason, null);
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

    /** Enters a state, clears any schedule and reopening plan, and starts an auction's indicative prices. */
    public void enter(final Instrument instrument, final InstrumentState next) {
        instrument.state(next);
        instrument.auctionBounds().ended(instrument.rules(), state.timeNs());
        state.unplannedAuctions().set(instrument, false);
        state.work().moved(instrument);
        state.directory().calendars().entered(instrument, state.timeNs());
        state.reopening(instrument, null);
        schedule(instrument, 0, InstrumentState.NULL_VAL);
        planIndicative(instrument);
        extensions.onStateChange(instrument);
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
