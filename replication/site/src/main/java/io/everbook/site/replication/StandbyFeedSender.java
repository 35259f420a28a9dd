package io.everbook.site.replication;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.protocol.DataHeaderFlyweight;
import io.everbook.client.connection.Mtu;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.journal.RecordsRemovedException;
import io.everbook.protocol.FedRecordsEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.FeedRefusal;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Streams the journal, which contains only committed records, to one standby. Events are omitted: the standby
 * recomputes them and verifies the checksum. Used by the replication thread; it never blocks.
 */
final class StandbyFeedSender implements AutoCloseable {
    static final int BLOCK_END = MessageHeaderEncoder.ENCODED_LENGTH + FedRecordsEncoder.BLOCK_LENGTH;
    /** The longest message that any release sends. */
    static final int PACKET = 1_376;
    /** The length to which a message is filled, so that it takes one datagram at the default MTU. */
    static final int FILLED = Mtu.DEFAULT - DataHeaderFlyweight.HEADER_LENGTH;

    /** Records that may leave at once. */
    private static final int BURST = 2_048;
    /** The journal bytes after which a packet ends. The standby applies a whole packet in one duty cycle. */
    private static final int JOURNAL_BYTES_A_PACKET = 1 << 18;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[PACKET + RecordDeltaCodec.ROOM]);
    private final FedRecordsEncoder block =
        new FedRecordsEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
    private final RecordDeltaCodec deltaCodec = new RecordDeltaCodec();
    private final RecordView record = new RecordView();
    private final Aeron aeron;
    private final Path journal;
    private final Beacon.Want want;
    private final long registration;
    private final long recordNs;
    private long earnedNs = System.nanoTime();
    private long earnedAt;
    private long credit;
    private ExclusivePublication publication;
    private JournalReader reader;
    private boolean isRecordLeft;
    private boolean isOver;
    private int length;
    private long readBytes;

    /** The catch-up rate of a lagging standby is limited, because the network and the driver also carry the log. */
    StandbyFeedSender(
        final Aeron aeron, final String endpoint, final Path journal, final Beacon.Want want, final int catchUp) {
        recordNs = Math.max(1, TimeUnit.SECONDS.toNanos(1) / catchUp);
        this.aeron = aeron;
        this.journal = journal;
        this.want = want;
        block.wantId(want.id());
        registration = aeron.asyncAddExclusivePublication("aeron:udp?term-length=" + 2 * ReplicationAgent.WINDOW
            + "|mtu=" + Mtu.MAX_FRAME + "|endpoint=" + endpoint, ReplicationAgent.RECORDS);
    }

    long id() {
        return want.id();
    }

    /** Sends the available records; the journal reaches at least the given sequence. A failure ends the feed. */
    int doWork(final long sequence) {
        try {
            if (publication == null && !isOver) {
                publication = aeron.getExclusivePublication(registration);
            } else if (reader == null && !isOver && sequence >= Math.max(1, want.behind())) {
                open();
            }
            earn(sequence);
            return reader == null ? 0 : send();
        } catch (final RecordsRemovedException ex) {
            refuse(FeedRefusal.DELETED);
            return 1;
        } catch (final RuntimeException | InternalError ex) {
            isOver = true;
            throw ex;
        }
    }

    private void earn(final long sequence) {
        final long records = (System.nanoTime() - earnedNs) / recordNs;
        credit = Math.min(BURST, credit + records + Math.max(0, sequence - earnedAt));
        earnedNs += records * recordNs;
        earnedAt = sequence;
    }

    private void open() {
        reader = JournalReader.open(journal);
        reader.seek(want.behind() + 1);
        if (reader.chain() != want.chain() && reader.chain() != 0) {
            refuse(FeedRefusal.OTHER_CHAIN);
        }
    }

    private void refuse(final FeedRefusal why) {
        block.refusal(why.ordinal());
        length = BLOCK_END;
        isOver = true;
    }

    private int send() {
        int sent = 0;
        readBytes = 0;
        while (readBytes < ReplicationAgent.JOURNAL_BYTES_A_TURN
            && (length > 0 || !isOver && credit > 0 && fill()) && publication.offer(message, 0, length) > 0) {
            length = 0;
            sent++;
        }
        return sent;
    }

    private boolean fill() {
        isRecordLeft = isRecordLeft || reader.next(record);
        if (isRecordLeft) {
            block.firstSequence(record.sequence());
            length = BLOCK_END;
            deltaCodec.clear();
        }
        final long limit = readBytes + JOURNAL_BYTES_A_PACKET;
        while (isRecordLeft && readBytes < limit && put()) {
            readBytes += record.length();
            credit--;
            isRecordLeft = reader.next(record);
        }
        return length > 0;
    }

    /** False if it has to wait for the next packet. */
    private boolean put() {
        final int end = deltaCodec.put(record, message, length);
        length = end <= FILLED ? end : length;
        return end <= FILLED;
    }

    /** Drops the data in flight, which would otherwise be retransmitted without a receiver. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(
            reader, publication == null ? () -> aeron.asyncRemovePublication(registration) : publication::revoke);
    }
}
