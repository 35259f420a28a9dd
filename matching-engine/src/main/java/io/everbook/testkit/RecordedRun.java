package io.everbook.testkit;

import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.Xxh64;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Records one engine's commands, events and snapshots, and compares other engines with it. One thread at a time. */
final class RecordedRun implements EventListener {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final List<Step> steps = new ArrayList<>();
    private final Map<Long, MemorySnapshot> snapshots = new TreeMap<>();
    private final Map<Integer, Long> commandNumbers = new HashMap<>();
    private final Map<Reason, Integer> rejections = new TreeMap<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final EventBuffer events = new EventBuffer();
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EngineConfig config;
    private final MatchingEngine original;
    private final LogCommands logCommands;
    private final long seed;
    private Reason rejection;
    private long executions;

    private record Step(long connection, byte[] command, long eventsHash) {
    }

    RecordedRun(final EngineConfig config, final long seed) {
        this.config = config;
        this.seed = seed;
        original = new MatchingEngine(config);
        logCommands = new LogCommands(buffer, config.partition());
    }

    /** A session's connection has the session's id. */
    void logon(final int session, final int participant) {
        record(0, logCommands.opened(session, participant));
        record(session, logCommands.logon(session));
    }

    void submit(final int session, final Command<?> command) {
        rejection = Reason.NONE;
        final long number = commandNumbers.merge(session, 1L, Long::sum);
        record(session, command.encode(buffer, 0, config.partition(), session, number, original.timeNs()));
    }

    void administer(final Command<?> command) {
        submit(Genesis.OPERATOR_SESSION, command);
        if (rejection != Reason.NONE) {
            throw failure(original.sequence(),
                "the operator's " + command.getClass().getSimpleName() + " was rejected: " + rejection, null);
        }
    }

    void snapshot() {
        snapshots.put(original.sequence(), new MemorySnapshot(original));
    }

    long executions() {
        return executions;
    }

    void requireTrades() {
        if (executions == 0) {
            throw failure(original.sequence(), "nothing traded, so the policies were not exercised; rejections: "
                + rejections + ". Set a market or setup commands that the policies accept", null);
        }
    }

    void repeat() {
        compare(new MatchingEngine(config), "the policies are not deterministic: a second engine differs from the"
            + " first. Look for a clock, a random source, identity hash codes, or state that engines share");
    }

    void continueFromSnapshots() {
        snapshots.forEach((sequence, snapshot) -> {
            final String fault = "the risk policy does not survive the snapshot at sequence " + sequence
                + ". Its write() must write all of its state, and read() must restore the same words in order";
            try {
                compare(MatchingEngine.restore(config, snapshot), fault);
            } catch (final RuntimeException ex) {
                throw failure(sequence, fault, ex);
            }
        });
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        executions++;
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        rejection = event.reason();
        rejections.merge(rejection, 1, Integer::sum);
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        rejection = event.reason();
    }

    private void record(final long connection, final int length) {
        final byte[] command = Arrays.copyOf(buffer.byteArray(), length);
        steps.add(new Step(connection, command, apply(original, connection, command)));
        final Exception thrown = original.policyFailure();
        if (thrown != null) {
            throw failure(original.sequence(), "a policy threw or returned an invalid result: " + thrown, thrown);
        }
        dispatcher.dispatchAll(events.buffer(), events.eventsOffset(), events.eventsLength(), this);
    }

    private void compare(final MatchingEngine engine, final String fault) {
        for (final Step step : steps.subList((int) engine.sequence(), steps.size())) {
            final long eventsHash = apply(engine, step.connection(), step.command());
            final MemorySnapshot snapshot = snapshots.get(engine.sequence());
            if (eventsHash != step.eventsHash() || snapshot != null && snapshot.stateHash() != engine.fullHash()) {
                throw failure(engine.sequence(), fault, engine.policyFailure());
            }
        }
    }

    /** Returns the hash of the events. */
    private long apply(final MatchingEngine engine, final long connection, final byte[] command) {
        final long sequence = engine.sequence() + 1;
        engine.apply(sequence, sequence * STEP_NS, connection, new UnsafeBuffer(command), 0, command.length, events);
        return Xxh64.hash(events.buffer(), events.eventsOffset(), events.eventsLength(), 0);
    }

    private AssertionError failure(final long sequence, final String fault, final Throwable cause) {
        return new AssertionError("seed " + seed + ", sequence " + sequence + ": " + fault, cause);
    }
}
