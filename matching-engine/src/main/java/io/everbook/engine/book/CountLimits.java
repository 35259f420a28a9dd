package io.everbook.engine.book;

import io.everbook.api.SetOrderLimits;
import io.everbook.api.internal.Feature;
import io.everbook.engine.state.Words;

import java.util.function.LongSupplier;

/**
 * An instrument's limits on the work that one order or one account can leave for a later command.
 *
 * @param icebergParts the most parts of an iceberg (ICE-3).
 * @param parkedOrders the most parked orders of an account (STP-5).
 */
public record CountLimits(int icebergParts, int parkedOrders) {
    /** The limits of an instrument that was defined before logic version 8. */
    public static final CountLimits NONE = new CountLimits(SetOrderLimits.MAX_ICEBERG_PARTS, SetOrderLimits.NO_LIMIT);
    /** The limits of a new instrument. Snapshots and hashes omit them, so they can change only with a logic version. */
    public static final CountLimits DEFAULT = new CountLimits(100, 200);

    /**
     * {@return the limits with which an instrument is defined}
     *
     * @param logicVersion the logic version in force.
     */
    public static CountLimits initial(final int logicVersion) {
        return Feature.ORDER_COUNT_LIMITS.isIn(logicVersion) ? DEFAULT : NONE;
    }

    /**
     * {@return the limits in two words of a snapshot}
     *
     * @param in supplies the words.
     */
    public static CountLimits read(final LongSupplier in) {
        return new CountLimits(Words.within("the limit of iceberg parts", in, 1, NONE.icebergParts),
            Words.within("the limit of parked orders", in, 1, NONE.parkedOrders));
    }

    /** {@return whether both limits are in range} */
    public boolean isValid() {
        return icebergParts >= 1 && icebergParts <= NONE.icebergParts && parkedOrders >= 1;
    }

    /**
     * {@return whether an order has more parts than the limit; only an iceberg can}
     *
     * @param quantity the order's total quantity.
     * @param displayQuantity its peak, or 0 or less if it has none.
     */
    public boolean hasTooManyParts(final long quantity, final long displayQuantity) {
        return displayQuantity > 0 && quantity > 0 && (quantity - 1) / displayQuantity >= icebergParts;
    }
}
