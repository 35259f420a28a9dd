package io.everbook.embedded;

import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.LongPredicate;

/**
 * Replays a journal's commands through an engine and compares the results with the stored records. It modifies no files
 * and takes no lock. It is not thread-safe and does not allocate per record.
 */
public final class JournalReplay {
    private final EventBuffer events = new EventBuffer();
    private final UnsafeBuffer recorded = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer computed = new UnsafeBuffer(0, 0);
    private final MatchingEngine engine;
    private final JournalReader reader;
    private final LongPredicate skipped;
    private long firstExecutionId;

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
        firstExecutionId = engine.nextExecutionId();
        decide(record);
        require(record, "epoch", record.epoch(), engine.epoch());
        require(record, "time", record.timeNs(), engine.timeNs());
        require(record, "first execution id", record.firstExecutionId(), firstExecutionId);
        require(record, "count of events", record.eventCount(), events.count());
        recorded.wrap(record.buffer(), record.eventsOffset(), record.eventsLength());
        computed.wrap(events.buffer(), events.eventsOffset(), events.eventsLength());
        if (!recorded.equals(computed)) {
            throw new DivergenceException(reader.place(), record.sequence(), "the events' bytes differ");
        }
    }

    /** {@return the engine, in its state after the last replayed record} */
    public MatchingEngine engine() {
        return engine;
    }

    /** {@return the events computed for the last record, which are valid until the next record} */
    public EventBuffer events() {
        return events;
    }

    /** {@return the first execution id computed for the last record} */
    public long firstExecutionId() {
        return firstExecutionId;
    }

    private void decide(final RecordView record) {
        if (skipped.test(record.sequence())) {
            engine.quarantine(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                record.commandOffset(), record.commandLength(), events);
        } else {
            engine.apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(),
                record.commandOffset(), record.commandLength(), events);
        }
    }

    private void require(final RecordView record, final String what, final long recordedValue, final long value) {
        if (recordedValue != value) {
            throw new DivergenceException(reader.place(), record.sequence(),
                what + " recorded " + recordedValue + ", computed " + value);
        }
    }
}
