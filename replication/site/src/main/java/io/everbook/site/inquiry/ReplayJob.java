package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.everbook.api.ParticipantKey;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.journal.RecordsRemovedException;
import io.everbook.protocol.EventReplayEndEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.Participants;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.state.SiteState;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Replays a session's events from the journal. It follows each event's link to its predecessor back to the first
 * requested event, sends the events unchanged and in order, and ends with an EventReplayEnd.
 *
 * <p>The requester's key must be authorised for the session, whose participant is read from the LogonAccepted event at
 * the logon's sequence. A duty cycle of the inquiry thread reads a bounded number of records. Each record is verified
 * only once, although a large record takes many duty cycles to send.
 */
final class ReplayJob extends InquiryJob {
    static final int COMPLETE = 0;
    static final int NOT_REACHED = 1;
    static final int REFUSED = 2;
    static final int NO_SUCH_EVENTS = 3;
    static final int DELETED = 4;

    private static final int RECORDS_A_CYCLE = 256;
    private static final int BYTES_A_CYCLE = 8 << 20;
    private static final int MAX_RECORDS = 1 << 18;
    private static final int UNDECIDED = -1;

    private final ReplayRequest request;
    private final JournalReader journal;
    private final Supplier<CredentialVerifier.Verdict> authenticator;
    private final SiteState state;
    private final RecordView record = new RecordView();
    private final SessionEvents events;
    private final LongArrayList sequences = new LongArrayList();
    private int result = UNDECIDED;
    private long walking;
    private long nextEvent;
    private int remaining;
    private long verifiedSequence;
    private int sentBytes;

    ReplayJob(
        final Aeron aeron,
        final ReplayRequest request,
        final long nowNs,
        final JournalReader journal,
        final Supplier<CredentialVerifier.Verdict> authenticator,
        final SiteState state) {
        super(aeron, request.responseChannel(), request.responseStream(), nowNs);
        this.request = request;
        this.journal = journal;
        this.authenticator = authenticator;
        this.state = state;
        events = new SessionEvents(request.session());
        walking = request.toSequence();
        nextEvent = request.fromEvent();
    }

    @Override
    boolean answer(final ExclusivePublication to) {
        if (walking == request.toSequence() && result == UNDECIDED && sequences.isEmpty()) {
            final CredentialVerifier.Verdict verdict = authenticator.get();
            if (verdict == null) {
                return false;
            }
            result = unlessDeleted(() -> admission(verdict.key()));
        }
        if (result == UNDECIDED) {
            collect();
        }
        if (result == COMPLETE && remaining > 0) {
            send(to);
        }
        return result != UNDECIDED && remaining == 0 && sendEnd(to);
    }

    /** Retention may have taken the logon's record too, of a session that has been logged on for long. */
    private static int unlessDeleted(final IntSupplier step) {
        try {
            return step.getAsInt();
        } catch (final RecordsRemovedException ex) {
            return DELETED;
        }
    }

    private int admission(final ParticipantKey key) {
        if (!request.isSensible()) {
            return NO_SUCH_EVENTS;
        }
        if (key == null) {
            return REFUSED;
        }
        if (Math.max(request.toSequence(), request.logonSequence()) > reached()) {
            return NOT_REACHED;
        }
        final int owner = read(request.logonSequence()) ? events.wrap(record).loggedOnAs() : Participants.NOBODY;
        return owner != Participants.NOBODY && state.keyring().opens(key, request.session(), owner)
            ? UNDECIDED : REFUSED;
    }

    private long reached() {
        return Math.min(state.read().sequence(), journal == null ? 0 : journal.lastSequence());
    }

    private void collect() {
        for (int i = 0; i < RECORDS_A_CYCLE && result == UNDECIDED; i++) {
            result = unlessDeleted(this::step);
        }
        if (result == COMPLETE) {
            remaining = sequences.size();
        }
    }

    private int step() {
        if (walking < 1 || sequences.size() == MAX_RECORDS || !peek(walking) || !events.wrap(record).nextNumbered()) {
            return NO_SUCH_EVENTS;
        }
        final long first = events.eventNumber();
        final long previous = events.previousSequence();
        if (sequences.isEmpty() && !holdsLast()) {
            return NO_SUCH_EVENTS;
        }
        sequences.addLong(walking);
        walking = previous;
        return first <= request.fromEvent() ? COMPLETE : UNDECIDED;
    }

    private boolean holdsLast() {
        do {
            if (events.eventNumber() == request.toEvent()) {
                return true;
            }
        } while (events.nextNumbered());
        return false;
    }

    private void send(final ExclusivePublication to) {
        int bytes = 0;
        for (int i = 0; i < RECORDS_A_CYCLE && bytes < BYTES_A_CYCLE && remaining > 0; i++) {
            final long sequence = sequences.getLong(remaining - 1);
            if (sequence == verifiedSequence) {
                peek(sequence);
            } else {
                read(sequence);
                verifiedSequence = sequence;
                sentBytes = 0;
            }
            if (!sendRecord(to)) {
                return;
            }
            bytes += record.length();
            remaining--;
        }
    }

    private boolean sendRecord(final ExclusivePublication to) {
        events.wrap(record, sentBytes);
        while (events.nextNumbered()) {
            final long number = events.eventNumber();
            if (number >= nextEvent && number <= request.toEvent()) {
                if (to.offer(record.buffer(), events.offset(), events.length()) < 0) {
                    sentBytes = events.offset() - record.eventsOffset();
                    return false;
                }
                nextEvent = number + 1;
            }
        }
        return true;
    }

    private boolean sendEnd(final ExclusivePublication to) {
        final UnsafeBuffer buffer = new UnsafeBuffer(
            new byte[MessageHeaderEncoder.ENCODED_LENGTH + EventReplayEndEncoder.BLOCK_LENGTH]);
        new EventReplayEndEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(request.correlationId())
            .lastEvent(result == COMPLETE ? request.toEvent() : 0)
            .session(request.session())
            .result(result);
        return to.offer(buffer, 0, buffer.capacity()) > 0;
    }

    private boolean peek(final long sequence) {
        journal.seek(sequence);
        return journal.nextWithoutChecksum(record);
    }

    private boolean read(final long sequence) {
        journal.seek(sequence);
        return journal.next(record) && record.sequence() == sequence;
    }
}
