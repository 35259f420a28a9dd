package io.everbook.cli.backup;

import io.everbook.api.EverbookException;

/** Reports that a backup lacks, or cannot reproduce, a range of records. */
public final class DamagedBackupException extends EverbookException {
    private static final long serialVersionUID = 1L;

    /** The first sequence of the range. */
    private final long first;
    /** The last sequence of the range. */
    private final long last;

    DamagedBackupException(final long first, final long last, final String reason) {
        super("the backup cannot supply sequences " + first + " to " + last + ": " + reason);
        this.first = first;
        this.last = last;
    }

    /** {@return the first sequence of the range} */
    public long first() {
        return first;
    }

    /** {@return the last sequence of the range} */
    public long last() {
        return last;
    }
}
