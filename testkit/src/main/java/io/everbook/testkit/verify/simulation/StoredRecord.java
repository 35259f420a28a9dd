package io.everbook.testkit.verify.simulation;

import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.CancelWithdrawalDecoder;
import io.everbook.protocol.ClientOrderIdDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.protocol.BranchChoice;
import io.everbook.site.protocol.JournalEnd;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.UUID;

/**
 * A record of a simulated journal.
 *
 * @param origin the checksum of the first record of its generation, which identifies that for the checks.
 */
record StoredRecord(
    JournalEnd end, long exchange, long origin, long timeNs, long connection, byte[] command, List<Event> events) {

    static final Chain<StoredRecord> EMPTY_JOURNAL =
        Chain.empty(new StoredRecord(JournalEnd.EMPTY, 0, 0, 0, 0, null, List.of()));

    /** An event. The number is 0 for a signal, and {@code answers} is 0 unless the event decides a command. */
    record Event(int session, long number, long answers, byte[] bytes) {
    }

    /** The request id that a command cancels, or null if it is not a CancelWithdrawal. */
    static UUID cancelledRequest(final byte[] command) {
        if (templateOf(command) != CancelWithdrawalDecoder.TEMPLATE_ID) {
            return null;
        }
        final ClientOrderIdDecoder id = new CancelWithdrawalDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderDecoder()).requestId();
        return new UUID(id.high(), id.low());
    }

    boolean is(final int templateId) {
        return templateOf(command) == templateId;
    }

    boolean isHousekeeping() {
        return BranchChoice.isHousekeeping(templateOf(command));
    }

    void applyTo(final MatchingEngine engine, final EventBuffer output) {
        engine.apply(end.sequence(), timeNs, connection, new UnsafeBuffer(command), 0, command.length, output);
    }

    private static int templateOf(final byte[] command) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0).templateId();
    }
}
