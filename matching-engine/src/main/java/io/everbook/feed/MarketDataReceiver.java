package io.everbook.feed;

import io.everbook.api.internal.CallGuard;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedHeartbeatDecoder;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.protocol.FeedSnapshotPacketDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MissedTradesDecoder;
import io.everbook.protocol.RetransmissionRefusedDecoder;
import org.agrona.DirectBuffer;

/**
 * Rebuilds order books from one market data channel, over a transport that may lose, duplicate or reorder packets. It
 * joins from a snapshot, requests missing packets, and applies each packet once and in order, so its books match the
 * engine's displayed books at {@link #sequence()}. Packets are identical on all sites and may come from any of them.
 * The receiver reports when its source stops sending, and can fetch the trades of a long gap.
 *
 * <p>One thread passes in the received packets and calls {@link #poll} in its duty cycle. The receiver reads no clock,
 * never blocks, and does not allocate in steady state. It ignores data that does not belong to its channel. A call
 * that would change it while another thread does so throws, and has no effect.
 */
public final class MarketDataReceiver {
    private static final int WINDOW = 1024;
    private static final int UNKNOWN = -1;

    private final CallGuard guard = CallGuard.of("the market data receiver");
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FeedPacketDecoder packet = new FeedPacketDecoder();
    private final FeedHeartbeatDecoder heartbeat = new FeedHeartbeatDecoder();
    private final FeedSnapshotPacketDecoder part = new FeedSnapshotPacketDecoder();
    private final RetransmissionRefusedDecoder refused = new RetransmissionRefusedDecoder();
    private final MissedTradesDecoder missedTrades = new MissedTradesDecoder();
    private final PacketWindow window = new PacketWindow(WINDOW);
    private final ReceiverCounts counts = new ReceiverCounts();
    private final int partition;
    private final FeedChannel channel;
    private final MarketDataListener listener;
    private final FeedBooks books;
    private final MissingPackets missing;
    private final SnapshotParts snapshot;
    private final SourceWatch source;
    private final DeliveredTrades delivered = new DeliveredTrades();
    private final TradeFetch trades;
    private ReceiverState state = ReceiverState.JOINING;
    private int generation = UNKNOWN;
    private long sequence;
    private long next = 1;
    private long highest;

    /**
     * Creates a receiver without books, which starts to join on the first {@link #poll}.
     *
     * @param partition the partition id.
     * @param channel the channel to receive.
     * @param times the timeouts and the retry limit.
     * @param listener receives the messages.
     * @param requests sends requests to a publisher of the channel.
     */
    public MarketDataReceiver(
        final int partition,
        final FeedChannel channel,
        final ReceiverTimes times,
        final MarketDataListener listener,
        final PacketSink requests) {
        this.partition = partition;
        this.channel = channel;
        this.listener = listener;
        final FeedRequests encoded = new FeedRequests(partition, channel, requests);
        books = new FeedBooks(channel, listener);
        missing = new MissingPackets(times, encoded, window, counts);
        snapshot = new SnapshotParts(times, encoded, counts);
        source = new SourceWatch(times.silenceNs());
        trades = new TradeFetch(times, encoded, listener);
    }

    /**
     * Handles a live or retransmitted packet, a snapshot part, a heartbeat, fetched trades or a refusal.
     *
     * @param buffer the buffer that holds the message.
     * @param offset the offset of the message header.
     * @param length the message length in bytes, including the header.
     * @param nowNs the time of a monotonic clock, in nanoseconds.
     * @return false if the message was ignored because it does not belong to this channel.
     */
    public boolean onPacket(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        guard.enter();
        try {
            return receive(buffer, offset, length, nowNs);
        } finally {
            guard.leave();
        }
    }

    private boolean receive(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (!FeedInput.isMessage(header, buffer, offset, length)) {
            return false;
        }
        if (FeedInput.is(header, FeedPacketDecoder.TEMPLATE_ID, FeedPacketDecoder.BLOCK_LENGTH)) {
            packet.wrapAndApplyHeader(buffer, offset, header);
            return isMine(packet.partition(), packet.channelRaw()) && onFeedPacket(buffer, offset, length, nowNs);
        }
        if (FeedInput.is(header, FeedHeartbeatDecoder.TEMPLATE_ID, FeedHeartbeatDecoder.BLOCK_LENGTH)) {
            heartbeat.wrapAndApplyHeader(buffer, offset, header);
            return isMine(heartbeat.partition(), heartbeat.channelRaw()) && onHeartbeat(nowNs);
        }
        if (FeedInput.is(header, FeedSnapshotPacketDecoder.TEMPLATE_ID, FeedSnapshotPacketDecoder.BLOCK_LENGTH)) {
            part.wrapAndApplyHeader(buffer, offset, header);
            return isMine(part.partition(), part.channelRaw()) && onPart(buffer, offset, length, nowNs);
        }
        if (FeedInput.is(header, RetransmissionRefusedDecoder.TEMPLATE_ID, RetransmissionRefusedDecoder.BLOCK_LENGTH)) {
            refused.wrapAndApplyHeader(buffer, offset, header);
            return isMine(refused.partition(), refused.channelRaw()) && onRefused(nowNs);
        }
        if (FeedInput.is(header, MissedTradesDecoder.TEMPLATE_ID, MissedTradesDecoder.BLOCK_LENGTH)) {
            missedTrades.wrapAndApplyHeader(buffer, offset, header);
            return isMine(missedTrades.partition(), missedTrades.channelRaw())
                && onMissedTrades(buffer, offset, length, nowNs);
        }
        return false;
    }

