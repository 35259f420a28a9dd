package io.everbook.feed;

import io.everbook.protocol.AuctionStage;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedSnapshotPacketEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Takes snapshots of one channel, at the end of a record. */
final class SnapshotPacker extends Packer {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final FeedSnapshotPacketEncoder packet = new FeedSnapshotPacketEncoder();
    private final FeedMessages messages = new FeedMessages();
    private final RecordPacker state;
    private final List<InstrumentFeed> instruments;
    private final Map<Integer, AssetFacts> assets;
    private final PublicEvents publicEvents;
    private final BiConsumer<Integer, AssetFacts> addAsset = (id, asset) -> add(asset);
    private FrozenSnapshot to;

    SnapshotPacker(final RecordPacker state, final BookKeeper books) {
        super(state.channel(), FeedSnapshotPacketEncoder.BLOCK_LENGTH);
        this.state = state;
        instruments = books.instruments();
        assets = books.assets();
        publicEvents = books.publicEvents();
    }

    void take(final FrozenSnapshot snapshot) {
        to = snapshot;
        to.begin();
        assets.forEach(addAsset);
        for (int i = 0; i < instruments.size(); i++) {
            add(instruments.get(i));
        }
        publicEvents.packAll(this);
        flush(true);
        to.conclude(state.packetNumber());
    }

    private void add(final AssetFacts asset) {
        if (!asset.name().isEmpty()) {
            messages.asset(this, asset);
        }
    }

    private void add(final InstrumentFeed feed) {
        messages.instrument(this, feed);
        messages.state(this, feed);
        messages.statistics(this, feed);
        if (feed.facts().auction().stage() != AuctionStage.NULL_VAL) {
            messages.auction(this, feed);
        }
        if (channel() == FeedChannel.TOP) {
            messages.top(this, feed);
        } else if (channel() == FeedChannel.LEVELS) {
            addLevels(feed, Side.BUY);
            addLevels(feed, Side.SELL);
        } else {
            addOrders(feed, Side.BUY);
            addOrders(feed, Side.SELL);
        }
    }

    private void addLevels(final InstrumentFeed feed, final Side side) {
        final PriceLevels levels = feed.published().side(side);
        for (int place = levels.depth() - 1; place >= 0; place--) {
            messages.level(this, feed, side, levels.price(place), levels.quantity(place), levels.count(place));
        }
    }

    private void addOrders(final InstrumentFeed feed, final Side side) {
        final OrderBook book = feed.orders();
        final PriceLevels levels = book.levels().side(side);
        for (int place = levels.depth() - 1; place >= 0; place--) {
            for (int order = levels.head(place); order != OrderBook.NONE; order = book.next(order)) {
                messages.added(
                    this, feed, book.displayId(order), side, book.price(order), book.quantity(order));
            }
        }
    }

    @Override
    boolean hasStatistics() {
        return state.hasStatistics();
    }

    @Override
    long sequence(final InstrumentFeed instrument) {
        return instrument.sequence(channel());
    }

    @Override
    void complete(final int length, final boolean last) {
        packet.wrapAndApplyHeader(buffer(), 0, messageHeader)
            .packetNumber(state.packetNumber())
            .sequence(state.sequence())
            .timeNs(state.timeNs())
            .epoch(state.epoch())
            .generationPacket(state.generationPacket())
            .index(to.count())
            .count(0)
            .partition(state.partition())
            .channel(channel())
            .pad1((short) 0)
            .pad2(0);
        to.add(buffer(), length);
    }
}
