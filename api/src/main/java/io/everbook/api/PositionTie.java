package io.everbook.api;

import io.everbook.api.internal.NamedFields;
import io.everbook.protocol.OrderInstructionsDecoder;

/** How a stop or take-profit order depends on its account's position (TPS-1, TPS-2). */
public enum PositionTie {
    /** The order is independent of the position. */
    NONE,
    /** The order has its own quantity, and ends with the position. */
    QUANTITY,
    /** The order closes the whole position, and ends with it. */
    WHOLE;

    /**
     * {@return the tie that an event reports}
     *
     * @param event the instructions of an order.
     */
    public static PositionTie of(final OrderInstructionsDecoder event) {
        final int value = NamedFields.tie(event);
        return value == NONE.value() ? NONE : value == WHOLE.value() ? WHOLE : QUANTITY;
    }

    /** {@return the value in messages} */
    public int value() {
        return ordinal();
    }
}
