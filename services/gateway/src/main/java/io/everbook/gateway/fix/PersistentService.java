package io.everbook.gateway.fix;

import io.everbook.gateway.state.Memo;
import io.everbook.gateway.transport.GatewayContext;
import quickfix.Message;

import java.util.Map;

/**
 * A service whose sequence numbers persist across connections. It sends and resends the messages of an {@link Outbox}.
 * Its session-level messages reach the outbox through the log. It runs on the gateway's thread.
 */
abstract class PersistentService implements Service, Outbox.Reader {
    final FixConnection connection;
    final GatewayContext gateway;
    final Outbox outbox;
    final OutboxReader reader;
    private boolean hasReset;

    PersistentService(final FixConnection connection, final GatewayContext gateway, final Outbox outbox) {
        this.connection = connection;
        this.gateway = gateway;
        this.outbox = outbox;
        reader = new OutboxReader(outbox, connection.writer());
    }

    static boolean resets(final Message logon) {
        return "Y".equals(logon.getOptionalString(Tags.RESET_SEQ_NUM_FLAG).orElse(""));
    }

    static String numberOf(final Message logon) {
        return logon.getHeader().getOptionalString(Tags.MSG_SEQ_NUM).orElseThrow();
    }

    static Memo memoOf(final char type, final int nextIncoming) {
        return new Memo().add(Memo.MSG_TYPE, String.valueOf(type)).add(Outboxes.NEXT_INCOMING, nextIncoming);
    }

    /** A first Logon can have a number above 1 too, because the client has counted its refused attempts. */
    final boolean continuesUnknownNumbers(final Message logon) {
        return nextOutgoing() == 0 && Integer.parseInt(numberOf(logon)) > 1;
    }

    /** Adds the fields of a session-level message to its memo. */
    final Memo describe(final Message message, final Memo memo) {
        for (final int tag : Outboxes.ORIGINATED_TAGS) {
            memo.add(tag, message.getOptionalString(tag).orElse(null));
        }
        if (!outbox.isNumbered() && !hasReset || resets(message) || message.isSetField(Outboxes.RESETS)) {
            hasReset = true;
            memo.add(Outboxes.RESETS, 1);
        }
        return memo;
    }

    @Override
    public int nextIncoming() {
        return outbox.isNumbered() ? outbox.nextIncoming() : 0;
    }

    @Override
    public long nextOutgoing() {
        if (outbox.isNumbered()) {
            return outbox.numberOf(outbox.count());
        }
        return gateway.exchange().knowsAll() && !outbox.isForgotten() ? 1 : 0;
    }

    @Override
    public void onStored(final long index, final StoredMessage stored) {
        if (!reader.takes(index, stored)) {
            connection.wake();
        }
    }

    @Override
    public void onSuperseded() {
        connection.refuse("the session has logged on through another connection");
    }

    @Override
    public void onResendRequest(final long from, final long to) {
        reader.resend(from, to);
    }

    @Override
    public boolean pump() {
        final boolean hasMore = reader.pump();
        final String forgotten = reader.forgotten();
        if (forgotten != null) {
            connection.originate('j',
                Map.of(Tags.REF_MSG_TYPE, "2", Tags.BUSINESS_REJECT_REASON, "0", Tags.TEXT, forgotten));
        }
        return hasMore;
    }

    @Override
    public void onClosed() {
        outbox.leave(this);
    }
}
