package io.everbook.jmh.engine;

import com.paritytrading.parity.match.OrderBook;
import com.paritytrading.parity.match.OrderBookListener;
import com.paritytrading.parity.match.Side;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Parity's order book. It supports only limit orders, so an immediate-or-cancel order is entered and its remainder is
 * then cancelled.
 */
final class ParityBook extends BareBook implements OrderBookListener {
    private final OrderBook[] books;
    /** Parity keeps filled orders in its index, and cancelling one can delete a newer level at the same price. */
    private final BitSet filled = new BitSet();
    private OrderBook book;
    private int message;
    private boolean rests;
    private boolean found;

    ParityBook(final Flow flow, final Events events) {
        super(flow, events);
        books = new OrderBook[flow.instruments()];
    }

    @Override
    void begin() {
        Arrays.setAll(books, place -> new OrderBook(this));
        filled.clear();
        turnTo(0);
    }

    @Override
    void turnTo(final int instrument) {
        book = books[instrument];
    }

    @Override
    void enter(final int place) {
        events.accepted(place);
        place(place);
        if (flow.immediate[place] && rests) {
            book.cancel(flow.ids[place], 0);
            events.cancelled(place, flow.buys[place], flow.prices[place]);
        }
    }

    private void place(final int place) {
        message = place;
        rests = false;
        book.enter(flow.ids[place], flow.buys[place] ? Side.BUY : Side.SELL, flow.prices[place],
            flow.quantities[place]);
    }

    private boolean take(final int place, final long quantityLeft) {
        found = false;
        if (!filled.get((int) flow.ids[place])) {
            book.cancel(flow.ids[place], quantityLeft);
        }
        return found;
    }

    @Override
    void cancel(final int place) {
        if (take(place, 0)) {
            events.cancelled(place, flow.buys[place], flow.prices[place]);
        } else {
            events.rejected(place);
        }
    }

    @Override
    void modify(final int place) {
        if (take(place, 0)) {
            events.modified(place);
            place(place);
        } else {
            events.rejected(place);
        }
    }

    @Override
    void reduce(final int place) {
        if (take(place, flow.quantities[place])) {
            events.modified(place);
        } else {
            events.rejected(place);
        }
    }

    @Override
    public void match(
        final long restingOrderId, final long incomingOrderId, final Side incomingSide, final long price,
        final long executedQuantity, final long remainingQuantity) {
        if (remainingQuantity == 0) {
            filled.set((int) restingOrderId);
        }
        events.traded(message, price, executedQuantity, restingOrderId);
    }

    @Override
    public void add(final long orderId, final Side side, final long price, final long size) {
        rests = true;
    }

    @Override
    public void cancel(final long orderId, final long canceledQuantity, final long remainingQuantity) {
        found = true;
    }
}