    private boolean isMine(final int ofPartition, final short ofChannel) {
        return ofPartition == partition && ofChannel == channel.value();
    }

    private boolean onFeedPacket(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (isOfThisGeneration(packet.epoch(), packet.generationPacket(), nowNs)) {
            final long number = packet.packetNumber();
            highest = Math.max(highest, number);
            if (state != ReceiverState.JOINING) {
                take(number, buffer, offset, length, nowNs);
                settle(nowNs);
            }
        }
        return true;
    }

    private void take(
        final long number, final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (number < next) {
            counts.repeated++;
        } else if (number > next) {
            window.put(next, number, buffer, offset, length);
        } else {
            apply(buffer, offset, length, nowNs);
            while (state != ReceiverState.JOINING && window.holds(next)) {
                apply(window.bytes(), window.offset(next), window.length(next), nowNs);
            }
        }
    }

    private void apply(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        packet.wrapAndApplyHeader(buffer, offset, header);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        final boolean fits = books.apply(buffer, body, offset + length, packet.timeNs());
        delivered.packet(packet.sequence(), books.takeTrades(), fits && packet.flags().endOfEvent());
        if (fits) {
            next++;
            counts.applied++;
            sequence = packet.sequence();
            if (packet.flags().endOfEvent()) {
                listener.onEndOfEvent(sequence, packet.timeNs());
            }
        } else {
            join("packet " + next + " is inconsistent with the books", next, nowNs);
        }
    }

    private boolean onHeartbeat(final long nowNs) {
        if (isOfThisGeneration(heartbeat.epoch(), heartbeat.generationPacket(), nowNs)) {
            highest = Math.max(highest, heartbeat.lastPacketNumber());
            settle(nowNs);
            if (state == ReceiverState.FOLLOWING && heartbeat.lastPacketNumber() == next - 1) {
                sequence = Math.max(sequence, heartbeat.sequence());
                delivered.through(sequence);
            }
        }
        return true;
    }

    private boolean onPart(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        if (isOfThisGeneration(part.epoch(), part.generationPacket(), nowNs) && state == ReceiverState.JOINING) {
            if (snapshot.begins(part.packetNumber())) {
                books.reset();
            }
            snapshot.keep(part.packetNumber(), part.index(), buffer, offset, length);
            while (state == ReceiverState.JOINING && snapshot.holdsNext()) {
                applyPart(snapshot.bytes(), snapshot.nextOffset(), snapshot.nextLength(), nowNs);
            }
        }
        return true;
    }

    private void applyPart(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        part.wrapAndApplyHeader(buffer, offset, header);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (!books.applySnapshot(buffer, body, offset + length, part.timeNs())) {
            join("part " + part.index() + " of snapshot " + part.packetNumber() + " cannot be read", 0, nowNs);
        } else if (snapshot.endsWith(part.index(), part.count(), nowNs)) {
            joined(nowNs);
        }
    }

    private void joined(final long nowNs) {
        counts.snapshots++;
        highest = snapshot.packetNumber();
        next = highest + 1;
        sequence = part.sequence();
        window.clear();
        state(ReceiverState.FOLLOWING, "a snapshot is applied");
        listener.onEndOfEvent(sequence, part.timeNs());
        settle(nowNs);
        final long from = delivered.skipTo(sequence);
        if (from > 0 && from <= sequence) {
            listener.onTradesMissed(from, sequence);
        }
    }

    private boolean onMissedTrades(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        onSourceActive(nowNs);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        trades.onTrades(missedTrades, buffer, body, offset + length, nowNs);
        return true;
    }

    private boolean onRefused(final long nowNs) {
        onSourceActive(nowNs);
        if (state == ReceiverState.RECOVERING && refused.firstHeld() > next) {
            join("packet " + next + " is no longer available", next, nowNs);
        }
        return true;
    }

    private boolean isOfThisGeneration(final long epoch, final long generationPacket, final long nowNs) {
        final int theirs = Generation.of(epoch);
        if (theirs >= generation) {
            onSourceActive(nowNs);
        }
        if (theirs > generation) {
            final boolean first = generation == UNKNOWN;
            generation = theirs;
            if (!first) {
                beginGeneration(generationPacket, nowNs);
            }
        }
        counts.outdated += theirs < generation ? 1 : 0;
        return theirs == generation;
    }

