package io.everbook.api;

import java.nio.file.Path;

/**
 * Reads a journal from any position, and tails it as it grows. A reader can run in any process on the site's host. It
 * takes no lock and does not write to the journal, so a slow, paused or killed reader does not affect the exchange.
 *
 * <p>Only one thread may use a reader at a time, but any thread may close it. A concurrent call, or one after
 * {@link #close}, throws an {@link EverbookException} and has no effect. Reading does not block, and within one file it
 * does not allocate memory in steady state. A record that fails verification is never returned: the reader throws an
 * {@code EverbookException} that names the file, offset and sequence.
 */
public interface JournalReader extends AutoCloseable {
    /**
     * Returns the journal's directory. The exchange's snapshots are in the sibling directory {@code snapshots}.
     *
     * @return the directory, or null if the implementation does not provide it.
     */
    default Path directory() {
        return null;
    }

    /** {@return the sequence of the oldest retained record, or 0 if the journal is empty} */
    long firstSequence();

    /** {@return the sequence of the newest record, or 0 if the journal is empty} */
    long lastSequence();

    /** {@return the sequence of the record that {@link #next()} will return, at least 1} */
    long nextSequence();

    /**
     * Positions the reader so that {@link #next()} returns the given record.
     *
     * @param sequence a value from {@link #firstSequence()} to {@link #lastSequence()} plus one.
     * @throws EverbookException if the record does not exist or has been deleted.
     */
    void seek(long sequence);

    /**
     * Positions the reader at the first record whose engine time is at or after the given time.
     *
     * @param timeNs the time in nanoseconds since the Unix epoch.
     * @return the new position, which is the last sequence plus one if all records are earlier.
     */
    long seekTime(long timeNs);

    /**
     * Positions the reader at the record that contains a numbered event, or at the last record if the event does not
     * exist yet.
     *
     * @param executionId the event's execution id, at least 1.
     * @return the sequence of that record.
     * @throws EverbookException if the record has been deleted.
     */
    long seekExecution(long executionId);

    /**
     * Reads and verifies the next record.
     *
     * @return the record, which is valid until the next call to this reader, or null if no record is available yet.
     */
    JournalRecord next();

    /**
     * Closes the files, once a call of another thread has returned. The last record remains readable.
     */
    @Override
    void close();
}
