package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.CloseHelper;

import java.nio.file.Path;

/**
 * The second engine of the snapshot thread. It starts from the newest valid snapshot of the journal, or from genesis,
 * then replays each record and compares the events.
 */
final class FollowedEngine implements AutoCloseable {
    private final RecordView record = new RecordView();
    private final FollowerSettings settings;
    private final JournalReader reader;
    private final ReadAhead records;
    private MatchingEngine engine;
    private CheckedEngine checked;
    private long knownEnd;

    FollowedEngine(final FollowerSettings settings) {
        this.settings = settings;
        reader = JournalReader.open(settings.journal());
        try {
            engine = start();
            checked = new CheckedEngine(engine);
            records = new ReadAhead(reader);
        } catch (final Throwable t) {
            CloseHelper.quietClose(reader);
            throw t;
        }
    }

    /**
     * Returns a sequence that the journal has reached. Finding its end costs as much as replaying hundreds of records,
     * so it is looked up again only when the engine has caught up with it.
     */
    long knownEnd() {
        if (engine.sequence() >= knownEnd) {
            knownEnd = reader.lastSequence();
        }
        return knownEnd;
    }

    long sequence() {
        return engine.sequence();
    }

    /** The checksum of the record at the engine's sequence. */
    long chain() {
        return records.chain();
    }

    MatchingEngine engine() {
        return engine;
    }

    /** Continues with an engine restored from the new snapshot, if that tests a custom policy. */
    boolean tryPolicy(final Path file) {
        if (engine.riskPolicy() == null || PolicyMemory.isLost(engine.riskPolicy())) {
            return false;
        }
        engine = SnapshotFile.load(file).restore(settings.engines()::restore);
        checked = new CheckedEngine(engine);
        return true;
    }

    /**
     * Decides the next command.
     *
     * @return false if there is none yet.
     * @throws DivergenceException if something else was recorded.
     */
    boolean next() {
        if (!records.next(record, engine.lookahead())) {
            return false;
        }
        final long sequence = record.sequence();
        final String difference = checked.replay(record, settings.skipped().test(sequence));
        if (difference != null) {
            throw new DivergenceException(records.place(), sequence, difference);
        }
        return true;
    }

    @Override
    public void close() {
        records.close();
    }

    private MatchingEngine start() {
        final long last = reader.lastSequence();
        for (final Path file : SnapshotFile.list(settings.snapshots())) {
            final MatchingEngine restored = SnapshotFile.sequenceOf(file) > last ? null : restore(file);
            if (restored != null && (reader.firstSequence() > 1 || !PolicyMemory.isLost(restored.riskPolicy()))) {
                return restored;
            }
        }
        if (last > 0) {
            reader.seek(1);
        }
        return settings.engines().genesis();
    }

    private MatchingEngine restore(final Path file) {
        try {
            final SnapshotFile snapshot = SnapshotFile.load(file);
            reader.seek(snapshot.sequence() + 1);
            if (reader.chain() != snapshot.chain()) {
                throw new EverbookException("the snapshot " + file + " belongs to another journal");
            }
            return snapshot.restore(settings.engines()::restore);
        } catch (final EverbookException ex) {
            settings.messages().accept("snapshot skipped: " + ex.getMessage());
            return null;
        }
    }
}
