package io.everbook.testkit.replay;

import io.everbook.api.EventListener;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Side;

/**
 * Processes the events of the single session that owns both sides of every trade. It tracks live orders, pairs the two
 * executions of each trade and collects unexpected events. The aggressor's execution arrives first, or the buyer's in
 * an auction.
 */
abstract class TradeListener implements EventListener {
    private final OwnOrders orders = new OwnOrders();
    private final Differences differences;
    private long first;

    TradeListener(final Differences differences) {
        this.differences = differences;
    }

    final OwnOrders orders() {
        return orders;
    }

    final Differences differences() {
        return differences;
    }

    /**
     * A trade happened.
     *
     * @param quantity the quantity that was exchanged.
     * @param resting client order id of the maker.
     * @param aggressor client order id of the taker.
     */
    abstract void onTrade(long price, long quantity, long resting, long aggressor);

    /**
     * A trade of an auction happened, which has no aggressor.
     *
     * @param quantity the quantity that was exchanged.
     * @param buyer client order id of the one side.
     * @param seller client order id of the other.
     */
    abstract void onAuctionTrade(long price, long quantity, long buyer, long seller);

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        orders.total(event.clientOrderId().low(), event.quantity());
    }

    @Override
    public final void onOrderExecuted(final OrderExecutedDecoder event) {
        orders.executed(event);
        final long order = event.clientOrderId().low();
        if (event.liquidity() == Liquidity.MAKER) {
            onTrade(event.price(), event.quantity(), order, first);
        } else if (event.liquidity() == Liquidity.AUCTION && event.side() == Side.SELL) {
            onAuctionTrade(event.price(), event.quantity(), first, order);
        } else {
            first = order;
        }
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        orders.total(event.clientOrderId().low(), event.quantity());
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        orders.ended(event.clientOrderId().low());
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        orders.ended(event.clientOrderId().low());
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        differences.add("order " + event.clientOrderId().low() + ": rejected " + event.reason());
    }

    @Override
    public void onCommandRefused(final CommandRefusedDecoder event) {
        differences.add("command " + event.commandNumber() + ": refused " + event.reason());
    }
}
