package io.everbook.feed;

import io.everbook.protocol.FeedChannel;
import io.everbook.protocol.Side;

/**
 * A live view of one instrument in a {@link MarketDataReceiver}. Read it on the receiver's thread.
 */
public final class FollowedInstrument {
    private final InstrumentFacts facts;
    private final OrderBook orders = new OrderBook();
    private final Levels levels;
    private long sequence;

    FollowedInstrument(final int id, final FeedChannel channel) {
        facts = new InstrumentFacts(id);
        levels = channel == FeedChannel.ORDERS ? orders.levels() : new Levels();
    }

    /** Receives displayed orders. */
    @FunctionalInterface
    public interface OrderConsumer {
        /**
         * Receives one order.
         *
         * @param displayId the order's public id in market data.
         * @param price the price in price units.
         * @param quantity the displayed quantity in quantity units.
         */
        void order(long displayId, long price, long quantity);
    }

    /** {@return a live view of the instrument's definition, state, auction and statistics} */
    public InstrumentFacts facts() {
        return facts;
    }

    /** {@return a live view of the book, which has one level per side on the TOP channel} */
    public FeedBook book() {
        return levels;
    }

    /** {@return the number of the channel's last message about this instrument, counted from 1} */
    public long sequence() {
        return sequence;
    }

    /**
     * Visits the displayed orders of one side in price-time priority. Only the ORDERS channel has individual orders.
     *
     * @param side the side of the book.
     * @param consumer receives the orders.
     */
    public void forEachOrder(final Side side, final OrderConsumer consumer) {
        final PriceLevels prices = orders.levels().side(side);
        for (int place = prices.depth() - 1; place >= 0; place--) {
            for (int order = prices.head(place); order != OrderBook.NONE; order = orders.next(order)) {
                consumer.order(orders.displayId(order), orders.price(order), orders.quantity(order));
            }
        }
    }

    OrderBook orders() {
        return orders;
    }

    Levels levels() {
        return levels;
    }

    void sequence(final long newSequence) {
        sequence = newSequence;
    }
}
