package io.everbook.gateway.fix;

import io.everbook.engine.Genesis;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

import java.util.function.IntConsumer;

/**
 * A drop copy whose sequence numbers end with its connection. It scans the spool at the client's pace, and writes
 * nothing to the log. Runs on the gateway's thread.
 */
final class TemporaryDropCopy extends PassingService {
    private static final int ROWS_PER_CYCLE = 256;

    private final Spool spool;
    private final DropCopyOutboxes copies;
    private final int participant;
    private long position;
    private long after;

    TemporaryDropCopy(final Connection connection, final DropCopyOutboxes copies, final int participant) {
        super(connection);
        this.copies = copies;
        spool = copies.spool();
        this.participant = participant;
        position = spool.end();
    }

    @Override
    public void open(final Message logon, final IntConsumer nextIncoming) {
        final String asked = logon.getOptionalString(Tags.AFTER_EXEC_ID).orElse(null);
        if (asked != null && !asked.matches("\\d{1,18}")) {
            connection.refuse("AfterExecID (9017) is not a valid ExecID");
            return;
        }
        after = asked == null ? 0 : Long.parseLong(asked);
        position = asked == null ? position : spool.seek(after);
        if (asked != null && after < copies.keptAfter()) {
            connection.refuse("reports are kept from AfterExecID (9017) " + copies.keptAfter() + " on");
        } else {
            super.open(logon, nextIncoming);
        }
    }

    /** Continues a lasting drop copy from its first unsent row, or from now if that is null. */
    void resume(final long nextNumber, final Row unsent) {
        continueAt(nextNumber);
        // A copy follows its original in the spool, so all unsent originals are after the last row that was sent.
        position = unsent == null ? position : unsent.previous();
    }

    @Override
    public void onRequest(final char type, final Message request) throws UnsupportedMessageType {
        throw new UnsupportedMessageType();
    }

    @Override
    public boolean pump() {
        for (int left = ROWS_PER_CYCLE; left > 0 && position < spool.end() && connection.wire().hasRoom(); left--) {
            if (!spool.holds(position)) {
                connection.refuse("the drop copy has fallen behind what is kept");
                return false;
            }
            if (spool.rowAt(position) == position) {
                copy(spool.read(position));
            } else {
                position = spool.rowAt(position);
            }
        }
        return position < spool.end() && !connection.wire().isSlow();
    }

    private void copy(final Row row) {
        position += row.length();
        if (row.isCopied() && row.executionId() > after && (participant == row.participant()
            || participant == Genesis.OPERATOR_PARTICIPANT || row.type() == LossReports.NEWS)) {
            send(row.type(), DropCopy.bodyOf(row));
        }
    }
}
