package io.everbook.engine.reference;

import java.util.ArrayList;
import java.util.List;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * A taker on its way through the book, with the limits that were fixed when it started.
 */
final class ReferenceRun {
    final ReferenceOrder taker;
    final long protectionPrice;
    final List<ReferenceTrade> trades = new ArrayList<>();
    private final long bandPrice;
    private boolean over;

    ReferenceRun(final ReferenceOrder taker, final long protectionPrice) {
        this.taker = taker;
        this.protectionPrice = protectionPrice;
        this.bandPrice = ReferenceBands.executionLimit(taker);
    }

    /** Whether the order itself allows a price. */
    boolean wants(final long price) {
        return isWithin(price, taker.price) && isWithin(price, protectionPrice);
    }

    boolean reaches(final long price) {
        return wants(price) && isWithin(price, bandPrice);
    }

    private boolean isWithin(final long price, final long limit) {
        return limit == NULL || (taker.isBuy() ? price <= limit : price >= limit);
    }

    /** The first of the opposite side; null: there is none. */
    ReferenceOrder next() {
        final List<ReferenceOrder> makers = taker.instrument.opposite(taker.side);
        return makers.isEmpty() ? null : makers.get(0);
    }

    boolean goesOnAt(final long price) {
        return goesOn() && next().price == price;
    }

    boolean goesOn() {
        return !over && taker.leaves() > 0 && next() != null && reaches(next().price);
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }
}
