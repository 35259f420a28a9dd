package io.everbook.engine.reference;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.protocol.InstrumentState;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Either engine behind a few words for the hand-written cases. It holds participants 2 and 3 with the trading sessions
 * 21 and 31, the session 22 of participant 2 that may also trade and has RISK, all with windows of 4, and instrument 7:
 * tick 5, lot 10, prices 50 to 1,000, quantities 20 to 5,000. Every record also passes the ledger's checks.
 */
public final class Exchange {
    /** The session that may do anything but trade. */
    public static final int OPERATOR = 1;
    /** The one instrument. */
    public static final int INSTRUMENT = 7;

    private final Core core;
    private final Ledger ledger = new Ledger(new Tally());
    private final Map<Integer, Long> numbers = new HashMap<>();
    private final Map<Integer, Long> connections = new HashMap<>();
    private long sequence;
    private long timeNs = 1_000;
    private byte[] last;
    private int logicVersion = 1;

    private Exchange(final Core core) {
        this.core = core;
        open(1, 1);
        open(2, 2);
        open(3, 3);
        logon(OPERATOR, 1);
        send(OPERATOR, new DefineParticipant().participant(2));
        send(OPERATOR, new DefineParticipant().participant(3));
        session(new DefineSession().newSession(21).participant(2).window(4), 21, 2);
        session(new DefineSession().newSession(22).participant(2).window(4).risk(true), 22, 2);
        session(new DefineSession().newSession(31).participant(3).window(4), 31, 3);
        send(OPERATOR, new DefineInstrument().instrument(INSTRUMENT).tickSize(5).lotSize(10)
            .priceRange(50, 1_000).quantityRange(20, 5_000));
    }

    /**
     * The naive engine.
     *
     * @param limits of it.
     * @return an exchange of its own.
     */
    public static Exchange ofReference(final Limits limits) {
        return new Exchange(new ReferenceEngine(limits)::apply);
    }

    /**
     * The engine that is tested.
     *
     * @param limits of it.
     * @return an exchange of its own.
     */
    public static Exchange ofFastEngine(final Limits limits) {
        return of(new FastEngine(limits, (byte) 0x55));
    }

    /**
     * The engine that is tested, made anew from its snapshot before every third of its first hundred commands.
     * A restore rebuilds derived state and so hides errors in it. A twin that is never restored must therefore agree.
     *
     * @param limits of the engine.
     * @return the exchange.
     */
    public static Exchange ofRestoredEngine(final Limits limits) {
        final FastEngine engine = new FastEngine(limits, (byte) 0x55);
        final FastEngine twin = new FastEngine(limits, (byte) 0x55);
        return new Exchange((sequence, timeNs, connection, command) -> {
            if (sequence % 3 == 0 && sequence < 100) {
                engine.restore(engine.snapshot());
            }
            final byte[] expected = twin.apply(sequence, timeNs, connection, command);
            if (!Arrays.equals(engine.apply(sequence, timeNs, connection, command), expected)) {
                throw new AssertionError("restored: " + engine.events() + ", but never restored: " + twin.events());
            }
            return engine.events();
        });
    }

    static Exchange of(final FastEngine engine) {
        return new Exchange((sequence, timeNs, connection, command) -> {
            engine.apply(sequence, timeNs, connection, command);
            return engine.events();
        });
    }

    private void session(final DefineSession definition, final int session, final long connection) {
        send(OPERATOR, definition);
        logon(session, connection);
    }

    /**
     * Opens a connection.
     *
     * @param connection  to open.
     * @param participant whose it is.
     * @return the events, a line each.
     */
    public List<String> open(final long connection, final int participant) {
        return raw(0, DefinitionGenerator.opened(connection, participant).array());
    }

    /**
     * Closes a connection.
     *
     * @param connection to close.
     * @return the events, a line each.
     */
    public List<String> close(final long connection) {
        return raw(0, CommandBytes.of(CommandBytes.CONNECTION_CLOSED, 0, 0, 0).putI64(48, connection).array());
    }

    /**
     * Another leader begins.
     *
     * @param epoch of it.
     * @return the events, a line each.
     */
    public List<String> term(final long epoch) {
        return raw(0, CommandBytes.of(CommandBytes.TERM_STARTED, 0, 0, 0).putI64(48, epoch).array());
    }

    /**
     * Logs a session on.
     *
     * @param session    to log on.
     * @param connection by which it sends from now on.
     * @return the events, a line each.
     */
    public List<String> logon(final int session, final long connection) {
        connections.put(session, connection);
        return raw(connection, DefinitionGenerator.logon(session).array());
    }

