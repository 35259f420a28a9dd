package io.everbook.gateway.fix;

import io.everbook.engine.Genesis;
import io.everbook.gateway.venue.Venue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.function.IntConsumer;

/**
 * The reports of a participant's sessions, or of everybody's, read from the spool at the customer's pace.
 */
final class DropCopy extends PassingService {
    private static final int ROWS_A_CYCLE = 256;
    private static final int CLIENT_ID = 3;

    private final Spool spool;
    private final Venue venue;
    private final int participant;
    private long position;
    private long after;

    DropCopy(final Connection connection, final Venue venue, final Spool spool, final int participant) {
        super(connection);
        this.venue = venue;
        this.spool = spool;
        this.participant = participant;
        position = spool.end();
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        final String asked = logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(null);
        if (asked != null && !asked.matches("\\d{1,18}")) {
            connection.refuse("AfterExecID (9017) is no ExecID");
            return;
        }
        after = asked == null ? 0 : Long.parseLong(asked);
        position = asked == null ? position : spool.seek(after);
        final long oldest = spool.begin() == 0 ? venue.firstExecutionId() : spool.read(spool.begin()).executionId();
        if (asked != null && after + 1 < oldest) {
            connection.refuse("reports are kept from AfterExecID (9017) " + (oldest - 1) + " on");
        } else {
            super.open(logon, nextIncoming);
        }
    }

    @Override
    public void onRequest(final char type, final Message request) throws UnsupportedMessageType {
        throw new UnsupportedMessageType();
    }

    @Override
    public boolean pump() {
        if (position < spool.begin()) {
            connection.refuse("the drop copy has fallen behind what is kept");
            return false;
        }
        for (int left = ROWS_A_CYCLE; left > 0 && position < spool.end() && connection.wire().hasRoom(); left--) {
            position = spool.rowAt(position);
            final Row row = spool.read(position);
            position += row.length();
            if (row.isCopied() && row.executionId() > after
                && (participant == row.participant() || participant == Genesis.OPERATOR_PARTICIPANT)) {
                send(row.type(), row.type() == '8' ? marked(row) : row.body());
            }
        }
        return position < spool.end() && !connection.wire().isSlow();
    }

    private static String marked(final Row row) {
        return Parties.withParty(row.body(), row.session(), CLIENT_ID).add(Tags.COPY_MSG_INDICATOR, 'Y').toString();
    }
}
