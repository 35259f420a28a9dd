package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.TimeInForce;

/** Decides which orders a sweep of a book ends. */
final class SweepRules {
    private SweepRules() {
    }

    static boolean ends(final EndReason reason, final Instrument instrument, final Orders orders, final int order) {
        return switch (reason) {
            case AUCTION_REMAINDER -> isForAuctionOnly(orders.slab(), order);
            case DAY_END -> orders.slab().timeInForce(order) == TimeInForce.DAY.value();
            case INSTRUMENT_CHANGED -> isMisfit(instrument, orders.slab(), orders.specials(), order);
            default -> true;
        };
    }

    /** A parked stop without a limit may stay. */
    private static boolean isForAuctionOnly(final OrderSlab slab, final int order) {
        final int timeInForce = slab.timeInForce(order);
        return slab.isAnyOf(order, OrderSlab.RESTING) && slab.isMarket(order)
            || timeInForce == TimeInForce.AT_OPEN.value() || timeInForce == TimeInForce.AT_CLOSE.value();
    }

    private static boolean isMisfit(
        final Instrument instrument, final OrderSlab slab, final SpecialTerms specials, final int order) {
        final boolean special = slab.isAnyOf(order, OrderSlab.SPECIAL);
        return isMisfit(instrument, slab.price(order))
            || instrument.lotFault(slab.leaves(order)) != Reason.NONE
            || special && isMisfit(instrument, specials.get(order, SpecialTerms.STOP_PRICE))
            || special && specials.get(order, SpecialTerms.DISPLAY) > 0
            && instrument.lotFault(specials.get(order, SpecialTerms.DISPLAY)) != Reason.NONE;
    }

    private static boolean isMisfit(final Instrument instrument, final long price) {
        return price != InstrumentRules.NO_PRICE
            && (instrument.tickFault(price) != Reason.NONE || instrument.priceFault(price) != Reason.NONE);
    }
}
