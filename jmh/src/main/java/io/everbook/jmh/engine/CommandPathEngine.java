package io.everbook.jmh.engine;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.ConnectionOpenedEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * An engine that receives encoded commands, as on a site. Its instruments are defined, and each trader is logged on as
 * a separate participant with its own connection.
 */
final class CommandPathEngine {
    static final int FIRST_INSTRUMENT = 7;
    /** The first trader's session, participant and connection. */
    static final int FIRST = 100;

    private static final long OPERATORS = 1;

    private final EventBuffer events = new EventBuffer();
    private final UnsafeBuffer other = new UnsafeBuffer(ByteBuffer.allocateDirect(Command.MAX_ENCODED_LENGTH));
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MatchingEngine engine;
    private long operatorsNumber;
    private long sequence;

    /**
     * Creates the engine and logs the traders on.
     *
     * @param window each session's window, in commands.
     */
    CommandPathEngine(final int traders, final int window, final int instruments) {
        this(config().maxInstruments(instruments), traders, window, instruments);
    }

    CommandPathEngine(final EngineConfig.Builder config, final int traders, final int window, final int instruments) {
        engine = MatchingEngine.create(config.conclude());
        open(OPERATORS, Genesis.OPERATOR_PARTICIPANT);
        logon(OPERATORS, Genesis.OPERATOR_SESSION);
        for (int instrument = 0; instrument < instruments; instrument++) {
            operate(new DefineInstrument().instrument(FIRST_INSTRUMENT + instrument));
        }
        for (int trader = FIRST; trader < FIRST + traders; trader++) {
            addSession(trader, new DefineSession().window(window).trader(true));
        }
    }

    /** Returns the settings of a new exchange, which starts at the newest logic version. */
    static EngineConfig.Builder config() {
        return EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION);
    }

    /** Defines a participant and a session with this id, and logs the session on. */
    void addSession(final int id, final DefineSession session) {
        operate(new DefineParticipant().participant(id));
        operate(session.newSession(id).participant(id));
        open(id, id);
        logon(id, id);
    }

    /** The id of the instrument that a message is about. */
    static int instrument(final Flow flow, final int message) {
        return FIRST_INSTRUMENT + flow.instrument(message);
    }

    /** Sends a command of the operator's. */
    void operate(final Command<?> command) {
        send(OPERATORS, Genesis.OPERATOR_SESSION, ++operatorsNumber, command);
    }

    /** Sends a trader's command under a number. */
    void send(final int trader, final long number, final Command<?> command) {
        send(trader, trader, number, command);
    }

    private void send(final long connection, final int session, final long number, final Command<?> command) {
        take(connection, other, 0, command.encode(other, 0, 1, session, number, 0));
    }

    void take(final long connection, final DirectBuffer command, final int offset, final int length) {
        sequence++;
        engine.apply(sequence, sequence, connection, command, offset, length, events);
    }

    /** Whether the last command was refused, and left no trace. */
    boolean refused() {
        header.wrap(events.buffer(), events.eventsOffset());
        return header.templateId() == CommandRefusedDecoder.TEMPLATE_ID;
    }

    MatchingEngine engine() {
        return engine;
    }

    /** Returns the events of the last command. */
    EventBuffer events() {
        return events;
    }

    private void open(final long connection, final int participant) {
        other.setMemory(0, other.capacity(), (byte) 0);
        new ConnectionOpenedEncoder().wrapAndApplyHeader(other, 0, messageHeader)
            .connection(connection).participant(participant).header().partition(1);
        take(0, other, 0, MessageHeaderEncoder.ENCODED_LENGTH + ConnectionOpenedEncoder.BLOCK_LENGTH);
    }

    private void logon(final long connection, final int session) {
        other.setMemory(0, other.capacity(), (byte) 0);
        new LogonEncoder().wrapAndApplyHeader(other, 0, messageHeader).header().session(session).partition(1);
        take(connection, other, 0, MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
    }
}
