package io.everbook.engine.event;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.protocol.InstrumentDefinedEncoder;
import io.everbook.protocol.LogicVersionChangedEncoder;
import io.everbook.protocol.MassCancelledEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.NameChangedEncoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.ParticipantDefinedEncoder;
import io.everbook.protocol.SessionDefinedEncoder;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes the responses to definitions and to mass actions. Every byte is written, padding too. */
public final class DefinitionPublisher {
    private final EventFrame frame;
    private final NameChangedEncoder nameChanged = new NameChangedEncoder();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ParticipantDefinedEncoder participantDefined = new ParticipantDefinedEncoder();
    private final SessionDefinedEncoder sessionDefined = new SessionDefinedEncoder();
    private final InstrumentDefinedEncoder instrumentDefined = new InstrumentDefinedEncoder();
    private final LogicVersionChangedEncoder logicVersionChanged = new LogicVersionChangedEncoder();
    private final MassCancelledEncoder massCancelled = new MassCancelledEncoder();

    /** Creates the publisher. All its events are terminal responses. */
    public DefinitionPublisher(final EventFrame frame) {
        this.frame = frame;
    }

    /** ParticipantDefined: sessions and accounts can be given to it now. */
    public void participantDefined(final IncomingCommand command, final int participant) {
        final int offset = frame.claim(ParticipantDefinedEncoder.BLOCK_LENGTH);
        participantDefined.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .participant(participant)
            .pad1(0);
        frame.response(participantDefined.header(), command.session());
    }

    /** SessionDefined, with its roles and its window. */
    public void sessionDefined(final IncomingCommand command, final Session defined) {
        final int offset = frame.claim(SessionDefinedEncoder.BLOCK_LENGTH);
        sessionDefined.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .newSession(defined.id())
            .participant(defined.participant())
            .window(defined.window().size())
            .pad1((short) 0)
            .pad2(0);
        sessionDefined.roles().clear()
            .trader(defined.hasAnyOf(Role.TRADER))
            .risk(defined.hasAnyOf(Role.RISK))
            .marketOps(defined.hasAnyOf(Role.MARKET_OPS))
            .system(defined.hasAnyOf(Role.SYSTEM))
            .custody(defined.hasAnyOf(Role.CUSTODY))
            .withdraw(defined.hasAnyOf(Role.WITHDRAW))
            .enrol(defined.hasAnyOf(Role.ENROL))
            .prices(defined.hasAnyOf(Role.PRICES));
        frame.response(sessionDefined.header(), command.session());
    }

    /** Publishes InstrumentDefined with the filters in force, also in response to ChangeInstrument. */
    public void instrumentDefined(final IncomingCommand command, final Instrument instrument) {
        final int offset = frame.claim(InstrumentDefinedEncoder.BLOCK_LENGTH);
        final Instrument.Filters filters = instrument.filters();
        instrumentDefined.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .tickSize(filters.tickSize())
            .lotSize(filters.lotSize())
            .minPrice(filters.minPrice())
            .maxPrice(filters.maxPrice())
            .minQuantity(filters.minQuantity())
            .maxQuantity(filters.maxQuantity())
            .instrument(instrument.id())
            .state(instrument.state())
            .pad1((short) 0)
            .pad2(0);
        frame.response(instrumentDefined.header(), command.session());
    }

    /** Publishes LogicVersionChanged. The version applies from the next command. */
    public void logicVersionChanged(final IncomingCommand command, final int version) {
        final int offset = frame.claim(LogicVersionChangedEncoder.BLOCK_LENGTH);
        logicVersionChanged.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .logicVersion(version)
            .pad1(0);
        frame.response(logicVersionChanged.header(), command.session());
    }

    /** Publishes LogicVersionChanged as a signal, so that no session's numbers depend on the initial version. */
    public void initialLogicVersion(final int version) {
        final int offset = frame.claimZeroed(LogicVersionChangedEncoder.BLOCK_LENGTH);
        logicVersionChanged.wrapAndApplyHeader(frame.buffer(), offset, messageHeader).logicVersion(version);
        frame.signal(logicVersionChanged.header(), 0);
    }

    /** Publishes MassCancelled, after the orders' own events. Any remaining orders need another command. */
    public void massCancelled(final IncomingCommand command, final int cancelled, final int remaining) {
        final int offset = frame.claim(MassCancelledEncoder.BLOCK_LENGTH);
        massCancelled.wrapAndApplyHeader(frame.buffer(), offset, messageHeader)
            .commandNumber(command.number())
            .cancelled(cancelled)
            .remaining(remaining);
        frame.response(massCancelled.header(), command.session());
    }

    /** NameChanged, which follows the command's response. */
    public void nameChanged(final IncomingCommand command, final NameKind kind, final int id, final String name) {
        final int offset = frame.claimZeroed(NameChangedEncoder.BLOCK_LENGTH);
        nameChanged.wrapAndApplyHeader(frame.buffer(), offset, messageHeader).id(id).kind(kind)
            .putName(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), NameChangedEncoder.nameLength()), 0);
        frame.event(nameChanged.header(), command.session());
    }
}
