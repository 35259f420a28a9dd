package io.everbook.embedded;

import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;

import java.util.function.LongPredicate;

/**
 * Replays a journal's commands through an engine and compares the results with the stored records. It modifies no files
 * and takes no lock. It is not thread-safe and does not allocate per record.
 */
public final class JournalReplay {
    private final MatchingEngine engine;
    private final CheckedEngine checked;
    private final JournalReader reader;
    private final LongPredicate skipped;

    /**
     * Creates a replay.
     *
     * @param engine an engine whose next sequence is that of the reader's next record.
     * @param reader the journal reader, which the caller must close.
     * @param skipped tests whether the command at a sequence is quarantined.
     */
    public JournalReplay(final MatchingEngine engine, final JournalReader reader, final LongPredicate skipped) {
        this.engine = engine;
        this.reader = reader;
        this.skipped = skipped;
        checked = new CheckedEngine(engine);
    }

    /**
     * Reads and replays the next record.
     *
     * @param record the view to wrap around the record.
     * @return false at the end of the journal.
     * @throws DivergenceException if the result differs from the stored record.
     */
    public boolean next(final RecordView record) {
        if (!reader.next(record)) {
            return false;
        }
        compute(record);
        return true;
    }

    /** Replays a record that the caller has read. */
    void compute(final RecordView record) {
        final String difference = checked.replay(record, skipped.test(record.sequence()));
        if (difference != null) {
            throw new DivergenceException(reader.place(), record.sequence(), difference);
        }
    }

    /** {@return the engine, in its state after the last replayed record} */
    public MatchingEngine engine() {
        return engine;
    }

    /** {@return the events computed for the last record, which are valid until the next record} */
    public EventBuffer events() {
        return checked.events();
    }

    /** {@return the first execution id computed for the last record} */
    public long firstExecutionId() {
        return checked.firstExecutionId();
    }
}
