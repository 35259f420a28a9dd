package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.util.List;

/**
 * Creates a truncated copy of a journal. This class is stateless.
 */
public final class JournalCut {
    private JournalCut() {
    }

    /**
     * Verifies the records up to a sequence, copies them into a new journal, and syncs it.
     *
     * @param from the directory of the source journal, which is not modified.
     * @param toSequence the last sequence to copy, or 0 for none.
     * @param out the directory of the new journal, which must be absent or empty.
     * @return the checksum of the last record copied, which is the same in both journals.
     * @throws EverbookException if the source lacks any sequence from 1 to {@code toSequence}, or the target directory
     *     is not empty.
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
