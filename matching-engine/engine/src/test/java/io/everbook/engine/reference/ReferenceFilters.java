package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

import java.util.Arrays;

import static io.everbook.engine.reference.CommandBytes.NULL;
import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * An instrument's filters (INS-1). A null value isn't judged.
 */
final class ReferenceFilters {
    private ReferenceFilters() {
    }

    static Reason ofNew(final ReferenceOrder o) {
        final boolean byAmount = o.quoteAmount != NULL;
        return of(o.instrument, new long[] {o.price, o.stopPrice, o.protection},
            byAmount ? new long[] {NULL} : new long[] {o.quantity, o.displayQuantity, o.minQuantity});
    }

    /** Judges ticks, lots and the price range. The first two prices are the limit and the stop price. */
    static Reason of(final ReferenceInstrument i, final long[] prices, final long[] quantities) {
        return first(
            () -> when(anyOff(i.tickSize, prices) || anyOff(i.tickAt(prices[0]), prices[0])
                || anyOff(i.tickAt(prices[1]), prices[1]), Reason.PRICE_OFF_TICK),
            () -> when(anyOff(i.lotSize, quantities), Reason.QUANTITY_OFF_LOT),
            () -> boundsReason(i, prices[0]),
            () -> boundsReason(i, prices[1]));
    }

    private static boolean anyOff(final long step, final long... values) {
        return Arrays.stream(values).anyMatch(value -> value != NULL && value % step != 0);
    }

    private static Reason boundsReason(final ReferenceInstrument i, final long price) {
        return first(
            () -> when(price != NULL && price < i.minPrice, Reason.PRICE_BELOW_MINIMUM),
            () -> when(price != NULL && price > i.maxPrice, Reason.PRICE_ABOVE_MAXIMUM));
    }
}
