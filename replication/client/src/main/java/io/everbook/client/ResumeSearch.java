package io.everbook.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The requests that precede the copy of records for a {@link ResumingJournalListener}: the engine settings, and then
 * the record after each saved state until one fits. It is used by the client's thread.
 */
final class ResumeSearch {
    /**
     * Requests the settings when used as both ends of a range. An older site treats this as a request for a snapshot,
     * and finds none.
     */
    private static final long SETTINGS = -1;

    private final ExpandableArrayBuffer response = new ExpandableArrayBuffer();
    private final ResumingJournalListener listener;
    private final RecordStream records;
    private long sequence = SETTINGS;
    private int length;
    private boolean isActive;

    ResumeSearch(final JournalListener listener, final RecordStream records) {
        this.listener = listener instanceof ResumingJournalListener resuming ? resuming : null;
        this.records = records;
        isActive = this.listener != null;
    }

    boolean isActive() {
        return isActive;
    }

    /** Discards any partial response, and returns the sequence to request. */
    long beginRequest() {
        length = 0;
        return sequence;
    }

    void append(final DirectBuffer buffer, final int offset, final int partLength) {
        response.putBytes(length, buffer, offset, partLength);
        length += partLength;
    }

    /** Processes a complete response, and returns whether the listener has resumed. */
    boolean finish() {
        if (sequence == SETTINGS) {
            listener.onSettings(response.getStringWithoutLengthUtf8(0, length));
        } else if (listener.tryResume(response, length)) {
            records.beginAt(sequence);
            isActive = false;
            return true;
        }
        // This client's own connection has added a record, so the leader is beyond every valid state.
        while (listener.savedSequence() >= records.lastKnown()) {
            listener.tryResume(response, 0);
        }
        sequence = listener.savedSequence() + 1;
        isActive = sequence > 1;
        return false;
    }
}
