package io.everbook.testkit.bench.support;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.MassCancel;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.ConnectionOpenedEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.testkit.flow.FlowInstruments;
import io.everbook.testkit.flow.GeneratedFlow;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The pre-encoded commands of a benchmark: the operator's definitions, the traders' logons, and a block of generated
 * commands from each session in turn. The block leaves every book empty, so it can be repeated endlessly with new
 * command numbers.
 */
public final class Script {
    /** The settings of a new exchange, which starts at the newest logic version. */
    public static final EngineConfig ENGINE = EngineConfig.defaults().beginningWith(MatchingEngine.LOGIC_VERSION);
    /** The partition of the exchange. */
    public static final int PARTITION = 1;
    /** The id of the participant that owns the trading sessions. */
    public static final int TRADERS = 2;
    /** The number of trading sessions. */
    public static final int SESSIONS = 4;
    /** The traders' connection id when the script runs without a network. */
    public static final long TRADER_CONNECTION = 2;
    /** The number of commands in a block, across all sessions. */
    public static final int BLOCK = 16_384;
    private static final long OPERATOR_CONNECTION = 1;
    private static final int FIRST_SESSION = 11;
    private static final int WINDOW = 1_024;
    private static final long SEED = 7;

    private Script() {
    }

    /**
     * Prepares an engine for the block: opens both connections, sends the definitions and logs the traders on.
     *
     * @param taker receives the commands in order.
     */
    public static void begin(final Taker taker) {
        taker.take(0, opened(OPERATOR_CONNECTION, Genesis.OPERATOR_PARTICIPANT));
        operator().forEach(command -> taker.take(OPERATOR_CONNECTION, command));
        taker.take(0, opened(TRADER_CONNECTION, TRADERS));
        logons().forEach(command -> taker.take(TRADER_CONNECTION, command));
    }

    private static byte[] opened(final long connection, final int participant) {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + ConnectionOpenedEncoder.BLOCK_LENGTH];
        new ConnectionOpenedEncoder().wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
            .connection(connection).participant(participant).header().partition(PARTITION);
        return bytes;
    }

    /** Receives encoded commands. */
    @FunctionalInterface
    public interface Taker {
        /**
         * Receives one command.
         *
         * @param connection the id of the connection that sent it.
         * @param command the encoded command.
         */
        void take(long connection, byte... command);
    }

    /** {@return the operator's definitions, in order} */
    public static List<Command<?>> definitions() {
        final List<Command<?>> commands = new ArrayList<>();
        commands.add(new DefineParticipant().participant(TRADERS));
        for (int i = 0; i < SESSIONS; i++) {
            commands.add(new DefineSession().newSession(FIRST_SESSION + i).participant(TRADERS).window(WINDOW));
        }
        commands.addAll(FlowInstruments.generated());
        return commands;
    }

    /** {@return the operator's encoded logon and definitions, in order} */
    public static List<byte[]> operator() {
        final List<Command<?>> commands = definitions();
        final List<byte[]> encoded = new ArrayList<>(List.of(logon(Genesis.OPERATOR_SESSION)));
        for (int i = 0; i < commands.size(); i++) {
            encoded.add(encode(commands.get(i), Genesis.OPERATOR_SESSION, i + 1));
        }
        return encoded;
    }

    /** {@return the encoded logons of the trading sessions} */
    public static List<byte[]> logons() {
        final List<byte[]> encoded = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            encoded.add(logon(FIRST_SESSION + i));
        }
        return encoded;
    }

    /** {@return the encoded commands of the block, numbered as in its first repetition} */
    public static List<byte[]> block() {
        final List<GeneratedFlow> flows = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            flows.add(flow(i));
        }
        final List<byte[]> encoded = new ArrayList<>();
        for (int i = 0; i < BLOCK; i++) {
            final Command<?> command = i < BLOCK - SESSIONS ? flows.get(i % SESSIONS).next() : new MassCancel();
            encoded.add(encode(command, session(i), number(i)));
        }
        return encoded;
    }

    /**
     * {@return the session that sends a command}
     *
     * @param count the number of earlier commands across all sessions and repetitions.
     */
    public static int session(final long count) {
        return FIRST_SESSION + (int) (count % SESSIONS);
    }

    /**
     * {@return a command's number within its session}
     *
     * @param count the number of earlier commands across all sessions and repetitions.
     */
    public static long number(final long count) {
        return count / SESSIONS + 1;
    }

    /**
     * {@return the endless flow of a session, from whose start the block is taken}
     *
     * @param index the index of the session, from 0.
     */
    public static GeneratedFlow flow(final int index) {
        return new GeneratedFlow(SEED, FIRST_SESSION + index);
    }

    /** Gives an encoded command the number that it has after so many commands of all sessions. */
    static void renumber(final UnsafeBuffer command, final long count) {
        command.putLong(MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.commandNumberEncodingOffset(),
            number(count), ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] encode(final Command<?> command, final int session, final long number) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        return bytes(buffer, command.encode(buffer, 0, PARTITION, session, number, 0));
    }

    private static byte[] logon(final int session) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
        final CommandHeaderEncoder header =
            new LogonEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).header();
        header.session(session).partition(PARTITION);
        return bytes(buffer, MessageHeaderEncoder.ENCODED_LENGTH + LogonEncoder.BLOCK_LENGTH);
    }

    private static byte[] bytes(final UnsafeBuffer buffer, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return bytes;
    }
}
