package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Restores the engine when an exchange is opened. It uses the newest snapshot that is intact, is not ahead of the
 * journal, and matches the journal's checksum at its sequence; without one it starts from genesis. Each skipped
 * snapshot is reported. The later records are then replayed from the journal.
 *
 * @hidden
 */
@Internal
public final class Recovery {
    private final EmbeddedConfig config;
    private final JournalWriter journal;
    private MatchingEngine engine;
    private long chain;

    Recovery(final EmbeddedConfig config, final JournalWriter journal) {
        this.config = config;
        this.journal = journal;
    }

    /**
     * Recovers a closed exchange for a site that will continue it, and writes the snapshot from which the site starts.
     * A site expects its newest snapshot to belong to its journal, which an embedded exchange does not.
     *
     * @param config the exchange's directory, with the settings and policies of the site.
     * @param journal the exchange's journal.
     * @param snapshots the site's snapshot directory.
     * @throws EverbookException if the configuration does not reproduce the records.
     */
    public static void handOver(final EmbeddedConfig config, final JournalWriter journal, final Path snapshots) {
        final Recovery recovery = new Recovery(config, journal);
        try (CommandPipeline pipeline = recovery.recover()) {
            pipeline.replay();
        }
        journal.force();
        if (!PolicyMemory.isLost(recovery.engine.riskPolicy())) {
            SnapshotFile.write(recovery.engine, journal.chain(), snapshots, StopPoints.NONE);
        }
    }

    CommandPipeline recover() {
        deleteUnfinished();
        for (final Path file : SnapshotFile.list(config.snapshots())) {
            if (engine == null) {
                tryRestore(file);
            }
        }
        if (engine == null || isForgotten()) {
            engine = MatchingEngine.forLog(config.engine());
            chain = 0;
        }
        return new CommandPipeline(engine, chain, journal, config.stopPoints());
    }

    MatchingEngine engine() {
        return engine;
    }

    private void tryRestore(final Path file) {
        try {
            final SnapshotFile snapshot = SnapshotFile.load(file);
            SnapshotCheck.requireOfJournal(snapshot, journal.directory());
            engine = snapshot.restore(config.engine());
            chain = snapshot.chain();
        } catch (final EverbookException e) {
            config.messages().accept("snapshot skipped; recovery uses an older snapshot or the journal alone: "
                + e.getMessage());
        }
    }

    /** If the journal starts at the first record, a replay rebuilds any state that a policy does not save. */
    private boolean isForgotten() {
        if (!PolicyMemory.isLost(engine.riskPolicy())) {
            return false;
        }
        final boolean isWhole = journal.lastSequence() > 0 && firstSequence() <= 1;
        config.messages().accept("the risk policy " + engine.riskPolicy().getClass().getName() + " has mutable fields"
            + " and does not override write: snapshots cannot hold its state, so " + (isWhole ? "the whole journal is"
            + " replayed instead" : "it starts without its earlier state, because the start of the journal was"
            + " deleted"));
        return isWhole;
    }

    private long firstSequence() {
        try (JournalReader reader = JournalReader.open(journal.directory())) {
            return reader.firstSequence();
        }
    }

    private void deleteUnfinished() {
        final Path directory = config.snapshots();
        if (Files.isDirectory(directory)) {
            try (var stream = Files.newDirectoryStream(directory, "*" + SnapshotFile.UNFINISHED)) {
                for (final Path file : stream) {
                    Files.delete(file);
                }
            } catch (final IOException e) {
                throw new EverbookException("cannot clear unfinished snapshots from " + directory + ": " + e, e);
            }
        }
    }
}
