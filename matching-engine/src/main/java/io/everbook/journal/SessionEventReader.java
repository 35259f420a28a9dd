package io.everbook.journal;

import io.everbook.api.EventCursor;
import org.agrona.DirectBuffer;

import java.util.Arrays;

/**
 * Reads one session's numbered events from a journal. Each event links to the record of the session's previous event,
 * so the cost depends on the number of events requested and not on the journal's length. This class is not thread-safe.
 */
public final class SessionEventReader {
    private final JournalReader reader;
    private final RecordView view = new RecordView();
    private final EventCursor events = new EventCursor();
    private long[] sequences = new long[64];

    /**
     * Creates an event reader.
     *
     * @param reader the journal reader, which is repositioned and which the caller must close.
     */
    public SessionEventReader(final JournalReader reader) {
        this.reader = reader;
    }

    /** Receives encoded events on the reading thread. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Receives one event.
         *
         * @param buffer the buffer that holds the message, which is valid only during the call.
         * @param offset the offset of the message header.
         * @param length the message length in bytes, including the header.
         */
        void event(DirectBuffer buffer, int offset, int length);
    }

    /**
     * Reads a session's events in event number order.
     *
     * @param session the session id.
     * @param fromEvent the first event number to read, at least 1.
     * @param toSequence the last record to include, which must hold an event of the session; 0 reads nothing.
     * @param sink receives the events.
     * @return the number of the last event delivered, or {@code fromEvent - 1} if there was none.
     * @throws JournalException if a link points to a record without an event of the session, or a record is damaged.
     */
    public long read(final int session, final long fromEvent, final long toSequence, final Sink sink) {
        int depth = 0;
        long sequence = toSequence;
        while (sequence > 0) {
            toFirstOf(session, sequence);
            final long first = events.header().eventNumber();
            final long previous = events.header().previousSequence();
            if (lastOf(session, first) < fromEvent) {
                break;
            }
            depth = push(depth, sequence);
            sequence = first <= fromEvent ? 0 : previous;
        }
        return forward(session, fromEvent, depth, sink);
    }

    private int push(final int depth, final long sequence) {
        if (depth == sequences.length) {
            sequences = Arrays.copyOf(sequences, depth * 2);
        }
        sequences[depth] = sequence;
        return depth + 1;
    }

    private long forward(final int session, final long fromEvent, final int depth, final Sink sink) {
        long last = fromEvent - 1;
        for (int i = depth - 1; i >= 0; i--) {
            move(sequences[i]);
            last = deliver(session, last, sink);
        }
        return last;
    }

    private long deliver(final int session, final long after, final Sink sink) {
        long last = after;
        events.wrap(view);
        while (nextOf(session)) {
            if (events.header().eventNumber() > last) {
                last = events.header().eventNumber();
                sink.event(view.buffer(), events.offset(), events.length());
            }
        }
        return last;
    }

    private void toFirstOf(final int session, final long sequence) {
        move(sequence);
        events.wrap(view);
        if (!nextOf(session)) {
            throw reader.fault("the record holds no event of session " + session + ", although a session link points"
                + " to it");
        }
    }

    private long lastOf(final int session, final long first) {
        long last = first;
        while (nextOf(session)) {
            last = events.header().eventNumber();
        }
        return last;
    }

    private boolean nextOf(final int session) {
        while (events.next()) {
            if (events.header().session() == session && events.header().eventNumber() > 0) {
                return true;
            }
        }
        return false;
    }

    private void move(final long sequence) {
        reader.seek(sequence);
        reader.next(view);
    }
}
