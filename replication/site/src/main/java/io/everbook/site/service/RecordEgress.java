package io.everbook.site.service;

import io.aeron.Publication;
import io.everbook.engine.EventBuffer;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.LiveRecordsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Sends every record from the leader to the connections whose keys may read the journal. Like {@link EgressPublisher},
 * it batches while more is committed and drops what cannot be sent at once. A subscriber fills gaps with a copy
 * request. Runs on the service's thread.
 */
public final class RecordEgress {
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + LiveRecordsEncoder.BLOCK_LENGTH;
    private static final int MAX_LENGTH = 16 * 1_024;
    /** The records that a new leader repeats delay its first response, so they are limited to this length. */
    private static final int REPEATED_LENGTH = 128 * 1_024;

    private final LongArrayList followers = new LongArrayList();
    private final UnsafeBuffer message = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_LENGTH));
    private final LiveRecordsEncoder header =
        new LiveRecordsEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
    private final EgressPublisher.Egress egress;
    private int length;

    /** Creates a publisher of records without subscribers. */
    public RecordEgress(final EgressPublisher.Egress egress) {
        this.egress = egress;
    }

    /** Subscribes a connection to the records, or unsubscribes it. */
    public void follows(final long connection, final boolean isSo) {
        followers.removeLong(connection);
        if (isSo) {
            followers.addLong(connection);
        }
    }

    /** Whether the connection subscribes to the records. */
    public boolean follows(final long connection) {
        return followers.containsLong(connection);
    }

    /** Buffers the record that encloses the given events. */
    public void publish(final long sequence, final EventBuffer events, final int commandLength, final long checksum) {
        if (followers.isEmpty()) {
            return;
        }
        final int content = RecordLayout.length(commandLength, events.eventsLength());
        add(sequence, events.buffer(), events.eventsOffset() + events.eventsLength() - content, content, checksum);
    }

    /** Buffers the newest records up to a sequence, which the previous leader may not have sent. */
    void repeat(final RecentRecords recent, final long last) {
        if (followers.isEmpty()) {
            return;
        }
        long first = last + 1;
        for (int total = 0; total < REPEATED_LENGTH && recent.find(first - 1) != null;) {
            total += recent.find(--first).length();
        }
        for (long sequence = first; sequence <= last; sequence++) {
            final RecordView record = recent.find(sequence);
            add(sequence, record.buffer(), record.offset(), record.length() - RecordLayout.CHECKSUM_LENGTH,
                record.checksum());
        }
    }

    private void add(
        final long sequence, final DirectBuffer buffer, final int offset, final int content, final long checksum) {
        final int whole = content + RecordLayout.CHECKSUM_LENGTH;
        if (length + whole > MAX_LENGTH) {
            flush();
        }
        length = Math.max(length, HEADER_LENGTH);
        header.lastSequence(sequence);
        if (length + whole <= MAX_LENGTH) {
            message.putBytes(length, buffer, offset, content);
            message.putLong(length + content, checksum, ByteOrder.LITTLE_ENDIAN);
            length += whole;
        }
    }

    /** Sends the buffered records to all subscribers. */
    public void flush() {
        for (int i = 0; length > 0 && i < followers.size(); i++) {
            if (egress.offer(followers.getLong(i), message, 0, length) == Publication.ADMIN_ACTION) {
                egress.offer(followers.getLong(i), message, 0, length);
            }
        }
        drop();
    }

    /** Discards the buffered records. */
    public void drop() {
        length = 0;
    }
}
