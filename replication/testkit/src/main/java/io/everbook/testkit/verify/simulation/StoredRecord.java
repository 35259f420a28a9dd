package io.everbook.testkit.verify.simulation;

import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.site.protocol.JournalEnd;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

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

    boolean is(final int templateId) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0).templateId() == templateId;
    }
}
