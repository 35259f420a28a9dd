package io.everbook.outcome;

import io.everbook.api.JournalRecord;
import io.everbook.api.RegisteredReader;
import io.everbook.journal.RegisteredReaders;

import java.nio.file.Path;

/**
 * Tails the journal on the store's thread through a registered reader, so that retention keeps unapplied records. The
 * registered position follows the store's position and keeps the last applied record, by which the store recognises its
 * journal. If the two cannot be reconciled, the store is rebuilt.
 */
final class JournalTail implements AutoCloseable {
    private final RegisteredReader reader;

    private JournalTail(final RegisteredReader reader) {
        this.reader = reader;
    }

    static JournalTail open(final Path directory, final String name) {
        return new JournalTail(RegisteredReaders.openKeeping(directory, name));
    }

    /** The first sequence that the journal holds, or will hold. */
    long firstSequence() {
        return Math.max(1, reader.firstSequence());
    }

    long lastSequence() {
        return reader.lastSequence();
    }

    /**
     * Positions the reader after a record.
     *
     * @param chain the record's checksum.
     * @return false if the journal does not hold that record.
     */
    boolean seekBehind(final long sequence, final long chain) {
        if (sequence == 0) {
            return firstSequence() == 1 && seek(1);
        }
        if (sequence < firstSequence() || sequence > lastSequence() || !seek(sequence)) {
            return false;
        }
        final JournalRecord record = reader.next();
        return record != null && record.checksum() == chain;
    }

    private boolean seek(final long sequence) {
        reader.seek(sequence);
        return true;
    }

    /** Positions the reader at the first record, and protects all records from retention. */
    void seekFirst() {
        reader.seek(firstSequence());
        reader.commit();
    }

    /** The next record; null if there is none yet. */
    JournalRecord next() {
        return reader.next();
    }

    /** Releases the records before the last one returned for retention. */
    void commit() {
        reader.commit(0);
    }

    /** Releases the records before the given one for retention, without moving the reader. */
    void keepFrom(final long sequence) {
        final long next = reader.nextSequence();
        reader.seek(sequence);
        reader.next();
        reader.commit(0);
        reader.seek(next);
    }

    @Override
    public void close() {
        reader.close();
    }
}
