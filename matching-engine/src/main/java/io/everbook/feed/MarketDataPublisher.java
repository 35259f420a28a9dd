package io.everbook.feed;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalReader;
import io.everbook.api.JournalRecord;
import io.everbook.protocol.FeedChannel;
import org.agrona.DirectBuffer;

import java.nio.file.Path;

/**
 * Tails a journal and publishes its market data. It sends live packets and heartbeats, and serves requests for
 * retransmissions, snapshots and past trades. It can run in any process on any site, and always produces the same
 * packets.
 *
 * <p>A snapshot is encoded completely, between two records, when it is first requested. If the books are so large that
 * this delays live data, run a second publisher to serve requests. The publisher is not thread-safe. In steady state it
 * allocates only for a snapshot that is larger than all earlier ones.
 */
public final class MarketDataPublisher {
    /** The default size of each channel's retransmission buffer, in bytes. */
    public static final int RETRANSMISSION_BYTES_DEFAULT = 16 << 20;

    private final JournalReader reader;
    private final MarketDataBuilder builder;
    private final FeedResponder responder;
    private final PacketSink live;
    private boolean silent;

    /**
     * Creates a publisher that starts at the journal's first record unless {@link #restore} is called.
     *
     * @param reader a reader at the journal's first record, which the caller must close.
     * @param partition the journal's partition id.
     * @param live receives the packets for all subscribers.
     */
    public MarketDataPublisher(final JournalReader reader, final int partition, final PacketSink live) {
        this(reader, partition, RETRANSMISSION_BYTES_DEFAULT, live);
    }

    /**
     * Creates a publisher with a given size of retransmission buffer.
     *
     * @param reader a reader at the journal's first record, which the caller must close.
     * @param partition the journal's partition id.
     * @param retransmissionBytes the buffer size for each channel in bytes, a power of two.
     * @param live receives the packets for all subscribers.
     */
    public MarketDataPublisher(
        final JournalReader reader, final int partition, final int retransmissionBytes, final PacketSink live) {
        this.reader = reader;
        this.live = live;
        builder = new MarketDataBuilder(partition, this::publish);
        responder = new FeedResponder(builder, reader, partition, retransmissionBytes);
    }

    /**
     * Saves the publisher's state atomically and syncs the file. With a registered reader, the caller commits the
     * reader's position afterwards.
     *
     * @param file the file to create or replace.
     * @throws EverbookException if the file cannot be written.
     */
    public void save(final Path file) {
        SavedFeed.write(builder, file);
    }

    /**
     * Resumes from a saved state. Call it before any record is read. Earlier packets cannot be retransmitted.
     *
     * @param file a file that {@link #save} wrote.
     * @throws EverbookException if the file is damaged or belongs to another journal.
     */
    public void restore(final Path file) {
        SavedFeed.read(file, builder);
        responder.restore();
        reader.seek(builder.sequence());
        final JournalRecord record = reader.next();
        if (record == null || record.checksum() != builder.chain()) {
            throw new EverbookException(file + " was not saved from this journal, which has a different record "
                + builder.sequence() + ": remove it, and restart from the journal's first record");
        }
    }

    /**
     * Applies the available records without publishing them, but keeps their packets for retransmission. Call it before
     * {@link #poll} when the publisher starts on an exchange that is already running.
     *
     * @param limit the maximum number of records to read.
     * @return the number of records read, which is below the limit at the end of the journal.
     */
    public int catchUp(final int limit) {
        silent = true;
        try {
            return poll(limit);
        } finally {
            silent = false;
        }
    }

    /**
     * Applies the available records and publishes their packets.
     *
     * @param limit the maximum number of records to read.
     * @return the number of records read.
     */
    public int poll(final int limit) {
        int taken = 0;
        while (taken < limit) {
            final JournalRecord record = reader.next();
            if (record == null) {
                break;
            }
            builder.onRecord(record);
            taken++;
        }
        return taken;
    }

    /** Publishes a heartbeat on every channel. Call it at a fixed interval, regardless of other traffic. */
    public void heartbeat() {
        builder.heartbeat(FeedChannel.TOP, live);
        builder.heartbeat(FeedChannel.LEVELS, live);
        builder.heartbeat(FeedChannel.ORDERS, live);
    }

    /**
     * Serves a request for a retransmission, a snapshot or past trades.
     *
     * @param buffer the buffer that holds the message.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param answer receives the packets for the requester.
     * @return false if the message is not a valid request for this partition.
     */
    public boolean onRequest(final DirectBuffer buffer, final int offset, final int length, final PacketSink answer) {
        return responder.onRequest(buffer, offset, length, answer);
    }

    /** {@return the sequence of the last applied record, or 0 if there is none} */
    public long sequence() {
        return builder.sequence();
    }

    private void publish(
        final FeedChannel channel, final DirectBuffer buffer, final int offset, final int length) {
        responder.hold(channel, buffer, offset, length);
        if (!silent) {
            live.packet(channel, buffer, offset, length);
        }
    }
}
