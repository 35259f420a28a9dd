package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.util.function.Consumer;

/**
 * Limits the number of records in the current file to the capacity of its index. Beyond that, Chronicle Queue's
 * numbering would wrap around, and seeks would return the wrong records.
 */
final class RecordsOfFile {
    private final long most;
    private final Consumer<String> warnings;
    private final long warnAt;
    private long count;

    RecordsOfFile(final long most, final Consumer<String> warnings) {
        this.most = most;
        this.warnings = warnings;
        warnAt = most / 5 * 4;
    }

    /**
     * Turns to a file.
     *
     * @param there how many records it has.
     */
    void begin(final long there) {
        count = there;
    }

    /** To be called before a record is appended. */
    void next() {
        count++;
        if (count >= warnAt) {
            checkLimit();
        }
    }

    private void checkLimit() {
        if (count > most) {
            throw new EverbookException("the journal's file is full: its limit is " + most + " records. Start a new"
                + " directory from a snapshot, with hourly files (JournalCycle.HOURLY, journal.cycle=HOURLY)");
        }
        if (count == warnAt) {
            warnings.accept("the journal's file holds " + count + " of at most " + most + " records, and the next file"
                + " starts only with the next cycle: use hourly files at this rate");
        }
    }
}
