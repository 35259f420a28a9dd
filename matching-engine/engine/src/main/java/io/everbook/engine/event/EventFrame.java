package io.everbook.engine.event;

import io.everbook.api.EventCursor;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.EventHeaderEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

import java.util.function.IntConsumer;

import static io.everbook.engine.table.LittleEndian.getLong;
import static io.everbook.engine.table.LittleEndian.putLong;

/**
 * Reserves space for the events of the current record and writes their headers. A signal has no numbers. An event takes
 * its session's next event number and the partition's next execution id. A response is the event that completes a
 * command.
 */
public final class EventFrame {
    private static final int SESSION_OFFSET =
        MessageHeaderEncoder.ENCODED_LENGTH + EventHeaderEncoder.sessionEncodingOffset();
    private static final long UINT_32 = 0xFFFF_FFFFL;
    /** The flags follow the session id and the partition in the same word. */
    private static final long TERMINAL = 1L << 48;
    private static final long LAST_OF_RECORD = TERMINAL << 1;
    private static final long SCHEMA =
        (long) MessageHeaderEncoder.SCHEMA_VERSION << 48 | (long) MessageHeaderEncoder.SCHEMA_ID << 32;

    private final EngineState state;
    private final int partition;
    private EventMemory events;

    /** Takes sequence, time and execution ids from the state with each event. */
    public EventFrame(final EngineState state) {
        this.state = state;
        this.partition = state.bounds().partition();
    }

    /** Begins a record; what the memory held before is gone. */
    public void begin(final EventMemory events) {
        if (this.events != events) {
            this.events = events;
        }
        events.clear();
    }

    /** Marks the last event of the record. */
    public void end() {
        if (events.count() > 0) {
            final long word = events.address() + events.lastEventOffset() + SESSION_OFFSET;
            putLong(word, getLong(word) | LAST_OF_RECORD);
        }
    }

    /** Passes the session id of each numbered event of the record so far. Allocates. */
    public void forEachNumberedEvent(final IntConsumer sessions) {
        final EventCursor cursor = new EventCursor().wrap(events.buffer(), EventMemory.HEADROOM, events.length());
        while (cursor.next()) {
            if (cursor.header().eventNumber() != 0) {
                sessions.accept(cursor.header().session());
            }
        }
    }

    MutableDirectBuffer buffer() {
        return events.buffer();
    }

    int claim(final int blockLength) {
        return events.claim(MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
    }

    /** Claims space in which fields that are not written, such as padding, are 0. */
    int claimZeroed(final int blockLength) {
        final int offset = claim(blockLength);
        buffer().setMemory(offset, MessageHeaderEncoder.ENCODED_LENGTH + blockLength, (byte) 0);
        return offset;
    }

    /**
     * Claims a numbered event and writes its headers.
     *
     * @return the address of its block, to which the schema's offsets are added.
     */
    long event(final int template, final int blockLength, final Session session, final boolean terminal) {
        final int offset = claim(blockLength);
        final long block = events.address() + offset + MessageHeaderEncoder.ENCODED_LENGTH;
        putLong(block - MessageHeaderEncoder.ENCODED_LENGTH, SCHEMA | (long) template << 16 | blockLength);
        putLong(block + EventHeaderEncoder.sequenceEncodingOffset(), state.sequence());
        putLong(block + EventHeaderEncoder.timeNsEncodingOffset(), state.timeNs());
        putLong(block + EventHeaderEncoder.executionIdEncodingOffset(), state.takeExecutionId());
        putLong(block + EventHeaderEncoder.previousSequenceEncodingOffset(), session.lastEventSequence());
        putLong(block + EventHeaderEncoder.eventNumberEncodingOffset(), session.nextEvent(state.sequence()));
        putLong(block + EventHeaderEncoder.sessionEncodingOffset(),
            session.id() & UINT_32 | (long) partition << 32 | (terminal ? TERMINAL : 0));
        return block;
    }

    void signal(final EventHeaderEncoder header, final int session) {
        fill(header, session).executionId(0).eventNumber(0).previousSequence(0);
    }

    void event(final EventHeaderEncoder header, final Session session) {
        final long previousSequence = session.lastEventSequence();
        fill(header, session.id())
            .executionId(state.takeExecutionId())
            .eventNumber(session.nextEvent(state.sequence()))
            .previousSequence(previousSequence);
    }

    void response(final EventHeaderEncoder header, final Session session) {
        event(header, session);
        header.flags().terminal(true);
    }

    private EventHeaderEncoder fill(final EventHeaderEncoder header, final int session) {
        header.sequence(state.sequence())
            .timeNs(state.timeNs())
            .session(session)
            .partition(partition)
            .reserved((short) 0);
        header.flags().clear();
        return header;
    }
}
