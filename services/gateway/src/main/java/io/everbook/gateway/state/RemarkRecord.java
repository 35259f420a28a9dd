package io.everbook.gateway.state;

import io.everbook.api.EventCursor;
import io.everbook.api.JournalRecord;
import io.everbook.api.Memos;
import io.everbook.protocol.CommandHeaderDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.MessageHeaderDecoder;

/**
 * The record of a GatewayRemark. Any client can send that command, so only an accepted one may be trusted.
 *
 * @param ticket identifies the remark; a gateway writes it in place of the send time.
 */
public record RemarkRecord(long ticket, boolean isAccepted, Memo memo) {
    /** Returns null if the record holds another command. */
    public static RemarkRecord of(final JournalRecord record) {
        final MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(record.buffer(), record.commandOffset());
        if (record.commandLength() < message.encodedLength() + GatewayRemarkDecoder.BLOCK_LENGTH
            || message.templateId() != GatewayRemarkDecoder.TEMPLATE_ID) {
            return null;
        }
        final CommandHeaderDecoder header =
            new CommandHeaderDecoder().wrap(record.buffer(), record.commandOffset() + message.encodedLength());
        // Before logic version 7, the unknown command of a session is rejected instead of refused.
        boolean isAccepted = header.session() == 0;
        final EventCursor events = new EventCursor();
        for (events.wrap(record); events.next();) {
            isAccepted &= events.templateId() != CommandRefusedDecoder.TEMPLATE_ID;
        }
        final byte[] memo = Memos.of(record);
        return new RemarkRecord(header.sendTimeNs(), isAccepted, memo == null ? new Memo() : new Memo(memo));
    }
}
