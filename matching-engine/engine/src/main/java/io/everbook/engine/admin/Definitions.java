package io.everbook.engine.admin;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.session.DecidedWindow;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.DefineInstrumentDecoder;
import io.everbook.protocol.DefineParticipantDecoder;
import io.everbook.protocol.DefineSessionDecoder;
import io.everbook.protocol.Reason;

/**
 * Handles the commands that define participants, sessions and instruments. Each handler publishes the response to an
 * accepted command, or returns a reject reason and changes nothing.
 */
public final class Definitions {
    private final EngineState state;
    private final DefinitionPublisher publisher;
    private final DefineParticipantDecoder participant = new DefineParticipantDecoder();
    private final DefineSessionDecoder session = new DefineSessionDecoder();
    private final DefineInstrumentDecoder instrument = new DefineInstrumentDecoder();

    public Definitions(final EngineState state, final DefinitionPublisher publisher) {
        this.state = state;
        this.publisher = publisher;
    }

    /** Defines a participant, whose id must be positive and unused. */
    public Reason defineParticipant(final IncomingCommand command) {
        participant.wrap(command.buffer(), command.bodyOffset(), DefineParticipantDecoder.BLOCK_LENGTH, 1);
        final int id = participant.participant();
        final Reason reason = participantFault(id);
        if (reason == Reason.NONE) {
            state.participants().add(id);
            publisher.participantDefined(command, id);
        }
        return reason;
    }

    /** Defines a session with a positive id and at least one role, for an existing participant. */
    public Reason defineSession(final IncomingCommand command) {
        session.wrap(command.buffer(), command.bodyOffset(), DefineSessionDecoder.BLOCK_LENGTH, 1);
        final Reason reason = sessionFault();
        if (reason == Reason.NONE) {
            publisher.sessionDefined(command, state.sessions().add(
                session.newSession(), session.participant(), session.roles().getRaw(), session.window()));
        }
        return reason;
    }

    /** Defines an instrument with consistent filters and a positive id that was never used. */
    public Reason defineInstrument(final IncomingCommand command) {
        instrument.wrap(command.buffer(), command.bodyOffset(), DefineInstrumentDecoder.BLOCK_LENGTH, 1);
        final Instrument.Filters filters = new Instrument.Filters(
            instrument.tickSize(), instrument.lotSize(),
            instrument.minPrice(), instrument.maxPrice(),
            instrument.minQuantity(), instrument.maxQuantity());
        final Reason reason = instrumentFault(command.instrument(), filters);
        if (reason == Reason.NONE) {
            final Instrument added = state.instruments().add(command.instrument(), filters, instrument.state());
            state.settings().initialise(added, state.logicVersion());
            publisher.instrumentDefined(command, added);
        }
        return reason;
    }

    private Reason participantFault(final int id) {
        if (id <= 0) {
            return Reason.INVALID_FIELD;
        }
        if (state.participants().contains(id)) {
            return Reason.ALREADY_DEFINED;
        }
        return state.participants().isFull() ? Reason.TOO_MANY : Reason.NONE;
    }

    private Reason sessionFault() {
        if (session.newSession() <= 0 || session.participant() <= 0
            || !DecidedWindow.isSize(session.window()) || session.roles().getRaw() == 0) {
            return Reason.INVALID_FIELD;
        }
        if (session.roles().custody() && session.roles().getRaw() != Role.CUSTODY
            || session.roles().enrol() && session.roles().getRaw() != Role.ENROL
            || session.roles().prices() && session.roles().getRaw() != Role.PRICES) {
            return Reason.INVALID_COMBINATION;
        }
        if (state.sessions().find(session.newSession()) != null) {
            return Reason.ALREADY_DEFINED;
        }
        if (!state.participants().contains(session.participant())) {
            return Reason.UNKNOWN_PARTICIPANT;
        }
        return state.sessions().isFull() ? Reason.TOO_MANY : Reason.NONE;
    }

    private Reason instrumentFault(final int id, final Instrument.Filters filters) {
        if (id <= 0 || !filters.isValid()) {
            return Reason.INVALID_FIELD;
        }
        if (state.instruments().isTaken(id)) {
            return Reason.ALREADY_DEFINED;
        }
        return state.instruments().isFull() ? Reason.TOO_MANY : Reason.NONE;
    }
}
