package io.everbook.engine.extension.host;

import io.everbook.api.extension.BookCursor;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Listing;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.risk.Position;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

/** An extension's view of one instrument. */
final class ListingView implements Listing {
    private final EngineState state;
    private final Instrument instrument;
    private final Transaction transaction;
    private final Cursor cursor = new Cursor();

    ListingView(final EngineState state, final Instrument instrument, final Transaction transaction) {
        this.state = state;
        this.instrument = instrument;
        this.transaction = transaction;
    }

    static long lotValue(final Instrument instrument) {
        final long lot = instrument.filters().lotSize();
        final long value = instrument.terms().quote().units(1, lot);
        return value < Long.MAX_VALUE && instrument.terms().quote().unitsUp(1, lot) == value ? value : 0;
    }

    @Override
    public InstrumentState state() {
        return instrument.state();
    }

    @Override
    public boolean isRemoved() {
        return instrument.isRemoved();
    }

    @Override
    public boolean isBusy() {
        return instrument.isFrozen();
    }

    @Override
    public long priceTestNs() {
        return instrument.ownership() == null ? ExtensionHost.NEVER : instrument.ownership().tests().dueNs();
    }

    @Override
    public int baseAsset() {
        return instrument.rules().baseAsset();
    }

    @Override
    public int quoteAsset() {
        return instrument.rules().quoteAsset();
    }

    @Override
    public long lotSize() {
        return instrument.filters().lotSize();
    }

    @Override
    public long lotValue() {
        return lotValue(instrument);
    }

    @Override
    public long minPrice() {
        return instrument.filters().minPrice();
    }

    @Override
    public long maxPrice() {
        return instrument.filters().maxPrice();
    }

    @Override
    public long roundToTick(final Side side, final long price) {
        return instrument.passive(side.value(), price);
    }

    @Override
    public BookCursor displayed(final Side side) {
        return cursor.begin(instrument.book().side(side.value()));
    }

    @Override
    public int orderCount(final int account) {
        final Position position = position(account);
        return position == null ? 0 : position.count();
    }

    @Override
    public long openQuantity(final int account, final Side side) {
        final Position position = position(account);
        return position == null ? 0 : position.openQuantity(side == Side.BUY);
    }

    @Override
    public long openValue(final int account, final Side side) {
        final Position position = position(account);
        return position == null ? 0 : position.openValue(side == Side.BUY);
    }

    private Position position(final int account) {
        return instrument.isCleared() ? state.ledger().allPositions().find(account, instrument.id()) : null;
    }

    private final class Cursor implements BookCursor {
        private BookSide side;
        private int nextLevel;
        private int order;
        private long validFor;
        private long validAt;

        Cursor begin(final BookSide of) {
            side = of;
            nextLevel = side.bestShown();
            order = OrderSlab.NONE;
            validFor = transaction.calls();
            validAt = state.sequence();
            return this;
        }

        @Override
        public boolean next() {
            requireValid();
            order = order == OrderSlab.NONE ? order : side.orderAfter(order);
            if (order == OrderSlab.NONE || state.slab().isAnyOf(order, OrderSlab.HIDDEN)) {
                order = nextLevel == BookSide.NONE ? OrderSlab.NONE : side.firstOrder(nextLevel);
                nextLevel = nextLevel == BookSide.NONE ? nextLevel : side.nextShown(nextLevel);
            }
            return order != OrderSlab.NONE;
        }

        @Override
        public long price() {
            return state.slab().price(current());
        }

        @Override
        public long quantity() {
            return state.orders().peak(current());
        }

        private int current() {
            requireValid();
            if (order == OrderSlab.NONE) {
                throw new IllegalStateException("the cursor is not at an order");
            }
            return order;
        }

        /** Orders are in native memory, which a stale slot would read unchecked. */
        private void requireValid() {
            if (validFor != transaction.calls() || validAt != state.sequence()) {
                throw new IllegalStateException("a book cursor is valid only in the call that opened it");
            }
        }
    }
}
