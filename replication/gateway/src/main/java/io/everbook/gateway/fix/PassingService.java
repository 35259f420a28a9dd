package io.everbook.gateway.fix;

import io.everbook.gateway.venue.Memo;
import quickfix.Message;

import java.util.function.IntConsumer;

/**
 * A service whose numbers last as long as its connection, and which sends nothing again.
 */
abstract class PassingService implements Service {
    final Connection connection;

    private long next = 1;

    PassingService(final Connection connection) {
        this.connection = connection;
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        if ("Y".equals(logon.getOptionalString(Tags.RESET_SEQ_NUM_FLAG).orElse(""))) {
            nextIncoming.accept(1);
        } else {
            connection.refuse("drop copy and market data begin anew with each Logon: set ResetSeqNumFlag (141)");
        }
    }

    @Override
    public void say(final char type, final Message message, final int nextIncoming) {
        final Body body = new Body();
        for (final int tag : Outboxes.SAID) {
            body.add(tag, message.getOptionalString(tag).map(Memo::printable).orElse(null));
        }
        next = message.isSetField(Tags.RESET_SEQ_NUM_FLAG) ? 1 : next;
        send(type, body.toString());
    }

    final void send(final char type, final String body) {
        connection.wire().send(type, next++, body);
    }

    @Override
    public final void onResendRequest(final long from, final long to) {
        if (from < next) {
            connection.wire().gapFill(Math.max(1, from), to == 0 ? next : Math.min(next, Math.max(from, to) + 1));
        }
    }
}
