package io.everbook.cli.journal;

import io.everbook.embedded.JournalFault;
import io.everbook.journal.JournalChains;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Compares a journal with another site's journal, which is assumed to be correct. */
final class OtherSite {
    private final Schema schema;
    private final Path journal;
    private final Path other;

    OtherSite(final Schema schema, final Path journal, final Path other) {
        this.schema = schema;
        this.journal = journal;
        this.other = other;
    }

    /**
     * Compares the checksum chains.
     *
     * @return the first record that differs, or null if there is none.
     * @throws JournalException if either journal cannot be read far enough.
     */
    VerificationResult difference() {
        try (JournalReader ours = JournalReader.open(journal); JournalReader theirs = JournalReader.open(other)) {
            final long sequence = JournalChains.firstDifference(ours, theirs);
            return sequence == 0 ? null : describe(ours.withoutChecksums(), sequence);
        }
    }

    private VerificationResult describe(final JournalReader ours, final long sequence) {
        ours.seek(sequence);
        ours.next(new RecordView());
        return VerificationResult.of(JournalFault.of(ours.fault("the journal in " + other
            + " holds a different record")),
            differences(sequence));
    }

    /** Adds the fields that differ from the other site's record to a fault, if both records are readable. */
    VerificationResult name(final VerificationResult found) {
        final Map<String, List<String>> differences = differences(found.fault().sequence());
        return differences.isEmpty() ? found : VerificationResult.of(found.fault(), differences);
    }

    /** Returns the other site's value and the local value of each field that differs. */
    private Map<String, List<String>> differences(final long sequence) {
        final DecodedRecord ours = read(journal, sequence);
        final DecodedRecord theirs = read(other, sequence);
        return ours == null || theirs == null ? Map.of() : theirs.differences(ours);
    }

    private DecodedRecord read(final Path directory, final long sequence) {
        final RecordView record = new RecordView();
        try (JournalReader reader = JournalReader.open(directory).withoutChecksums()) {
            if (sequence < reader.firstSequence() || sequence > reader.lastSequence()) {
                return null;
            }
            reader.seek(sequence);
            return reader.next(record) ? DecodedRecord.of(schema, record) : null;
        } catch (final JournalException e) {
            return null;
        }
    }
}
