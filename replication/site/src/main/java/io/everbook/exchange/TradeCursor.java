package io.everbook.exchange;

import io.everbook.api.Epoch;
import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.api.TradeStore;
import io.everbook.embedded.SnapshotFile;
import io.everbook.feed.TradeReader;
import io.everbook.files.AtomicFiles;
import io.everbook.files.SnapshotInput;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RegisteredReaders;
import io.everbook.logging.Log;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads the trades that a store has not received yet, and keeps them until it has.
 *
 * <p>A fill names no account, so reading starts at a snapshot that is not after the store's position. The cursor holds
 * back retention at that snapshot, and keeps a hard link to it, so a store can be down for any length of time. Used by
 * one thread.
 */
final class TradeCursor implements AutoCloseable {
    private static final int MAX_TRADES = 1_000;
    private static final int MAX_RECORDS = 100_000;

    private final List<StorePosition.Mark> starts = new ArrayList<>();
    private final RegisteredReader registration;
    private final JournalReader journal;
    private final Path snapshots;
    private final Path kept;
    private TradeReader reader;
    /** The reader has the trades after this sequence. */
    private long covered;
    private long keptSequence;
    private int generation;
    private long checksum;

    TradeCursor(final Path directory, final String name) {
        final Path files = directory.resolve("journal");
        snapshots = directory.resolve("snapshots");
        kept = files.resolve(RegisteredReaders.DIRECTORY).resolve(name + ".snapshot");
        journal = JournalReader.open(files);
        try {
            registration = RegisteredReaders.openKeeping(files, name);
        } catch (final RuntimeException ex) {
            journal.close();
            throw ex;
        }
    }

    /** Compares the journal with a store's position, as {@link StorePosition#lastKeptIn} does. */
    long lastKept(final StorePosition stored) {
        final long next = journal.nextSequence();
        final long lastKept = stored.lastKeptIn(journal);
        journal.seek(next);
        return lastKept;
    }

    /** Drops the trades up to a sequence. Only a move backwards has to start again from a snapshot. */
    void continueAfter(final long sequence, final boolean isNewStore) {
        if (reader == null || sequence < covered) {
            begin(sequence, isNewStore);
        }
        reader.trades().removeIf(trade -> trade.sequence() <= sequence);
        reader.corrections().removeIf(correction -> correction.sequence() <= sequence);
        starts.removeIf(start -> start.sequence() <= sequence);
        covered = sequence;
    }

    private void begin(final long sequence, final boolean isNewStore) {
        reader = null;
        starts.clear();
        generation = -1;
        // A new store begins at the oldest snapshot if the first records are gone.
        final boolean takesAny = isNewStore && journal.firstSequence() > 1;
        final Comparator<Path> oldestFirst = Comparator.comparingLong(TradeCursor::sequenceOf);
        for (final Path file : Stream.concat(SnapshotFile.list(snapshots).stream(), Stream.of(kept))
            .filter(file -> sequenceOf(file) > 0 && (takesAny || sequenceOf(file) <= sequence))
            .sorted(takesAny ? oldestFirst : oldestFirst.reversed()).toList()) {
            final TradeReader candidate = new TradeReader();
            if (candidate.beginAt(file, journal)) {
                journal.seek(sequenceOf(file) + 1);
                reader = candidate;
                break;
            }
        }
        if (reader == null) {
            journal.seek(1);
            reader = new TradeReader();
        } else if (takesAny) {
            Log.of(Exchange.class).warn("the store \"" + registration.name() + "\" is new, and receives no trade before"
                + " sequence " + journal.nextSequence() + ", because retention has deleted the first records");
        }
    }

    /** Returns 0 for a file that is missing or damaged. */
    private static long sequenceOf(final Path snapshot) {
        return SnapshotInput.peekSequence(snapshot, Long.MAX_VALUE);
    }

    /** Reads until a batch is full or the journal ends, and returns the number of records read. */
    int read() {
        int count = 0;
        for (JournalRecord record; count < MAX_RECORDS && reader.trades().size() < MAX_TRADES
            && (record = journal.next()) != null; count++) {
            if (record.sequence() <= covered) {
                reader.skip(record);
            } else {
                if (generation != Epoch.generation(record.epoch())) {
                    generation = Epoch.generation(record.epoch());
                    starts.add(StorePosition.Mark.of(record));
                }
                checksum = record.checksum();
                reader.read(record);
            }
        }
        return count;
    }

    /** Whether it has read a record that the store has not received. */
    boolean isAhead() {
        return generation >= 0 && journal.nextSequence() - 1 > covered;
    }

    /** Whether those records have a trade or a correction, or start a generation. */
    boolean hasNews(final StorePosition stored) {
        return !reader.trades().isEmpty() || !reader.corrections().isEmpty() || covered < stored.last().sequence()
            || generation != stored.last().generation();
    }

    TradeStore.Batch batch(final String from, final StorePosition stored) {
        final StorePosition to =
            stored.after(covered, starts, new StorePosition.Mark(generation, journal.nextSequence() - 1, checksum));
        final long last = stored.last().sequence();
        return new TradeStore.Batch(from, to.text(), covered, last > covered ? last : 0, List.copyOf(reader.trades()),
            List.copyOf(reader.corrections()));
    }

    /** Lets retention delete the records up to the newest snapshot that the store has passed. */
    void release() throws IOException {
        final Path newest = SnapshotFile.newest(snapshots, covered);
        if (newest != null && SnapshotFile.sequenceOf(newest) > Math.max(keptSequence, sequenceOf(kept))) {
            keptSequence = SnapshotFile.sequenceOf(newest);
            final Path draft = kept.resolveSibling(kept.getFileName() + ".new");
            Files.deleteIfExists(draft);
            try {
                Files.createLink(draft, newest);
            } catch (final UnsupportedOperationException | FileSystemException noHardLinks) {
                Files.copy(newest, draft);
            }
            SnapshotInput.verify(draft);
            AtomicFiles.commit(draft, kept);
            registration.seek(keptSequence + 1);
            registration.commit();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(registration, journal);
    }
}
