package io.everbook.engine.reference;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VersionedEngine;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An engine with a small budget, so that nearly all work spans several records, beside a twin that is often restored
 * from its snapshot in the middle of that work. Both must write the same bytes.
 */
final class SlicedEngine {
    private static final int MAX_RECORDS = 100_000;
    private static final int RESTORE_EVERY = 7;

    private final EngineConfig config;
    private final int budget;
    private final Tally tally;
    private final EventBuffer events = new EventBuffer();
    private final FreezeCheck freezes = new FreezeCheck();
    private MatchingEngine engine;
    private MatchingEngine twin;
    private long interrupted;

    SlicedEngine(final EngineConfig config, final int budget, final Tally tally) {
        this.config = config;
        this.budget = budget;
        this.tally = tally;
        engine = VersionedEngine.withBudget(config, budget, null);
        twin = VersionedEngine.withBudget(config, budget, null);
    }

    MatchingEngine engine() {
        return engine;
    }

    void copy(final SlicedEngine other) {
        final Snapshot snapshot = Snapshot.of(other.engine);
        engine = VersionedEngine.withBudget(config, budget, snapshot.source());
        twin = VersionedEngine.withBudget(config, budget, snapshot.source());
    }

    List<Event> apply(final Step step, final byte[] command) {
        return apply(step.timeNs, step.connection, command, step.quarantined);
    }

    List<Event> advance(final long timeNs) {
        final CommandBytes command = CommandBytes.of(CommandBytes.TIME_ADVANCED, 0, 0, 0);
        return apply(timeNs, 0, command.putU16(CommandBytes.PARTITION_AT, config.partition()).array(), false);
    }

    boolean isDue(final long timeNs) {
        return engine.nextDueNs() <= Math.max(timeNs, engine.timeNs());
    }

    /** Finishes all work that is due at a time. */
    List<Event> drain(final long timeNs) {
        final List<Event> all = new ArrayList<>();
        for (int records = 0; isDue(timeNs); records++) {
            tally.require("WRK-1 work ends", records < MAX_RECORDS, () -> "the next record has " + advance(timeNs));
            all.addAll(advance(timeNs));
        }
        return all;
    }

    private List<Event> apply(final long timeNs, final long connection, final byte[] command, final boolean skipped) {
        final byte[] ofTwin = apply(twin, timeNs, connection, command, skipped);
        final byte[] bytes = apply(engine, timeNs, connection, command, skipped);
        final List<Event> read =
            EventReader.readAll(events.buffer(), events.eventsOffset(), events.eventsLength(), events.count());
        tally.require("WRK-1 restored events", Arrays.equals(bytes, ofTwin), read::toString);
        freezes.check(engine);
        if (isDue(timeNs) && ++interrupted % RESTORE_EVERY == 0) {
            tally.require("WRK-1 restored state", engine.fullHash() == twin.fullHash(), read::toString);
            twin = VersionedEngine.withBudget(config, budget, Snapshot.of(twin).source());
        }
        return read;
    }

    private byte[] apply(
        final MatchingEngine to, final long timeNs, final long connection, final byte[] bytes, final boolean skipped) {
        if (skipped) {
            to.quarantine(to.sequence() + 1, timeNs, connection, new UnsafeBuffer(bytes), 0, bytes.length, events);
        } else {
            to.apply(to.sequence() + 1, timeNs, connection, new UnsafeBuffer(bytes), 0, bytes.length, events);
        }
        final byte[] written = new byte[events.eventsLength()];
        events.buffer().getBytes(events.eventsOffset(), written);
        return written;
    }
}
