package io.everbook.gateway.fix;

import io.everbook.engine.Genesis;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.Deque;
import java.util.function.IntConsumer;

/**
 * A drop copy whose sequence numbers end with its connection. It scans the resend store at the client's pace, and
 * writes nothing to the log. It runs on the gateway's thread.
 */
final class TransientDropCopy extends TransientService {
    private static final int MESSAGES_PER_CYCLE = 256;
    private static final String TOO_SLOW = "the drop copy has fallen behind the oldest stored report";

    private final ResendStore store;
    private final DropCopyOutboxes copies;
    private final int participant;
    private long position;
    private long after;
    /** The indexes of the messages that a persistent drop copy had not yet sent on this connection. */
    private long nextInherited;
    private long endInherited;

    TransientDropCopy(final FixConnection connection, final DropCopyOutboxes copies, final int participant) {
        super(connection);
        this.copies = copies;
        store = copies.store();
        this.participant = participant;
        position = store.end();
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        final String asked = logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(null);
        if (asked != null && !asked.matches("\\d{1,18}")) {
            connection.refuse("AfterExecID (9017) is not a valid ExecID");
            return;
        }
        after = asked == null ? 0 : Long.parseLong(asked);
        position = asked == null ? position : store.seek(after);
        if (asked != null && after < copies.keptAfter()) {
            connection.refuse("reports are kept from AfterExecID (9017) " + copies.keptAfter() + " on");
        } else {
            super.open(logon, nextIncoming);
        }
    }

    /** Continues the participant's persistent drop copy from the message with this index. */
    void resume(final long index) {
        final Outbox outbox = copies.of(participant);
        continueAt(outbox.numberOf(index));
        nextInherited = index;
        endInherited = outbox.count();
    }

    @Override
    public void onRequest(final char type, final Message request) throws UnsupportedMessageType {
        throw new UnsupportedMessageType();
    }

    @Override
    public boolean pump() {
        return nextInherited < endInherited ? sendInherited() : scan();
    }

    private boolean sendInherited() {
        if (connection.writer().hasRoom()) {
            final Outbox outbox = copies.of(participant);
            final Deque<StoredMessage> messages = outbox.piece(nextInherited);
            if (messages.size() < outbox.endOfPiece(nextInherited) - nextInherited) {
                connection.refuse(TOO_SLOW);
                return false;
            }
            messages.stream().limit(endInherited - nextInherited).forEach(stored -> send(stored.type(), stored.body()));
            nextInherited += messages.size();
        }
        return !connection.writer().isSlow();
    }

    private boolean scan() {
        for (int left = MESSAGES_PER_CYCLE; left > 0 && position < store.end() && connection.writer().hasRoom();
            left--) {
            if (!store.holds(position)) {
                connection.refuse(TOO_SLOW);
                return false;
            }
            if (store.messageAt(position) == position) {
                copy(store.read(position));
            } else {
                position = store.messageAt(position);
            }
        }
        return position < store.end() && !connection.writer().isSlow();
    }

    private void copy(final StoredMessage stored) {
        position += stored.length();
        if (stored.isInDropCopy() && stored.executionId() > after && (participant == stored.participant()
            || participant == Genesis.OPERATOR_PARTICIPANT || stored.type() == LossReports.NEWS)) {
            send(stored.type(), DropCopy.bodyOf(stored));
        }
    }
}
