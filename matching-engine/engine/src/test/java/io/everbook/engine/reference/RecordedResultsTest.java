package io.everbook.engine.reference;

import io.everbook.api.Xxh64;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VersionedEngine;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sites of different builds must agree on what the reference engine does not model: the hashes, and what work costs,
 * which decides where a record ends (WRK-1). This test compares a digest of these and of all events with a recording.
 *
 * <p>A change to the engine that alters a digest needs a new logic version. After a change to the generators, record
 * the digests again with an unchanged engine.
 */
@Tag(Suite.MEDIUM)
class RecordedResultsTest {
    private static final int COMMANDS = 4_000;
    private static final int BUDGET = 2;
    private static final int RESTORE_EVERY = 397;
    private static final int MAX_RECORDS = 100 * COMMANDS;

    private final EventBuffer events = new EventBuffer();
    private EngineConfig config;
    private MatchingEngine engine;
    private long digest;

    @ParameterizedTest
    @CsvFileSource(resources = "/recorded-results.csv")
    void shouldDecideAsRecorded(final int logicVersion, final long seed, final long expected) {
        final Limits limits = CommandGenerator.limitsOf(seed);
        final ReferenceEngine reference = new ReferenceEngine(limits);
        reference.state.newestVersion = logicVersion;
        final Player player = new Player(reference.state);
        final CommandGenerator generator = new CommandGenerator(seed, reference, player);
        final byte[] tick = CommandBytes.of(CommandBytes.TIME_ADVANCED, 0, 0, 0)
            .putU16(CommandBytes.PARTITION_AT, limits.partition()).array();
        config = FastEngine.configOf(limits);
        engine = VersionedEngine.withBudget(config, BUDGET, null);

        for (int sequence = 1; sequence <= COMMANDS; sequence++) {
            final Step step = generator.next();
            final byte[] command = player.resolve(step);
            player.played(step, reference.apply(sequence, step.timeNs, step.connection, command));
            while (engine.nextDueNs() <= Math.max(step.timeNs, engine.timeNs()) && engine.sequence() < MAX_RECORDS) {
                apply(step.timeNs, 0, tick);
            }
            apply(step.timeNs, step.connection, command);
        }

        assertThat(reference.state.logicVersion).isLessThanOrEqualTo(logicVersion);
        assertThat(digest).as("the digest of seed %d", seed).isEqualTo(expected);
    }

    private void apply(final long timeNs, final long connection, final byte[] command) {
        engine.apply(engine.sequence() + 1, timeNs, connection, new UnsafeBuffer(command), 0, command.length, events);
        digest = Xxh64.hash(events.buffer(), events.eventsOffset(), events.eventsLength(), digest)
            + VersionedEngine.budgetLeft(engine);
        if (engine.sequence() % RESTORE_EVERY == 0) {
            digest += engine.fullHash();
            engine = VersionedEngine.withBudget(config, BUDGET, Snapshot.of(engine).source());
        }
    }
}
