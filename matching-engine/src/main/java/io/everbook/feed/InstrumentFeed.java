package io.everbook.feed;

import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.Side;

import java.util.Arrays;

/** The publisher's state of one instrument: its current book, and what each channel has published about it. */
final class InstrumentFeed {
    private static final int CHANNELS = 4;

    private final InstrumentFacts facts;
    private final DayStatistics settled = new DayStatistics();
    private final OrderBook orders = new OrderBook();
    private final Levels published = new Levels();
    private final Top top = new Top();
    private final Prices touchedBids = new Prices();
    private final Prices touchedAsks = new Prices();
    private final long[] sequences = new long[CHANNELS];
    private boolean touched;
    private boolean traded;

    InstrumentFeed(final int id) {
        facts = new InstrumentFacts(id);
    }

    InstrumentFacts facts() {
        return facts;
    }

    /** Figures of the trades that cannot be busted any more. */
    DayStatistics settled() {
        return settled;
    }

    OrderBook orders() {
        return orders;
    }

    /** Returns the levels as last published on the LEVELS channel. */
    Levels published() {
        return published;
    }

    /** Returns the best bid and offer as last published on the TOP channel. */
    Top top() {
        return top;
    }

    long sequence(final FeedChannel channel) {
        return sequences[channel.value()];
    }

    long nextSequence(final FeedChannel channel) {
        return ++sequences[channel.value()];
    }

    void sequence(final FeedChannel channel, final long sequence) {
        sequences[channel.value()] = sequence;
    }

    /** Marks the current book as published on all channels. */
    void markPublished() {
        markPublished(Side.BUY);
        markPublished(Side.SELL);
        top.update(published);
    }

    private void markPublished(final Side side) {
        final PriceLevels levels = orders.levels().side(side);
        for (int place = 0; place < levels.depth(); place++) {
            published.side(side).set(levels.price(place), levels.quantity(place), levels.count(place));
        }
    }

    /** Notes that something changed; returns whether it is the first change that the record brings. */
    boolean touch() {
        final boolean first = !touched;
        touched = true;
        return first;
    }

    void traded() {
        traded = true;
    }

    boolean hasTraded() {
        return traded;
    }

    Prices touchedPrices(final Side side) {
        return side == Side.BUY ? touchedBids : touchedAsks;
    }

    void endRecord() {
        touchedBids.clear();
        touchedAsks.clear();
        touched = false;
        traded = false;
    }

    /** Prices in the order in which they came, a repeat of the last one left out. Grows by doubling. */
    static final class Prices {
        private long[] prices = new long[8];
        private int count;

        void add(final long price) {
            if (count > 0 && prices[count - 1] == price) {
                return;
            }
            if (count == prices.length) {
                prices = Arrays.copyOf(prices, 2 * count);
            }
            prices[count++] = price;
        }

        int count() {
            return count;
        }

        long price(final int index) {
            return prices[index];
        }

        private void clear() {
            count = 0;
        }
    }
}
