package io.everbook.site.inquiry;

import io.everbook.api.EventCursor;
import io.everbook.journal.RecordView;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.Participants;

/** Iterates over the events of one session within a record. Not thread safe. */
final class SessionEvents {
    private final EventCursor events = new EventCursor();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final LogonAcceptedDecoder logonAccepted = new LogonAcceptedDecoder();
    private final int session;

    SessionEvents(final int session) {
        this.session = session;
    }

    SessionEvents wrap(final RecordView record) {
        events.wrap(record);
        return this;
    }

    /** Begins that many bytes into the record's events. */
    void wrap(final RecordView record, final int skipped) {
        events.wrap(record.buffer(), record.eventsOffset() + skipped, record.eventsLength() - skipped);
    }

    /**
     * Moves to the session's next numbered event.
     *
     * @return false if the record holds no more.
     */
    boolean nextNumbered() {
        while (events.next()) {
            if (events.header().session() == session && eventNumber() > 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the session's participant if the record accepts its logon, and otherwise 0. */
    int loggedOnAs() {
        while (events.next()) {
            if (events.templateId() == LogonAcceptedDecoder.TEMPLATE_ID && events.header().session() == session) {
                logonAccepted.wrapAndApplyHeader(events.buffer(), events.offset(), messageHeader);
                return logonAccepted.participant();
            }
        }
        return Participants.NOBODY;
    }

    long eventNumber() {
        return events.header().eventNumber();
    }

    long previousSequence() {
        return events.header().previousSequence();
    }

    int offset() {
        return events.offset();
    }

    int length() {
        return events.length();
    }
}
