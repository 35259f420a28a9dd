package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;

import java.math.BigDecimal;

/**
 * One step in the life of an order, in a form that both a journal event and an ExecutionReport can be reduced to.
 * Prices and quantities are in the instrument's units. The last two components are 0 unless the step is a fill.
 */
record OrderEvent(long execId, char execType, State state, long lastQty, long lastPx) {
    /** The order after the step. */
    record State(long orderId, char status, long cumQty, long leavesQty) {
    }

    static OrderEvent parse(final String report) {
        return new OrderEvent(units(report, 17, 0), FixClient.field(report, 150).charAt(0), state(report),
            units(report, 32, 8), units(report, 31, 2));
    }

    static State state(final String report) {
        return new State(
            units(report, 37, 0), FixClient.field(report, 39).charAt(0), units(report, 14, 8), units(report, 151, 8));
    }

    boolean isFill() {
        return execType == 'F';
    }

    private static long units(final String report, final int tag, final int decimals) {
        final String value = FixClient.field(report, tag);
        return value == null ? 0 : new BigDecimal(value).movePointRight(decimals).longValueExact();
    }
}