    /**
     * Asks for a session's numbers.
     *
     * @param session    that asks.
     * @param connection by which it asks.
     * @return the events, a line each.
     */
    public List<String> testRequest(final int session, final long connection) {
        return raw(connection, CommandBytes.of(CommandBytes.TEST_REQUEST, session, 0, 0).array());
    }

    /**
     * Goes over to logic version 4, which all sites know.
     *
     * @return the events, a line each.
     */
    public List<String> changeToNewestRules() {
        return upgradeTo(4);
    }

    /**
     * Goes over to a later logic version, which all sites know.
     *
     * @param version the version.
     * @return the events of the last step.
     */
    public List<String> upgradeTo(final int version) {
        open(DefinitionGenerator.SITES_CONNECTION, -1);
        raw(DefinitionGenerator.SITES_CONNECTION, CommandBytes.of(CommandBytes.SITE_REPORT, 0, 0, 0)
            .putI32(84, 1).putI32(88, version).array());
        List<String> events = List.of();
        while (logicVersion < version) {
            events = send(OPERATOR, new ChangeLogicVersion().logicVersion(++logicVersion));
        }
        return events;
    }

    /**
     * Sets the instrument's state.
     *
     * @param state to come.
     * @return the events, a line each.
     */
    public List<String> state(final InstrumentState state) {
        return send(OPERATOR, new ChangeInstrumentState().instrument(INSTRUMENT).state(state));
    }

    /**
     * Sends a command with the session's next number.
     *
     * @param session that sends it.
     * @param command to send.
     * @return the events, a line each.
     */
    public List<String> send(final int session, final Command<?> command) {
        return sendAs(session, numbers.merge(session, 1L, Long::sum), command);
    }

    /**
     * Sends a command with the session's next number.
     *
     * @param session that sends it.
     * @param command to send.
     * @return the events, a line each.
     */
    public List<String> send(final int session, final CommandBytes command) {
        return raw(connections.get(session), command.putI32(CommandBytes.SESSION_AT, session)
            .putI64(CommandBytes.NUMBER_AT, numbers.merge(session, 1L, Long::sum)).array());
    }

    /**
     * Sends a command with a number given.
     *
     * @param session that sends it.
     * @param number  of it.
     * @param command to send.
     * @return the events, a line each.
     */
    public List<String> sendAs(final int session, final long number, final Command<?> command) {
        return raw(connections.get(session), bytes(session, number, command));
    }

    /**
     * Encodes a command.
     *
     * @param session that sends it.
     * @param number  of it.
     * @param command to encode.
     * @return its bytes.
     */
    public byte[] bytes(final int session, final long number, final Command<?> command) {
        final byte[] bytes = new byte[Command.MAX_ENCODED_LENGTH];
        final int length = command.encode(new UnsafeBuffer(bytes), 0, 1, session, number, timeNs);
        return Arrays.copyOf(bytes, length);
    }

    /**
     * Sends the last command's bytes again.
     *
     * @param session that sends them.
     * @return the events, a line each.
     */
    public List<String> repeatLast(final int session) {
        return raw(connections.get(session), last);
    }

    /**
     * Brings bytes as they are.
     *
     * @param connection by which they come; 0: the log itself.
     * @param command    the bytes.
     * @return the events, a line each.
     */
    public List<String> raw(final long connection, final byte[] command) {
        // In these cases BalanceChanged only repeats the BalanceAdjusted that follows it.
        return events(connection, command).stream().filter(event -> !event.is("BalanceChanged"))
            .map(EventLine::of).toList();
    }

    /**
     * Brings bytes as they are.
     *
     * @param connection by which they come; 0: the log itself.
     * @param command    the bytes.
     * @return the events, field by field.
     */
    public List<Event> events(final long connection, final byte[] command) {
        last = command;
        final List<Event> events = core.apply(++sequence, timeNs, connection, command);
        ledger.record(events);
        return events;
    }

    /**
     * Sets the log's time.
     *
     * @param time of the commands from now on, in nanoseconds.
     * @return this.
     */
    public Exchange at(final long time) {
        timeNs = time;
        return this;
    }

    /**
     * The newest record.
     *
     * @return its sequence.
     */
    public long sequence() {
        return sequence;
    }

    /**
     * What both engines do.
     */
    @FunctionalInterface
    interface Core {
        List<Event> apply(long sequence, long timeNs, long connection, byte[] command);
    }
}
