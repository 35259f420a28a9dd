package io.everbook.site.journal;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Looks up the checksums of a journal's records, and remembers the last few. Not thread safe. */
final class Checksums implements AutoCloseable {
    private static final int REMEMBERED = 64;
    /** An open reader would keep a deleted file on the disk. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    private final long[] sequences = new long[REMEMBERED];
    private final long[] checksums = new long[REMEMBERED];
    private final Path journal;
    private JournalReader reader;
    private long usedNs;

    Checksums(final Path journal) {
        this.journal = journal;
    }

    /** Returns 0 for a record that is deleted or damaged. Whoever needs the record itself reports the damage. */
    long of(final long sequence) {
        final int slot = (int) (sequence % REMEMBERED);
        if (sequences[slot] != sequence) {
            sequences[slot] = sequence;
            checksums[slot] = read(sequence);
        }
        return checksums[slot];
    }

    void closeIfIdle(final long nowNs) {
        if (reader != null && nowNs - usedNs > IDLE_NS) {
            close();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(reader);
        reader = null;
    }

    private long read(final long sequence) {
        usedNs = System.nanoTime();
        try {
            reader = reader == null ? JournalReader.open(journal) : reader;
            reader.seek(sequence + 1);
            return reader.chain();
        } catch (final EverbookException unreadable) {
            close();
            return 0;
        }
    }
}
