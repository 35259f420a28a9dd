package io.everbook.feed;

import io.everbook.api.SetBustWindow;
import io.everbook.api.Xxh64;
import io.everbook.protocol.AuctionStage;
import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.FeedSavedBustWindowEncoder;
import io.everbook.protocol.FeedSavedEncoder;
import io.everbook.protocol.FeedSavedInstrumentEncoder;
import io.everbook.protocol.FeedSavedOrderEncoder;
import io.everbook.protocol.FeedSavedTradeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Encodes what a {@link SavedFeed} file holds. */
final class SavedFeedPacker extends Packer {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final FeedSavedEncoder saved = new FeedSavedEncoder();
    private final FeedSavedInstrumentEncoder sequences = new FeedSavedInstrumentEncoder();
    private final FeedSavedOrderEncoder order = new FeedSavedOrderEncoder();
    private final FeedSavedTradeEncoder trade = new FeedSavedTradeEncoder();
    private final FeedMessages messages = new FeedMessages();
    private final byte[] part = new byte[MAX_LENGTH];
    private final Xxh64.Streaming hash = new Xxh64.Streaming();
    private final OutputStream out;
    private final MarketDataBuilder builder;
    private final RecordPacker top;
    private final RecordPacker levels;
    private final RecordPacker orders;

    SavedFeedPacker(final MarketDataBuilder builder, final OutputStream out) {
        super(FeedChannel.ORDERS, FeedSavedEncoder.BLOCK_LENGTH);
        this.builder = builder;
        this.out = out;
        top = builder.channel(FeedChannel.TOP);
        levels = builder.channel(FeedChannel.LEVELS);
        orders = builder.channel(FeedChannel.ORDERS);
    }

    void pack() throws IOException {
        builder.books().assets().values().forEach(asset -> messages.asset(this, asset));
        builder.instruments().forEach(this::add);
        builder.books().publicEvents().packAll(this);
        final RecentTrades trades = builder.books().trades();
        if (trades.window() != SetBustWindow.DEFAULT_TRADES) {
            final int offset = claim(FeedSavedBustWindowEncoder.BLOCK_LENGTH);
            new FeedSavedBustWindowEncoder().wrapAndApplyHeader(buffer(), offset, messageHeader)
                .trades(trades.window()).pad1(0);
        }
        for (int i = 0; i < trades.count(); i++) {
            final int offset = claim(FeedSavedTradeEncoder.BLOCK_LENGTH);
            trades.encode(i, trade.wrapAndApplyHeader(buffer(), offset, messageHeader));
        }
        flush(true);
        out.write(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(hash.getValue()).array());
        out.flush();
    }

    private void add(final InstrumentFeed feed) {
        messages.instrument(this, feed);
        messages.state(this, feed);
        messages.statistics(this, feed, feed.settled());
        if (feed.facts().auction().stage() != AuctionStage.NULL_VAL) {
            messages.auction(this, feed);
        }
        addSequences(feed);
        addOrders(feed, Side.BUY);
        addOrders(feed, Side.SELL);
    }

    private void addSequences(final InstrumentFeed feed) {
        final int offset = claim(FeedSavedInstrumentEncoder.BLOCK_LENGTH);
        sequences.wrapAndApplyHeader(buffer(), offset, messageHeader)
            .topSequence(feed.sequence(FeedChannel.TOP))
            .levelsSequence(feed.sequence(FeedChannel.LEVELS))
            .ordersSequence(feed.sequence(FeedChannel.ORDERS))
            .instrument(feed.facts().id())
            .pad1(0);
    }

    private void addOrders(final InstrumentFeed feed, final Side side) {
        final OrderBook book = feed.orders();
        final PriceLevels prices = book.levels().side(side);
        for (int place = prices.depth() - 1; place >= 0; place--) {
            for (int slot = prices.head(place); slot != OrderBook.NONE; slot = book.next(slot)) {
                addOrder(feed, book, slot);
            }
        }
    }

    private void addOrder(final InstrumentFeed feed, final OrderBook book, final int slot) {
        final int offset = claim(FeedSavedOrderEncoder.BLOCK_LENGTH);
        order.wrapAndApplyHeader(buffer(), offset, messageHeader)
            .orderId(book.id(slot))
            .displayId(book.displayId(slot))
            .price(book.price(slot))
            .quantity(book.quantity(slot))
            .instrument(feed.facts().id())
            .side(book.side(slot))
            .pad1((short) 0)
            .pad2(0);
    }

    @Override
    long sequence(final InstrumentFeed instrument) {
        return instrument.sequence(channel());
    }

    @Override
    void complete(final int length, final boolean last) {
        saved.wrapAndApplyHeader(buffer(), 0, messageHeader)
            .sequence(builder.sequence())
            .chain(builder.chain())
            .timeNs(orders.timeNs())
            .epoch(orders.epoch())
            .topPacket(top.packetNumber())
            .levelsPacket(levels.packetNumber())
            .ordersPacket(orders.packetNumber())
            .topGeneration(top.generationPacket())
            .levelsGeneration(levels.generationPacket())
            .ordersGeneration(orders.generationPacket())
            .partition(builder.partition())
            .length(length);
        buffer().getBytes(0, part, 0, length);
        hash.update(part, 0, length);
        try {
            out.write(part, 0, length);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
