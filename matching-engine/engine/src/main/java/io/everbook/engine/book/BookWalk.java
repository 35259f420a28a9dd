package io.everbook.engine.book;

import io.everbook.protocol.Side;

/**
 * Visits all orders of a book in the order in which they end in bulk (SEQ-5): bids and offers by priority, market
 * buys, market sells, and parked orders. The position of a walk is an order's slot, so a snapshot can hold it.
 */
public final class BookWalk {
    private static final int NONE = OrderSlab.NONE;
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();
    /** The parts of a book. In the first two pairs, the sellers follow the buyers. */
    private static final int LEVELS = 0;
    private static final int MARKET = 2;
    private static final int PARKED = 4;

    private BookWalk() {
    }

    /** {@return the first order, or {@link OrderSlab#NONE}} */
    public static int first(final Book book) {
        return firstFrom(book, LEVELS);
    }

    /**
     * {@return the order after one that is in the book, or {@link OrderSlab#NONE}}
     *
     * @param order the order's slot.
     */
    public static int after(final Book book, final OrderSlab slab, final int order) {
        if (slab.next(order) != NONE || slab.isAnyOf(order, OrderSlab.PARKED)) {
            return slab.next(order);
        }
        final int nextPart = (slab.isMarket(order) ? MARKET : LEVELS) + (slab.side(order) == BUY ? 1 : 2);
        final BookSide side = book.side(slab.side(order));
        final int worse = slab.isMarket(order) ? BookSide.NONE : side.worseThan(slab.level(order));
        return worse == BookSide.NONE ? firstFrom(book, nextPart) : side.firstOrder(worse);
    }

    private static int firstFrom(final Book book, final int firstPart) {
        for (int part = firstPart; part < PARKED; part++) {
            final int side = part % 2 == 0 ? BUY : SELL;
            if (part >= MARKET && book.market(side).count() > 0) {
                return book.market(side).first();
            }
            if (part < MARKET && book.side(side).depth() > 0) {
                return book.side(side).bestOrder();
            }
        }
        return book.parked().first();
    }
}