    private void beginGeneration(final long generationPacket, final long nowNs) {
        window.clear();
        highest = next - 1;
        if (state == ReceiverState.JOINING) {
            highest = 0;
            snapshot.begin(0, nowNs);
        } else if (next > generationPacket) {
            highest = 0;
            delivered.forget();
            join("packets from " + generationPacket + " on are void: they were lost in a promotion", 0, nowNs);
        }
    }

    private void settle(final long nowNs) {
        if (state == ReceiverState.FOLLOWING && highest >= next) {
            counts.gaps++;
            missing.begin(next, nowNs);
            state(ReceiverState.RECOVERING, "a packet is missing");
        } else if (state == ReceiverState.RECOVERING && highest < next) {
            state(ReceiverState.FOLLOWING, "nothing is missing any more");
        } else if (state == ReceiverState.RECOVERING) {
            missing.progress(next, nowNs);
        }
    }

    /**
     * Sends any requests for missing data that are due, and checks for missed heartbeats.
     *
     * @param nowNs the time of the clock used for {@link #onPacket}.
     * @return the amount of work done, which is 0 if no request was due.
     */
    public int poll(final long nowNs) {
        guard.enter();
        try {
            if (source.isFoundSilent(nowNs)) {
                listener.onReceiverState(
                    state, ReceiverState.STALE, source.inWords(nowNs) + ", delivered through sequence " + sequence);
            }
            return ask(nowNs) + (trades.ask(nowNs) ? 1 : 0);
        } finally {
            guard.leave();
        }
    }

    private int ask(final long nowNs) {
        if (state == ReceiverState.RECOVERING && missing.isDue(nowNs)) {
            if (missing.ask(next, highest, nowNs)) {
                return 1;
            }
            join("packet " + next + " was requested but not retransmitted", next, nowNs);
        }
        return state == ReceiverState.JOINING && snapshot.ask(nowNs) ? 1 : 0;
    }

    private void join(final String why, final long notBefore, final long nowNs) {
        snapshot.begin(notBefore, nowNs);
        state(ReceiverState.JOINING, why);
    }

    private void onSourceActive(final long nowNs) {
        if (source.onMessage(nowNs)) {
            listener.onReceiverState(ReceiverState.STALE, state, "its source is sending again");
        }
    }

    /** Changes the internal state. The visible state stays STALE until the source sends again. */
    private void state(final ReceiverState newState, final String why) {
        final ReceiverState before = state;
        state = newState;
        if (!source.isSilent()) {
            listener.onReceiverState(before, newState, why);
        }
    }

    /**
     * Requests past trades from a publisher's journal. Use it for the range that
     * {@link MarketDataListener#onTradesMissed} reports, or after a restart for the records since the last one that you
     * stored. The trades arrive at {@link MarketDataListener#onMissedTrade}, interleaved with live data. Several
     * fetches run one after another.
     *
     * @param fromSequence the first sequence, at least 1.
     * @param toSequence the last sequence, at most {@link #sequence()}; later trades arrive live.
     * @throws IllegalArgumentException if the range is invalid.
     */
    public void fetchTrades(final long fromSequence, final long toSequence) {
        guard.enter();
        try {
            if (fromSequence < 1 || toSequence < fromSequence || toSequence > sequence) {
                throw new IllegalArgumentException("trades can be fetched for sequences 1 to " + sequence + ", not for "
                    + fromSequence + " to " + toSequence);
            }
            trades.add(fromSequence, delivered.deliveredOf(fromSequence), toSequence);
        } finally {
            guard.leave();
        }
    }

    /** {@return the receiver's state} */
    public ReceiverState state() {
        return source.isSilent() ? ReceiverState.STALE : state;
    }

    /**
     * Returns when the last message arrived from the source.
     *
     * @return the time passed to {@link #onPacket}, or {@link Long#MIN_VALUE} if none has arrived.
     */
    public long lastHeardNs() {
        return source.receivedNs();
    }

    /**
     * {@return the sequence of the last record that the books reflect, or 0 before the first snapshot} A record of
     * several packets is reflected only in part until {@link MarketDataListener#onEndOfEvent}.
     */
    public long sequence() {
        return sequence;
    }

    /** {@return the number of the last applied packet, or 0 if there is none} */
    public long packetNumber() {
        return next - 1;
    }

    /**
     * Looks up an instrument.
     *
     * @param id the instrument id.
     * @return a live view that is valid until the books are reset, or null if the instrument is unknown.
     */
    public FollowedInstrument instrument(final int id) {
        return books.instrument(id);
    }

    /**
     * Looks up an asset.
     *
     * @param id the asset id.
     * @return its name and decimals, or null if it has no name.
     */
    public AssetFacts asset(final int id) {
        return books.asset(id);
    }

    /** {@return a live view of the receiver's counters} */
    public ReceiverCounts counts() {
        return counts;
    }
}
