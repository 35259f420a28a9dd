package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.nio.file.Path;

/**
 * Thrown when a reader requests a record that retention has deleted. It reports where the journal now starts.
 */
public final class RecordsRemovedException extends EverbookException {
    private static final long serialVersionUID = 1L;

    private final long sequence;
    private final long firstSequence;

    RecordsRemovedException(final Path directory, final long sequence, final long firstSequence) {
        super("sequence " + sequence + " of the journal in " + directory + " was deleted, since a snapshot covers it:"
            + " the journal begins with " + firstSequence + ". Start from a snapshot or another copy of the journal,"
            + " and register a reader by name so that its unread records are kept");
        this.sequence = sequence;
        this.firstSequence = firstSequence;
    }

    /** {@return the requested sequence} */
    public long sequence() {
        return sequence;
    }

    /** {@return the sequence of the oldest record that is still available} */
    public long firstSequence() {
        return firstSequence;
    }
}
