package io.everbook.testkit;

import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.Xxh64;
import io.everbook.embedded.LogCommands;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import org.agrona.LangUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
    private final Subject subject;
    private long timeNs = STEP_NS;
    private Reason rejection;
    private long executions;

    private record Step(String name, long timeNs, long connection, byte[] command, long eventsHash, long stateHash) {
        String text() {
            if (!ExtensionCommand.class.getSimpleName().equals(name)) {
                return name;
            }
            return name + " of type " + new ExtensionCommandDecoder().wrap(new UnsafeBuffer(command),
                MessageHeaderDecoder.ENCODED_LENGTH, ExtensionCommandDecoder.BLOCK_LENGTH,
                ExtensionCommandDecoder.SCHEMA_VERSION).commandType();
        }
    }

    RecordedRun(final EngineConfig config, final long seed, final Subject subject) {
        this.subject = subject;
        this.config = config;
        this.seed = seed;
        original = MatchingEngine.create(config);
        logCommands = new LogCommands(buffer, config.partition());
    }

    /** A session's connection has the session's id. */
    void logon(final int session, final int participant) {
        record("ConnectionOpened", 0, logCommands.opened(session, participant));
        record("Logon", session, logCommands.logon(session));
    }

    /** Returns NONE if the command is accepted. */
    Reason submit(final int session, final Command<?> command) {
        rejection = Reason.NONE;
        final long number = commandNumbers.merge(session, 1L, Long::sum);
        record(command.getClass().getSimpleName(), session,
            command.encode(buffer, 0, config.partition(), session, number, original.timeNs()));
        return rejection;
    }

    /** Returns the time of the next record. */
    long timeNs() {
        return timeNs;
    }

    long nextSequence() {
        return original.sequence() + 1;
    }

    void advanceTime(final long stepNs) {
        timeNs += stepNs;
        record("TimeAdvanced", 0, logCommands.timeAdvanced());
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
            throw failure("nothing traded, so the check is incomplete; rejections: " + rejections
                + ". Set a market or add commands under which orders are accepted");
        }
    }

    void repeatOnAnotherThread() {
        final String fault = subject.notDeterministic + ": a second engine differs from the first."
            + " Look for a clock, a random source, identity hash codes, or state that engines share";
        try {
            CompletableFuture.runAsync(() -> compare(MatchingEngine.create(config), steps.size(), fault),
                work -> new Thread(work, "determinism-check").start()).join();
        } catch (final CompletionException ex) {
            LangUtil.rethrowUnchecked(ex.getCause());
        }
    }

    /** Repeats the run with an engine that is often replaced by its own snapshot, to find short-lived state. */
    void repeatWithRestarts(final int restarts) {
        MatchingEngine engine = MatchingEngine.create(config);
        while (engine.sequence() < steps.size()) {
            engine = continueFrom(engine.sequence(), new MemorySnapshot(engine), 1 + steps.size() / restarts);
        }
    }

    void continueFromSnapshots() {
        snapshots.forEach((sequence, snapshot) -> continueFrom(sequence, snapshot, steps.size()));
    }

    AssertionError failure(final String fault) {
        return failure(original.sequence(), fault, null);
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

    private void record(final String name, final long connection, final int length) {
        final byte[] command = Arrays.copyOf(buffer.byteArray(), length);
        final long eventsHash = apply(original, timeNs, connection, command);
        steps.add(new Step(name, timeNs, connection, command, eventsHash, stateHash(original)));
        timeNs += STEP_NS;
        final Exception thrown = original.policyFailure();
        if (thrown != null) {
            throw failure(original.sequence(),
                subject.culprit + " threw or returned an invalid result: " + thrown, thrown);
        }
        dispatcher.dispatchAll(events.buffer(), events.eventsOffset(), events.eventsLength(), this);
    }

    private MatchingEngine continueFrom(final long sequence, final MemorySnapshot snapshot, final int records) {
        final String fault = subject.lostState.formatted(sequence);
        try {
            final MatchingEngine engine = MatchingEngine.restore(config, snapshot);
            compare(engine, records, fault);
            return engine;
        } catch (final RuntimeException ex) {
            throw failure(sequence, fault, ex);
        }
    }

    private void compare(final MatchingEngine engine, final int records, final String fault) {
        final int first = (int) engine.sequence();
        for (final Step step : steps.subList(first, Math.min(steps.size(), first + records))) {
            final long eventsHash = apply(engine, step.timeNs(), step.connection(), step.command());
            final MemorySnapshot snapshot = snapshots.get(engine.sequence());
            if (eventsHash != step.eventsHash() || stateHash(engine) != step.stateHash()
                || snapshot != null && snapshot.stateHash() != engine.fullHash()) {
                final String difference = eventsHash == step.eventsHash() ? "state differs after" : "events differ in";
                throw failure(engine.sequence(), fault + ". The " + difference + " this record: " + step.text(),
                    engine.policyFailure());
            }
        }
    }

    private long stateHash(final MatchingEngine engine) {
        return subject == Subject.EXTENSION ? engine.fullHash() : 0;
    }

    /** Returns the hash of the events. */
    private long apply(final MatchingEngine engine, final long atNs, final long connection, final byte[] command) {
        engine.apply(engine.sequence() + 1, atNs, connection, new UnsafeBuffer(command), 0, command.length, events);
        return Xxh64.hash(events.buffer(), events.eventsOffset(), events.eventsLength(), 0);
    }

    private AssertionError failure(final long sequence, final String fault, final Throwable cause) {
        return new AssertionError("seed " + seed + ", sequence " + sequence + ": " + fault, cause);
    }
}
