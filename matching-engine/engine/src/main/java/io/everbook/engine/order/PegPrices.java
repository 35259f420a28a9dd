package io.everbook.engine.order;

import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.command.OrderTerms;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/** Computes the prices of pegged orders and sliding post-only orders from the book (PEG-1, PEG-2, PST-1). */
final class PegPrices {
    private static final long NONE = OrderTerms.NONE;
    private static final int BUY = Side.BUY.value();

    private final OrderSlab slab;
    private final SpecialTerms specials;
    private Instrument instrument;
    private long bid;
    private long offer;

    PegPrices(final Orders orders) {
        slab = orders.slab();
        specials = orders.specials();
    }

    /** Reads the best prices. For repricing pegs, only displayed orders that are not such pegs count. */
    void readBestPrices(final Instrument at, final boolean forFollowers) {
        instrument = at;
        bid = best(at.book().side(BUY), forFollowers);
        offer = best(at.book().opposite(BUY), forFollowers);
    }

    /** Restores the prices with which the current round of repricing began. */
    void recall(final Instrument at) {
        instrument = at;
        bid = at.followers().bid();
        offer = at.followers().offer();
    }

    private long best(final BookSide side, final boolean forFollowers) {
        int level = forFollowers ? side.bestShown() : side.best();
        while (level != BookSide.NONE && forFollowers && !leads(side, level)) {
            level = side.nextShown(level);
        }
        return level == BookSide.NONE ? NONE : side.price(level);
    }

    private boolean leads(final BookSide side, final int level) {
        int order = side.firstOrder(level);
        while (order != OrderSlab.NONE && specials.has(order, SpecialTerms.FOLLOWS)) {
            order = side.orderAfter(order);
        }
        return order != OrderSlab.NONE && !slab.isAnyOf(order, OrderSlab.HIDDEN);
    }

    long bid() {
        return bid;
    }

    long offer() {
        return offer;
    }

    /**
     * Returns the pegged price after offset and limit, not rounded to a tick, or NONE if there is no price to peg to.
     */
    long price(final int side, final long peg, final long offset, final long limit) {
        final long reference = reference(side, peg);
        if (reference == NONE) {
            return NONE;
        }
        final long price = OrderTerms.sum(reference, offset);
        return limit == NONE ? price : side == BUY ? Math.min(price, limit) : Math.max(price, limit);
    }

    private long reference(final int side, final long peg) {
        if (peg != PegPrice.MID.value()) {
            return peg == PegPrice.PRIMARY.value() == (side == BUY) ? bid : offer;
        }
        final long half = offer - bid >>> 1;
        return bid == NONE || offer == NONE ? NONE : side == BUY ? bid + half : offer - half;
    }

    /** Returns the new price of a repricing peg, rounded to a tick, or NONE if there is no valid price. */
    long target(final int order) {
        final long exact = price(slab.side(order), specials.get(order, SpecialTerms.PEG_PRICE),
            specials.get(order, SpecialTerms.PEG_OFFSET), specials.get(order, SpecialTerms.PEG_LIMIT));
        final long price = instrument.passive(slab.side(order), exact);
        return exact != NONE && instrument.priceFault(price) == Reason.NONE
            && instrument.notionalFault(price, slab.quantity(order)) == Reason.NONE ? price : NONE;
    }

    /** One tick from the best opposite price. */
    static long inside(final Instrument instrument, final int side) {
        final long tick = instrument.filters().tickSize();
        final long price = OrderTerms.sum(instrument.book().opposite(side).bestPrice(), side == BUY ? -tick : tick);
        return instrument.terms().ticks().isEmpty() ? price : instrument.passive(side, price);
    }
}
