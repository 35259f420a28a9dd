package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.io.File;

/**
 * Thrown when a journal is damaged. It identifies the file, the offset, the sequence and the fault.
 */
public final class JournalException extends EverbookException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final long offset;
    private final long sequence;
    private final String what;
    private final String expected;
    private final String found;

    JournalException(final File file, final long offset, final long sequence, final String what) {
        this(file, offset, sequence, new Finding(what, null, null), null);
    }

    JournalException(
        final File file, final long offset, final long sequence, final Finding finding, final Throwable cause) {
        super(Category.FATAL, "journal file " + file + ", offset " + offset + ", sequence " + sequence + ": "
            + finding.what + ". Nothing at or after this sequence is served. Keep the directory as evidence; start from"
            + " a copy that verifies, or rebuild it from a peer", cause);
        this.file = String.valueOf(file);
        this.offset = offset;
        this.sequence = sequence;
        what = finding.what;
        expected = finding.expected;
        found = finding.found;
    }

    /** A fault's description with the expected and found values, which are null if there are none to compare. */
    record Finding(String what, String expected, String found) {
    }

    /** {@return the path of the damaged file} */
    public String file() {
        return file;
    }

    /** {@return the offset of the record's first byte in the file, or -1 if it is unknown} */
    public long offset() {
        return offset;
    }

    /** {@return the sequence that was expected at that position} */
    public long sequence() {
        return sequence;
    }

    /** {@return a description of the fault, without file, offset and sequence} */
    public String what() {
        return what;
    }

    /** {@return the expected value, or null if {@link #what()} is sufficient} */
    public String expected() {
        return expected;
    }

    /** {@return the value found, or null if {@link #what()} is sufficient} */
    public String found() {
        return found;
    }
}
