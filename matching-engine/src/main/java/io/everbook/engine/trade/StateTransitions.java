package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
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
    private static final long SHORTEST_EXTENSION_NS = 1_000_000_000L;

    private final EngineState state;
    private final ExtensionCalls extensions;
    private final MarketPublisher events;

    /** Creates the component, which schedules transitions with the state's timers. */
    public StateTransitions(final EngineState state, final MarketPublisher events, final ExtensionCalls extensions) {
        this.extensions = extensions;
        this.state = state;
        this.events = events;
    }

    /** Stops continuous trading for an auction, which ends by itself where the rules say how long it lasts. */
    public void open(final Instrument instrument, final StateReason reason) {
        enter(instrument, InstrumentState.OPENING_AUCTION);
        if (instrument.rules().callNs() > 0) {
            schedule(instrument, later(instrument.rules().callNs()), InstrumentState.CONTINUOUS);
        }
        events.stateChanged(instrument, reason, null);
    }

    /** Lets an auction continue whose price is outside the band, and has it tried again. */
    public void extend(final Instrument instrument, final InstrumentState next, final IncomingCommand command) {
        schedule(instrument, later(Math.max(instrument.rules().callNs(), SHORTEST_EXTENSION_NS)), next);
        events.stateChanged(instrument, StateReason.BAND, command);
    }

    /** Enters a state, clears any schedule and reopening plan, and starts an auction's indicative prices. */
    public void enter(final Instrument instrument, final InstrumentState next) {
        instrument.state(next);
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
        state.timers().set(Timer.SCHEDULE.of(instrument.id()), atNs == 0 ? DueTimes.NEVER : atNs);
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
