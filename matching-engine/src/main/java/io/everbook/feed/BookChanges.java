package io.everbook.feed;

import io.everbook.protocol.FeedExtensionEventEncoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedDecoder;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * Updates the publisher's instruments and books and encodes the changes. The messages of an event are written
 * immediately; changed levels and best prices are written at the end of the record.
 */
final class BookChanges {
    private final List<InstrumentFeed> touched = new ArrayList<>();
    private final FeedMessages messages = new FeedMessages();
    private final RecentTrades trades = new RecentTrades();
    private final Packer[] channels;
    private final Packer top;
    private final Packer levels;
    private final Packer orders;
    private final LevelListener listener;

    /**
     * Creates it.
     *
     * @param channels packets of each channel, in the order of the channels' numbers.
     */
    BookChanges(final Packer[] channels, final LevelListener listener) {
        this.listener = listener;
        this.channels = channels;
        top = channels[0];
        levels = channels[1];
        orders = channels[2];
    }

    RecentTrades trades() {
        return trades;
    }

    void define(final InstrumentFeed feed) {
        for (final Packer channel : channels) {
            messages.instrument(channel, feed);
        }
    }

    void symbol(final InstrumentFeed feed) {
        for (final Packer channel : channels) {
            messages.symbol(channel, feed);
        }
    }

    void asset(final AssetFacts asset) {
        for (final Packer channel : channels) {
            messages.asset(channel, asset);
        }
    }

    void remove(final InstrumentFeed feed) {
        touched.remove(feed);
        for (final Packer channel : channels) {
            messages.instrumentRemoved(channel, feed);
        }
    }

    void extensionEvent(final DirectBuffer message) {
        for (final Packer channel : channels) {
            final int offset = channel.claim(FeedExtensionEventEncoder.BLOCK_LENGTH);
            channel.buffer().putBytes(offset, message, 0, message.capacity());
        }
    }

    void state(final InstrumentFeed feed) {
        for (final Packer channel : channels) {
            messages.state(channel, feed);
        }
    }

    void auction(final InstrumentFeed feed) {
        for (final Packer channel : channels) {
            messages.auction(channel, feed);
        }
    }

    void trade(
        final InstrumentFeed feed, final long timeNs, final OrderExecutedDecoder event, final Side aggressorSide) {
        final boolean isOffBook = event.liquidity() == Liquidity.OFF_BOOK;
        trades.add(feed, event.tradeId(), event.price(), isOffBook ? 0 : event.quantity(), timeNs);
        feed.traded();
        touch(feed);
        for (final Packer channel : channels) {
            messages.trade(channel, feed, event, aggressorSide);
            if (isOffBook && channel != top) {
                // An older receiver ignores the flag, and has just counted the trade.
                messages.statistics(channel, feed);
            }
        }
    }

    void correct(final InstrumentFeed feed, final TradeBustedDecoder event) {
        trades.correct(feed, event.tradeId(), event.correctedPrice());
        for (final Packer channel : channels) {
            messages.tradeBusted(channel, feed, event);
            messages.statistics(channel, feed);
        }
    }

    void add(
        final InstrumentFeed feed,
        final long orderId,
        final long displayId,
        final Side side,
        final long price,
        final long quantity) {
        feed.orders().add(orderId, displayId, side, price, quantity);
        messages.added(orders, feed, displayId, side, price, quantity);
        touch(feed, side, price);
    }

    /** Sets an order's displayed quantity. A quantity of 0 removes it from the book. */
    void show(final InstrumentFeed feed, final int order, final long quantity, final long tradeId) {
        final OrderBook book = feed.orders();
        if (quantity == 0) {
            remove(feed, order, tradeId);
        } else if (quantity != book.quantity(order)) {
            touch(feed, book.side(order), book.price(order));
            book.reduce(order, quantity);
            messages.reduced(orders, feed, book.displayId(order), quantity, tradeId);
        }
    }

    void remove(final InstrumentFeed feed, final int order, final long tradeId) {
        final OrderBook book = feed.orders();
        touch(feed, book.side(order), book.price(order));
        messages.removed(orders, feed, book.displayId(order), tradeId);
        book.remove(order);
    }

    private void touch(final InstrumentFeed feed, final Side side, final long price) {
        feed.touchedPrices(side).add(price);
        touch(feed);
    }

    private void touch(final InstrumentFeed feed) {
        if (feed.touch()) {
            touched.add(feed);
        }
    }

    void endRecord() {
        for (int i = 0; i < touched.size(); i++) {
            publish(touched.get(i));
        }
        touched.clear();
    }

    private void publish(final InstrumentFeed feed) {
        publishLevels(feed, Side.BUY);
        publishLevels(feed, Side.SELL);
        if (feed.hasTraded()) {
            messages.statistics(top, feed);
        }
        if (feed.top().update(feed.orders().levels())) {
            messages.top(top, feed);
        }
        feed.endRecord();
    }

    private void publishLevels(final InstrumentFeed feed, final Side side) {
        final InstrumentFeed.Prices prices = feed.touchedPrices(side);
        for (int i = 0; i < prices.count(); i++) {
            publishLevel(feed, side, prices.price(i));
        }
    }

    private void publishLevel(final InstrumentFeed feed, final Side side, final long price) {
        final PriceLevels now = feed.orders().levels().side(side);
        final PriceLevels published = feed.published().side(side);
        final int place = now.find(price);
        final int publishedPlace = published.find(price);
        final long quantity = place == PriceLevels.NONE ? 0 : now.quantity(place);
        final int count = place == PriceLevels.NONE ? 0 : now.count(place);
        final boolean same = publishedPlace == PriceLevels.NONE
            ? count == 0
            : published.quantity(publishedPlace) == quantity && published.count(publishedPlace) == count;
        if (!same) {
            published.set(price, quantity, count);
            messages.level(levels, feed, side, price, quantity, count);
            listener.onLevel(feed.facts().id(), side, price, quantity, count, publishedPlace == PriceLevels.NONE);
        }
    }
}
