package io.everbook.engine.phase;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.InstrumentStates;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.engine.work.Frame;
import io.everbook.engine.work.Step;
import io.everbook.engine.work.Task;
import io.everbook.protocol.ChangeInstrumentStateDecoder;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ScheduleInstrumentStateDecoder;
import io.everbook.protocol.StateReason;

/** Performs instrument state transitions, by command or by schedule, and uncrosses when an auction ends (STA-2). */
public final class Phases {
    /** The variables of a change of state. */
    private static final int NEXT_STATE = Auctions.FIRST_FREE_VARIABLE;
    private static final int REASON = NEXT_STATE + 1;

    private final EngineState state;
    private final StateTransitions transitions;
    private final Auctions auctions;
    private final Scheduler scheduler;
    private final BulkCancellations bulkCancels;
    private final MarketPublisher events;
    private final AccessPublisher responses;
    private final ChangeInstrumentStateDecoder change = new ChangeInstrumentStateDecoder();
    private final ScheduleInstrumentStateDecoder schedule = new ScheduleInstrumentStateDecoder();
    /** The command of this record that still waits for its InstrumentStateChanged, or null. */
    private IncomingCommand unanswered;

    /** Creates the component, which expires day orders and auction-only orders when an instrument closes. */
    public Phases(
        final EngineState state,
        final StateTransitions transitions,
        final Auctions auctions,
        final Scheduler scheduler,
        final BulkCancellations bulkCancels,
        final MarketPublisher events,
        final AccessPublisher responses) {
        this.state = state;
        this.transitions = transitions;
        this.auctions = auctions;
        this.scheduler = scheduler;
        this.bulkCancels = bulkCancels;
        this.events = events;
        this.responses = responses;
        scheduler.on(Step.CHANGE_STATE, this::advanceMove);
        scheduler.on(Step.INDICATE, (instrument, frame) -> advanceIndication(instrument));
    }

    /** Changes an instrument's state. If the auction price takes several records, the response is CommandAccepted. */
    public Reason change(final IncomingCommand command) {
        change.wrap(command.buffer(), command.bodyOffset(), ChangeInstrumentStateDecoder.BLOCK_LENGTH,
            command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final boolean preventsOpening = instrument.state() == InstrumentState.CLOSED
            && change.state() == InstrumentState.HALTED && state.directory().calendars().of(instrument) != null;
        if (!preventsOpening && !InstrumentStates.isMove(instrument.state(), change.state())) {
            return Reason.ILLEGAL_TRANSITION;
        }
        unanswered = command;
        move(instrument, change.state(), StateReason.OPERATOR);
        if (takeUnanswered() != null) {
            responses.accepted(command);
        }
        return Reason.NONE;
    }

    /** Schedules an instrument's next transition, replacing any earlier schedule. A time of 0 clears it. */
    public Reason schedule(final IncomingCommand command) {
        schedule.wrap(command.buffer(), command.bodyOffset(), ScheduleInstrumentStateDecoder.BLOCK_LENGTH,
            command.version());
        final Instrument instrument = state.instruments().find(command.instrument());
        if (instrument == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        final long atNs = schedule.atNs();
        if (atNs != 0 && atNs <= state.timeNs()) {
            return Reason.INVALID_FIELD;
        }
        transitions.scheduleByCommand(instrument, atNs, atNs == 0 ? InstrumentState.NULL_VAL : schedule.state());
        events.scheduled(command, instrument, atNs, schedule.state());
        return Reason.NONE;
    }

    /** Performs the scheduled transition, if it is allowed from the current state. */
    void moveScheduled(final Instrument instrument) {
        final InstrumentState next = instrument.scheduled();
        transitions.schedule(instrument, 0, InstrumentState.NULL_VAL);
        if (!instrument.isRemoved() && InstrumentStates.isMove(instrument.state(), next)) {
            move(instrument, next, StateReason.SCHEDULED);
        }
    }

    void move(final Instrument instrument, final InstrumentState next, final StateReason reason) {
        state.work().task().push(Step.CHANGE_STATE).set(NEXT_STATE, next.value()).set(REASON, reason.value());
        scheduler.run(instrument);
    }

    /** The steps run in the reverse order of their pushes. */
    private void advanceMove(final Instrument instrument, final Frame frame) {
        final InstrumentState next = InstrumentState.get((short) frame.get(NEXT_STATE));
        final boolean uncross = InstrumentStates.isUncross(instrument.state(), next);
        final int band = instrument.rules().entryBand();
        if (uncross && !auctions.prepare(instrument, frame, band)) {
            return;
        }
        final Task task = state.work().task();
        task.pop();
        if (uncross && !auctions.mayUncross(instrument, frame, band)) {
            transitions.extend(instrument, next, takeUnanswered());
            return;
        }
        final StateReason reason = StateReason.get((short) frame.get(REASON));
        if (reason == StateReason.OPERATOR) {
            transitions.enterByCommand(instrument, next);
        } else {
            transitions.enter(instrument, next);
        }
        events.stateChanged(instrument, reason, takeUnanswered());
        task.push(Step.ACTIVATE);
        if (next == InstrumentState.CLOSED) {
            task.push(Step.NOTIFY);
            bulkCancels.pushSweep(EndReason.DAY_END);
            bulkCancels.pushSweep(EndReason.AUCTION_REMAINDER);
        }
        if (uncross) {
            auctions.pushUncross(instrument, band);
        }
    }

    private IncomingCommand takeUnanswered() {
        final IncomingCommand command = unanswered;
        unanswered = null;
        return command;
    }

    /** Publishes an auction's indicative price and plans the next one. */
    void indicate(final Instrument instrument) {
        state.work().task().push(Step.INDICATE);
        scheduler.run(instrument);
    }

    private void advanceIndication(final Instrument instrument) {
        if (auctions.find(instrument)) {
            state.work().task().pop();
            events.indicative(instrument, auctions.price());
            transitions.planIndicative(instrument);
        }
    }
}
