package io.everbook.api;

/**
 * A journal reader whose position is stored under a name alongside the journal. A reader that is opened with the same
 * name resumes from that position, and retention does not delete records that it still needs.
 *
 * <p>A position consists of a sequence and an event index: all earlier records, and that many events of the record at
 * the sequence, have been processed. Only a commit changes the stored position; seeking does not. The position survives
 * a crash of the process, but may be an older one after a power failure. Delivery is therefore at least once. For
 * exactly-once processing, store the sequence and index atomically with your results, and skip the events that they
 * cover.
 *
 * <p>Only one reader with a given name can be open at a time.
 */
public interface RegisteredReader extends JournalReader {
    /**
     * Returns the name under which the position is stored.
     *
     * @return up to 64 letters, digits, dots, dashes and underscores.
     */
    String name();

    /**
     * Returns how many events of the current record had already been processed when the reader was opened.
     *
     * @return the index of the first event to process, which is 0 except for the first record after opening.
     */
    int eventsProcessed();

    /** Stores the position after all records returned so far. */
    void commit();

    /**
     * Stores a position within the record that {@link #next()} last returned.
     *
     * @param events the number of that record's events that have been processed, from 0 to its event count.
     */
    void commit(int events);
}
