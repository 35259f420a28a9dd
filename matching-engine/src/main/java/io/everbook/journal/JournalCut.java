package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.util.List;

/**
 * Copies the beginning of a journal. Stateless.
 */
public final class JournalCut {
    private JournalCut() {
    }

    /**
     * Copies records, verified, into a new journal, and forces it to the disk.
     *
     * @param from       directory of the journal, which is not changed.
     * @param toSequence of the last record to copy; 0: none.
     * @param out        directory of the new journal, absent or empty.
     * @return the checksum of the last record copied, the same in both journals.
     * @throws EverbookException if the journal doesn't hold all of sequences 1 to {@code toSequence}, or the directory
     *                           isn't empty.
     */
    public static long copy(final Path from, final long toSequence, final Path out) {
        WholeCopy.requireEmpty(out);
        try (JournalReader reader = JournalReader.open(from)) {
            if (toSequence < 0 || toSequence > reader.lastSequence() || reader.firstSequence() > 1) {
                throw new EverbookException("cannot copy sequences 1 to " + toSequence + " of the journal in " + from
                    + ", which holds " + reader.firstSequence() + " to " + reader.lastSequence());
            }
        }
        try (WholeCopy copy = new WholeCopy(from, List.of())) {
            copy.run(out, toSequence, sequence -> { });
            return copy.chain();
        }
    }
}
