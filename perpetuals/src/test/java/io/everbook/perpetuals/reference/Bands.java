package io.everbook.perpetuals.reference;

import static io.everbook.perpetuals.reference.Exact.floor;
import static io.everbook.perpetuals.reference.Exact.product;

/** An instrument's bands in basis points, and the range of its trades in the current second (BND-1, BRK-1). */
record Bands(int entry, int execution, int breaker, long second, long lowest, long highest) {
    static long edge(final long reference, final int band, final int sign) {
        return reference + sign * floor(product(reference, band), 10_000);
    }

    Bands withoutTrades() {
        return new Bands(entry, execution, breaker, 0, 0, 0);
    }

    Bands withTrade(final long price, final long nowMs) {
        return second == nowMs / 1_000
            ? new Bands(entry, execution, breaker, second, Math.min(lowest, price), Math.max(highest, price))
            : new Bands(entry, execution, breaker, nowMs / 1_000, price, price);
    }

    boolean trips(final long price, final long nowMs) {
        return breaker > 0 && second == nowMs / 1_000
            && (price > edge(lowest, breaker, 1) || price < edge(highest, breaker, -1));
    }
}
