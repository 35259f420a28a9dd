package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.JournalWriter;
import io.everbook.journal.RegisteredReaders;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Deletes the journal files and snapshots that a {@link Retention} rule no longer requires. Verifying snapshots and
 * deleting files is slow, so it runs outside the matching thread. Calls from different threads are serialised.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link EmbeddedConfig.Builder#retention} instead.
 *
 * @hidden
 */
public final class Retainer {
    private final Retention rule;
    private final JournalWriter journal;
    private final Path snapshots;
    private final Consumer<String> messages;
    private final boolean isNeeded;
    private final Map<String, Long> positions = new HashMap<>();
    private final Map<String, Long> reported = new HashMap<>();

    /**
     * Creates a retainer.
     *
     * @param rule the retention rule, or null to delete nothing.
     * @param journal the journal to delete from.
     * @param snapshots the snapshot directory.
     * @param engine the engine; if snapshots do not hold its risk policy's state, nothing is deleted.
     * @param messages receives warnings about anything that prevents deletion.
     */
    public Retainer(
        final Retention rule,
        final JournalWriter journal,
        final Path snapshots,
        final MatchingEngine engine,
        final Consumer<String> messages) {
        this.rule = rule;
        this.journal = journal;
        this.snapshots = snapshots;
        this.messages = messages;
        isNeeded = PolicyMemory.isLost(engine.riskPolicy());
    }

    /**
     * Deletes journal files and then snapshots, as far as the rule allows. Failures are reported as warnings.
     *
     * @param nowNs the engine time in nanoseconds since the epoch.
     */
    public synchronized void apply(final long nowNs) {
        try {
            if (rule != null && isNeeded) {
                messages.accept("nothing is deleted, because snapshots do not hold the risk policy's state: override"
                    + " write and read in the policy");
            } else if (rule != null) {
                delete(nowNs);
            }
        } catch (final EverbookException e) {
            messages.accept("retention could not delete the files that snapshots cover: " + e.getMessage());
        }
    }

    private void delete(final long nowNs) {
        final List<Path> files = SnapshotFile.list(snapshots);
        final List<Path> kept = files.stream().filter(this::covers).limit(rule.snapshots()).toList();
        if (kept.size() == rule.snapshots()) {
            deleteBelow(kept.get(kept.size() - 1), nowNs, files);
        }
    }

    private boolean covers(final Path file) {
        try {
            SnapshotCheck.requireOfJournal(SnapshotFile.load(file), journal.directory());
            return true;
        } catch (final EverbookException e) {
            return false;
        }
    }

    private void deleteBelow(final Path oldestKept, final long nowNs, final List<Path> files) {
        final long covered = SnapshotFile.sequenceOf(oldestKept);
        final long below = Math.min(covered + 1, firstYoung(nowNs));
        journal.deleteBelow(below);
        warnOfStalledReaders(below);
        for (final Path file : files.subList(files.indexOf(oldestKept) + 1, files.size())) {
            delete(file);
        }
    }

    /** Warns about stalled readers, because an abandoned reader prevents deletion until the disk is full. */
    private void warnOfStalledReaders(final long below) {
        for (final RegisteredReaders.Position reader : RegisteredReaders.positions(journal.directory())) {
            final Long position = reader.sequence();
            final boolean still = position.equals(positions.put(reader.name(), position));
            if (still && position < below && !position.equals(reported.put(reader.name(), position))) {
                messages.accept("records from sequence " + position + " on are kept for the reader \"" + reader.name()
                    + "\", which has read nothing since the last snapshot: if it is no longer used, delete its file in "
                    + journal.directory().resolve(RegisteredReaders.DIRECTORY));
            }
        }
    }

    private long firstYoung(final long nowNs) {
        final boolean isByEngineTime = rule.simulatedTime() || rule.keepNs() == 0;
        final long fromNs = isByEngineTime ? nowNs : Math.min(nowNs, SystemEpochNanoClock.INSTANCE.nanoTime());
        try (JournalReader reader = JournalReader.open(journal.directory())) {
            return reader.seekTime(fromNs - rule.keepNs());
        }
    }

    private static void delete(final Path file) {
        try {
            Files.delete(file);
        } catch (final IOException e) {
            throw new EverbookException("cannot delete the snapshot " + file + ": " + e, e);
        }
    }
}
