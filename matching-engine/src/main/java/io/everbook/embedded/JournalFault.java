package io.everbook.embedded;

import io.everbook.journal.JournalException;

import java.nio.file.Path;

/**
 * The first fault that verification found in a journal.
 *
 * @param file the file that contains the fault.
 * @param offset the record's offset in the file in bytes, or -1 if it is unknown.
 * @param sequence the record's sequence.
 * @param what a description of the fault.
 * @param expected the expected value, or null if the description is sufficient.
 * @param found the value found, or null if the description is sufficient.
 */
public record JournalFault(String file, long offset, long sequence, String what, String expected, String found) {
    private static final long NO_OFFSET = -1;

    /**
     * Describes a record that failed verification.
     *
     * @param damage the exception from the journal reader.
     * @return the fault.
     */
    public static JournalFault of(final JournalException damage) {
        return new JournalFault(damage.file(), damage.offset(), damage.sequence(), damage.what(), damage.expected(),
            damage.found());
    }

    static JournalFault ofSnapshot(
        final Path file, final long sequence, final String what, final long expected, final long found) {
        return new JournalFault(file.toString(), NO_OFFSET, sequence, what,
            "0x" + Long.toHexString(expected), "0x" + Long.toHexString(found));
    }

    /**
     * Returns a copy with other expected and found values.
     *
     * @param expectedFields the expected field values.
     * @param foundFields the field values found.
     * @return the new fault.
     */
    public JournalFault with(final String expectedFields, final String foundFields) {
        return new JournalFault(file, offset, sequence, what, expectedFields, foundFields);
    }
}
