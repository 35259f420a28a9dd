package io.everbook.site.service;

import io.everbook.api.EventCursor;
import io.everbook.journal.RecordView;
import io.everbook.protocol.LogonAcceptedDecoder;

/**
 * Sends a session's missed events after the response to its logon, which saves the client a replay. It sends nothing if
 * they are too many or no longer in the {@link RecentRecords}. Used by the service's thread.
 */
final class MissedEvents {
    /** So many fit into a client's receive window. */
    static final int MAX_EVENTS = 1_024;

    private final long[] sequences = new long[MAX_EVENTS];
    private final EventCursor events = new EventCursor();
    private final RecentRecords recent;
    private final EgressPublisher publisher;

    MissedEvents(final RecentRecords recent, final EgressPublisher publisher) {
        this.recent = recent;
        this.publisher = publisher;
    }

    /** Sends the events from {@code nextEvent} on, of whose number the Logon has only the low 32 bits. */
    void send(final LogonAcceptedDecoder logon, final int nextEvent) {
        final int missed = (int) logon.lastEventNumber() + 1 - nextEvent;
        if (nextEvent == 0 || missed < 1 || missed > MAX_EVENTS) {
            return;
        }
        final long first = logon.lastEventNumber() + 1 - missed;
        final int session = logon.header().session();
        for (int i = findRecords(session, first, logon.lastEventSequence()) - 1; i >= 0; i--) {
            for (events.wrap(recent.find(sequences[i])); nextOf(session);) {
                if (events.header().eventNumber() >= first) {
                    publisher.add(logon.connection(), events.buffer(), events.offset(), events.length());
                }
            }
        }
    }

    /** Follows the events' links back to the first. Returns the number of records, or 0 if one is missing. */
    private int findRecords(final int session, final long first, final long lastSequence) {
        long sequence = lastSequence;
        for (int count = 0; count < MAX_EVENTS;) {
            final RecordView record = recent.find(sequence);
            if (record == null) {
                break;
            }
            events.wrap(record);
            if (!nextOf(session)) {
                break;
            }
            sequences[count++] = sequence;
            if (events.header().eventNumber() <= first) {
                return count;
            }
            sequence = events.header().previousSequence();
        }
        return 0;
    }

    private boolean nextOf(final int session) {
        while (events.next()) {
            if (events.header().session() == session && events.header().eventNumber() > 0) {
                return true;
            }
        }
        return false;
    }
}
