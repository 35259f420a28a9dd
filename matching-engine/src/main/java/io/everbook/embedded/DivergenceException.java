package io.everbook.embedded;

import io.everbook.api.EverbookException;

/**
 * Thrown when replaying a command produces a record that differs from the one in the journal. The engine, its
 * configuration or the record has changed since the record was written. Nothing on disk was modified.
 */
public final class DivergenceException extends EverbookException {
    private static final long serialVersionUID = 1L;

    private final long sequence;
    private final String difference;

    private DivergenceException(final long sequence, final String difference, final String message) {
        super(Category.FATAL, message);
        this.sequence = sequence;
        this.difference = difference;
    }

    DivergenceException(final String where, final long sequence, final String difference) {
        this(sequence, difference, "the replay diverged from the journal, first at sequence " + sequence + ": "
            + difference + " (" + where + "). Keep the directory as evidence; start the version and configuration that"
            + " wrote it, or rebuild from a peer");
    }

    static DivergenceException journalAhead(final String where, final long sequence, final String difference) {
        return new DivergenceException(sequence, difference, "the journal is ahead of the log: from sequence "
            + sequence + " on it holds records of commands that are not in the log (" + difference + "; " + where
            + "). Nothing was changed. To list these records and continue without them, run everbook journal cut"
            + " --to " + (sequence - 1) + " JOURNAL --out NEW, then replace JOURNAL with NEW");
    }

    /** {@return the sequence of the first record that differs} */
    public long sequence() {
        return sequence;
    }

    /** {@return a description of the first field or byte that differs, with both values} */
    public String difference() {
        return difference;
    }
}
