package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Records where a journal starts if that is not sequence 1, because of retention or a start from a snapshot. It
 * distinguishes deleted files from lost ones, and allows the first available record to be verified.
 *
 * @param sequence the sequence before which records may be absent; 1 if none was deleted.
 * @param chain the checksum of the record before that sequence.
 * @param isEmpty whether the journal had no records when this was written.
 */
record JournalBegin(long sequence, long chain, boolean isEmpty) {
    static final String FILE_NAME = "begin.position";

    JournalBegin(final long sequence, final long chain) {
        this(sequence, chain, false);
    }

    static JournalBegin read(final Path directory) {
        final Path file = directory.resolve(FILE_NAME);
        if (Files.exists(file)) {
            try (PositionFile position = PositionFile.read(file)) {
                if (position.isPresent()) {
                    return new JournalBegin(position.sequence(), position.chain(), position.events() > 0);
                }
            }
        }
        return new JournalBegin(1, 0);
    }

    /** Puts it on the disk, to be called before anything is deleted. */
    void write(final Path directory) throws IOException {
        final Path file = directory.resolve(FILE_NAME);
        try (PositionFile position = PositionFile.open(file)) {
            position.write(sequence, isEmpty ? 1 : 0, chain);
        }
        FileSyncer.forcePath(file);
        FileSyncer.forcePath(directory);
    }

    /**
     * Ensures that nothing is missing that was not deleted on purpose.
     *
     * @param first the first sequence there is; 0 if there is none.
     */
    void requireNothingLost(final Path directory, final long first) {
        if (first > sequence || first == 0 && sequence > 1 && !isEmpty) {
            throw new JournalException(directory.toFile(), -1, sequence, "the record is missing, and was not deleted"
                + " by the journal's writer: the journal begins with sequence " + first);
        }
    }

    /** The exception of a reader that asks for what was deleted. */
    static EverbookException removedOr(final Path directory, final long wanted, final JournalException other) {
        final JournalBegin begin = read(directory);
        return wanted > 0 && wanted < begin.sequence
            ? new RecordsRemovedException(directory, wanted, begin.sequence) : other;
    }
}
