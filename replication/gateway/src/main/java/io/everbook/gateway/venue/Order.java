package io.everbook.gateway.venue;

import io.everbook.protocol.EndReason;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * An order at one moment.
 *
 * @param notional  of its trades, as people count prices and quantities.
 * @param isWorking false while it waits for its stop price, or for another order of its list.
 * @param ended     why its rest was given up; null while it is live, and if it has filled.
 */
public record Order(
    long id, int session, Symbol symbol, OrderTerms terms, long leaves, long executed, BigDecimal notional,
    boolean isWorking, EndReason ended, long enteredNs, long changedNs) {

    private static final int FINER = 6;

    /** Whether it can still trade. */
    public boolean isLive() {
        return leaves > 0;
    }

    /** {@return the mean price of its trades, to six places more than prices have; 0 before the first} */
    public BigDecimal averagePrice() {
        return executed == 0 ? BigDecimal.ZERO : notional.divide(symbol.quantity().of(executed),
            symbol.price().places() + FINER, RoundingMode.HALF_EVEN).stripTrailingZeros();
    }

    Order with(final OrderTerms newTerms, final long newLeaves, final boolean works, final long timeNs) {
        return new Order(id, session, symbol, newTerms, newLeaves, executed, notional, works, ended, enteredNs, timeNs);
    }

    Order traded(final long newLeaves, final long newExecuted, final BigDecimal more, final long timeNs) {
        return new Order(
            id, session, symbol, terms, newLeaves, newExecuted, notional.add(more), isWorking, ended, enteredNs,
                timeNs);
    }

    Order end(final EndReason reason, final long timeNs) {
        return new Order(id, session, symbol, terms, 0, executed, notional, isWorking, reason, enteredNs, timeNs);
    }
}
