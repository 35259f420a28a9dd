package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The status that a writer leaves for its successor: whether it closed the journal, its boot id, and how far it had
 * synced. Recovery uses it to distinguish an end torn by a power loss, which is repaired, from damage, which is an
 * error.
 */
final class WriterRun implements AutoCloseable {
    static final String FILE_NAME = "writer.boot";
    static final String FORCED = "forced.position";
    static final String SYNCED = "synced.position";

    private final Path directory;
    private final Path file;
    private final long bootId;
    private final PositionFile forced;
    private final PositionFile synced;
    private boolean closed;

    private WriterRun(final JournalConfig config) {
        directory = config.directory();
        file = directory.resolve(FILE_NAME);
        bootId = config.bootId();
        forced = PositionFile.open(directory.resolve(FORCED));
        synced = PositionFile.open(directory.resolve(SYNCED));
        if (!isEnded()) {
            forced.takeOver();
        }
    }

    /** To be called by whoever holds the {@link JournalLock} only. */
    static WriterRun open(final JournalConfig config) {
        return new WriterRun(config);
    }

    /**
     * Whether the machine may have stopped under the last writer, with whatever it had not synced. Without a boot id, a
     * crash of the process looks the same.
     */
    boolean lostPower() {
        try {
            return Files.exists(file) && (bootId == 0 || !Files.readString(file).equals(Long.toHexString(bootId)));
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
    }

    /** Stops a writer that has lost its lock, before it overwrites the records of the next one. */
    void requireOnlyWriter() {
        if (forced.isTakenOver()) {
            throw new EverbookException(Category.FATAL, "a second writer has opened the journal, so this writer has"
                + " lost its lock: do not delete lock files, and use a file system that supports locks");
        }
    }

    /** Whether the last writer closed the journal, with everything synced. */
    boolean isEnded() {
        return !Files.exists(file);
    }

    /**
     * The newest sequence that is known to have been synced.
     *
     * @return 0 if none is.
     */
    long forcedSequence() {
        return forced.isPresent() ? forced.sequence() : 0;
    }

    /** The newest sequence up to which no power cut can have torn anything. */
    long syncedSequence() {
        return Math.max(forcedSequence(), synced.isPresent() ? synced.sequence() : 0);
    }

    /**
     * Ensures that what was synced is there.
     *
     * @param readable the last sequence that can be read.
     */
    void requireForced(final long readable) {
        if (readable < forcedSequence()) {
            throw new EverbookException(Category.FATAL,
                "the journal in " + directory + " can be read to sequence " + readable + ", but was synced to disk up"
                + " to sequence " + forcedSequence() + ": the disk lost synced data, or was damaged later. Nothing was"
                + " changed: keep the directory as evidence; start from a copy that verifies, or rebuild the journal"
                + " from a peer");
        }
    }

    void begin() {
        try {
            if (!Files.exists(file) || lostPower()) {
                Files.writeString(file, Long.toHexString(bootId), StandardCharsets.US_ASCII);
                FileSyncer.forcePath(file);
                FileSyncer.forcePath(directory);
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot write " + file + ": " + e, e);
        }
    }

    /** Any thread. */
    synchronized void forced(final long sequence, final long chain) {
        if (!closed && !forced.isTakenOver() && sequence > forcedSequence()) {
            forced.write(sequence, 0, chain);
        }
    }

    /** Any thread. */
    synchronized void synced(final long sequence) {
        if (!closed && !forced.isTakenOver() && sequence > syncedSequence()) {
            synced.write(sequence, 0, 0);
        }
    }

    /**
     * Puts on the disk what is known to have been synced: it stays true if the disk has an older one, but then more is
     * to be repaired.
     */
    void persist() throws IOException {
        FileSyncer.forcePath(directory.resolve(FORCED));
    }

    /** To be called when everything was synced. */
    void end() throws IOException {
        Files.deleteIfExists(file);
        FileSyncer.forcePath(directory);
    }

    @Override
    public synchronized void close() {
        closed = true;
        CloseHelper.closeAll(forced, synced);
    }
}
