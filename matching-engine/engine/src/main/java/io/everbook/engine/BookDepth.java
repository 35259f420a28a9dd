package io.everbook.engine;

import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.protocol.Side;

/** Implements {@link BookView} over the engine's order book. */
final class BookDepth implements BookView {
    private final Cursor bids;
    private final Cursor asks;

    BookDepth(final Book book) {
        bids = new Cursor(book.side(Side.BUY.value()));
        asks = new Cursor(book.side(Side.SELL.value()));
    }

    @Override
    public int levels(final Side side) {
        return of(side).side.depth();
    }

    @Override
    public long price(final Side side, final int level) {
        return of(side).side.price(of(side).at(level));
    }

    @Override
    public long quantity(final Side side, final int level) {
        return of(side).side.quantity(of(side).at(level));
    }

    @Override
    public int orders(final Side side, final int level) {
        return of(side).side.count(of(side).at(level));
    }

    private Cursor of(final Side side) {
        return side == Side.BUY ? bids : asks;
    }

    /** Remembers its position, so that iterating over a side costs one step per level. */
    private static final class Cursor {
        private final BookSide side;
        private int changes;
        private int rank;
        private int level = BookSide.NONE;

        private Cursor(final BookSide side) {
            this.side = side;
        }

        private int at(final int wanted) {
            if (wanted < 0 || wanted >= side.depth()) {
                throw new IndexOutOfBoundsException("level " + wanted + " of " + side.depth());
            }
            if (level == BookSide.NONE || changes != side.changes() || wanted < rank) {
                changes = side.changes();
                rank = 0;
                level = side.best();
            }
            for (; rank < wanted; rank++) {
                level = side.worseThan(level);
            }
            return level;
        }
    }
}
