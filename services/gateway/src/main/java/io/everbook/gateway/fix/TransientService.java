package io.everbook.gateway.fix;

import io.everbook.gateway.state.Memo;
import quickfix.Message;

import java.util.function.IntConsumer;

/**
 * A service whose sequence numbers last only as long as its connection. It responds to a ResendRequest with a gap fill,
 * and runs on the gateway's thread.
 */
abstract class TransientService implements Service {
    private static final int UNREAD_MAX = 10_000;

    final FixConnection connection;

    private long next = 1;
    private int unread;

    TransientService(final FixConnection connection) {
        this.connection = connection;
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        if ("Y".equals(logon.getOptionalString(Tags.RESET_SEQ_NUM_FLAG).orElse(""))) {
            nextIncoming.accept(1);
        } else {
            if ("1".equals(PersistentService.numberOf(logon))) {
                connection.explainsRefusal(true);
            }
            connection.refuse("this service restarts its sequence numbers at each Logon: set ResetSeqNumFlag (141)");
        }
    }

    @Override
    public void originate(final char type, final Message message, final int nextIncoming) {
        final Body body = new Body();
        for (final int tag : Outboxes.ORIGINATED_TAGS) {
            body.add(tag, message.getOptionalString(tag).map(Memo::printable).orElse(null));
        }
        next = message.isSetField(Tags.RESET_SEQ_NUM_FLAG) ? 1 : next;
        send(type, body.toString());
        limitUnread();
    }

    /** Responses wait in memory, so a client must not keep requesting them without reading. */
    private void limitUnread() {
        unread = connection.writer().isSlow() ? unread + 1 : 0;
        if (unread > UNREAD_MAX) {
            connection.refuse("the client does not read its responses");
        }
    }

    /** Takes over the numbering of a connection that another service began. */
    final void continueAt(final long number) {
        next = number;
    }

    final void send(final char type, final String body) {
        connection.writer().send(type, next++, body);
    }

    @Override
    public final void onResendRequest(final long from, final long to) {
        if (from < next) {
            connection.writer().gapFill(Math.max(1, from), to == 0 ? next : Math.min(next, Math.max(from, to) + 1));
            limitUnread();
        }
    }
}
