package io.everbook.embedded;

import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.api.internal.Internal;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies commands to an engine, and compares the results with stored records. Recovery, verification and gateways all
 * detect divergence with this class. It is not thread-safe, and allocates only to describe a difference.
 *
 * @hidden
 */
@Internal
public final class CheckedEngine {
    private final EventBuffer events = new EventBuffer();
    private final RecordHeaderDecoder header = new RecordHeaderDecoder();
    private final UnsafeBuffer recorded = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer computed = new UnsafeBuffer(0, 0);
    private final MatchingEngine engine;
    private long firstExecutionId;

    /**
     * Wraps an engine.
     *
     * @param engine the engine, to which no other caller may apply commands.
     */
    public CheckedEngine(final MatchingEngine engine) {
        this.engine = engine;
    }

    /**
     * Applies the command of a record, and compares the result with the record.
     *
     * @param record the record with the engine's next sequence.
     * @param isQuarantined whether to reject the command without executing it.
     * @return a description of the first difference, or null if there is none.
     */
    public String replay(final JournalRecord record, final boolean isQuarantined) {
        apply(record.sequence(), record.timeNs(), record.connection(), record.buffer(), record.commandOffset(),
            record.commandLength(), isQuarantined);
        return difference(record);
    }

    void apply(
        final long sequence, final long timeNs, final long connection, final DirectBuffer command, final int offset,
        final int length, final boolean isQuarantined) {
        firstExecutionId = engine.nextExecutionId();
        if (isQuarantined) {
            engine.quarantine(sequence, timeNs, connection, command, offset, length, events);
        } else {
            engine.apply(sequence, timeNs, connection, command, offset, length, events);
        }
    }

    /** Describes the first difference between a record and the result of the last command, or returns null. */
    String difference(final JournalRecord record) {
        header.wrap(record.buffer(), record.offset());
        recorded.wrap(record.buffer(), record.eventsOffset(), record.eventsLength());
        computed.wrap(events.buffer(), events.eventsOffset(), events.eventsLength());
        return header.epoch() != engine.epoch() ? describe("epoch", header.epoch(), engine.epoch())
            : header.timeNs() != engine.timeNs() ? describe("timeNs", header.timeNs(), engine.timeNs())
            : header.firstExecutionId() != firstExecutionId
                ? describe("firstExecutionId", header.firstExecutionId(), firstExecutionId)
            : header.eventCount() != events.count() ? describe("eventCount", header.eventCount(), events.count())
            : header.reserved() != 0 ? describe("reserved", header.reserved(), 0)
            : recorded.equals(computed) ? null : eventDifference();
    }

    /** Walks the computed events, because the lengths of the recorded ones may be damaged. */
    private String eventDifference() {
        final EventCursor event = new EventCursor().wrap(computed, 0, computed.capacity());
        for (int number = 1; event.next(); number++) {
            for (int at = event.offset(); at < Math.min(event.offset() + event.length(), recorded.capacity()); at++) {
                if (recorded.getByte(at) != computed.getByte(at)) {
                    return describe("event " + number + " of template " + event.templateId() + ", byte "
                        + (at - event.offset()), recorded.getByte(at) & 0xFF, computed.getByte(at) & 0xFF);
                }
            }
        }
        return describe("eventsLength", recorded.capacity(), computed.capacity());
    }

    static String describe(final String field, final long recorded, final long computed) {
        return field + " recorded " + recorded + ", computed " + computed;
    }

    EventBuffer events() {
        return events;
    }

    long firstExecutionId() {
        return firstExecutionId;
    }
}
