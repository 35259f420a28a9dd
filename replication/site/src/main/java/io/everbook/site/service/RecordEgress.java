package io.everbook.site.service;

import io.aeron.Publication;
import io.everbook.client.compact.CompactRecords;
import io.everbook.engine.EventBuffer;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.protocol.CompactRecordsEncoder;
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
 * request. One that asks for it gets the journal's compact formats, which take a quarter of the bytes. Runs on the
 * service's thread.
 */
public final class RecordEgress {
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + LiveRecordsEncoder.BLOCK_LENGTH;
    private static final int MAX_LENGTH = CompactRecords.MAX_LENGTH;
    /** The records that a new leader repeats delay its first response, so they are limited to this length. */
    private static final int REPEATED_LENGTH = 128 * 1_024;

    private final Batch plain = new Batch();
    private final Batch compact = new Batch();
    private final CompactRecords entries = new CompactRecords();
    private final UnsafeBuffer whole = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_LENGTH));
    private final EgressPublisher.Egress egress;

    /** Creates a publisher of records without subscribers. */
    public RecordEgress(final EgressPublisher.Egress egress) {
        this.egress = egress;
        new LiveRecordsEncoder().wrapAndApplyHeader(plain.message, 0, new MessageHeaderEncoder());
        new CompactRecordsEncoder().wrapAndApplyHeader(compact.message, 0, new MessageHeaderEncoder());
    }

    /** Subscribes a connection to the records, or unsubscribes it. */
    public void follows(final long connection, final boolean isSo) {
        plain.followers.removeLong(connection);
        compact.followers.removeLong(connection);
        if (isSo) {
            plain.followers.addLong(connection);
        }
    }

    /** Sends a subscriber compact records from now on. */
    void onCompactRequest(final long connection) {
        if (plain.followers.containsLong(connection)) {
            flush();
            plain.followers.removeLong(connection);
            compact.followers.addLong(connection);
        }
    }

    private boolean hasFollowers() {
        return !plain.followers.isEmpty() || !compact.followers.isEmpty();
    }

    /** Whether the connection subscribes to the records. */
    public boolean follows(final long connection) {
        return plain.followers.containsLong(connection) || compact.followers.containsLong(connection);
    }

    /** Buffers the record that encloses the given events. */
    public void publish(final long sequence, final EventBuffer events, final int commandLength, final long checksum) {
        if (!hasFollowers()) {
            return;
        }
        final int content = RecordLayout.length(commandLength, events.eventsLength());
        add(sequence, events.buffer(), events.eventsOffset() + events.eventsLength() - content, content, checksum);
    }

    /** Buffers the newest records up to a sequence, which the previous leader may not have sent. */
    void repeat(final RecentRecords recent, final long last) {
        if (!hasFollowers()) {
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
        final int length = content + RecordLayout.CHECKSUM_LENGTH;
        final boolean fits = HEADER_LENGTH + Integer.BYTES + length <= MAX_LENGTH;
        if (fits) {
            whole.putBytes(0, buffer, offset, content);
            whole.putLong(content, checksum, ByteOrder.LITTLE_ENDIAN);
        }
        if (plain.begin(sequence, length) && fits) {
            plain.message.putBytes(plain.length, whole, 0, length);
            plain.length += length;
        }
        if (compact.begin(sequence, Integer.BYTES + length) && fits) {
            compact.length += entries.pack(whole, length, compact.message, compact.length);
        }
    }

    /** Sends the buffered records to all subscribers. */
    public void flush() {
        plain.flush();
        compact.flush();
    }

    /** Discards the buffered records. */
    public void drop() {
        plain.length = 0;
        compact.length = 0;
    }

    /** The subscribers of one form of the records, and their next message. Both forms have the same block. */
    private final class Batch {
        private final LongArrayList followers = new LongArrayList();
        private final UnsafeBuffer message = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_LENGTH));
        private final LiveRecordsEncoder block =
            new LiveRecordsEncoder().wrap(message, MessageHeaderEncoder.ENCODED_LENGTH);
        private int length;

        /** Announces a record and makes room for it. Returns false if nobody subscribes. */
        private boolean begin(final long sequence, final int room) {
            if (followers.isEmpty()) {
                return false;
            }
            if (length + room > MAX_LENGTH) {
                flush();
            }
            length = Math.max(length, HEADER_LENGTH);
            block.lastSequence(sequence);
            return true;
        }

        private void flush() {
            for (int i = 0; length > 0 && i < followers.size(); i++) {
                if (egress.offer(followers.getLong(i), message, 0, length) == Publication.ADMIN_ACTION) {
                    egress.offer(followers.getLong(i), message, 0, length);
                }
            }
            length = 0;
        }
    }
}
