package io.everbook.engine.match;

import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.OrderSlab;
import io.everbook.protocol.Side;

/**
 * Finds an auction's prices of maximum volume when the total quantities exceed 63 bits. Instead of summing, it pairs
 * buyers and sellers in priority order while their prices cross. It does not change the book.
 */
final class Pairing {
    private final OrderSlab slab;
    private final Line buyers = new Line(Side.BUY.value(), Long.MAX_VALUE);
    private final Line sellers = new Line(Side.SELL.value(), Long.MIN_VALUE);

    Pairing(final OrderSlab slab) {
        this.slab = slab;
    }

    void begin(final Book book) {
        buyers.begin(book);
        sellers.begin(book);
    }

    boolean hasNext() {
        return buyers.left > 0 && sellers.left > 0 && buyers.limit >= sellers.limit;
    }

    /** Makes the next pair, and returns the price nearest to the given one that this pair and all before it accept. */
    long next(final Book book, final long price) {
        final long nearest = Math.max(sellers.limit, Math.min(price, buyers.limit));
        final long quantity = Math.min(buyers.left, sellers.left);
        buyers.take(book, quantity);
        sellers.take(book, quantity);
        return nearest;
    }

    /** The orders of one side, market orders first. */
    private final class Line {
        private final int side;
        private final long anyPrice;
        private int nextLevel;
        private int order;
        private long limit;
        private long left;

        Line(final int side, final long anyPrice) {
            this.side = side;
            this.anyPrice = anyPrice;
        }

        void begin(final Book book) {
            nextLevel = book.side(side).best();
            limit = anyPrice;
            turnTo(book.side(side), book.market(side).first());
        }

        void take(final Book book, final long quantity) {
            left -= quantity;
            if (left == 0) {
                final BookSide levels = book.side(side);
                turnTo(levels, slab.isMarket(order) ? book.market(side).after(order) : levels.orderAfter(order));
            }
        }

        private void turnTo(final BookSide levels, final int next) {
            order = next;
            if (order == OrderSlab.NONE && nextLevel != BookSide.NONE) {
                order = levels.firstOrder(nextLevel);
                limit = levels.price(nextLevel);
                nextLevel = levels.worseThan(nextLevel);
            }
            left = order == OrderSlab.NONE ? 0 : slab.leaves(order);
        }
    }
}
