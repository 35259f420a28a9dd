package io.everbook.gateway.state;

import io.everbook.protocol.Liquidity;
import io.everbook.protocol.Side;

import java.math.BigDecimal;

/** One side of a bust or a price correction. The engine does not reopen the quantity of a busted trade. */
record Bust(
    long id, long timeNs, Symbol symbol, long orderId, Side side, long tradeId, long price, long quantity,
    long correctedPrice) {

    /** Updates the order and the trade, as far as the session still has them. */
    Execution applyTo(final int session, final SessionOrderCache orderCache) {
        final boolean isCorrected = correctedPrice != OrderTerms.NONE;
        final long newPrice = isCorrected ? correctedPrice : price;
        final Order known = orderCache.order(orderId);
        final Order order =
            known != null ? known : Executions.unknown(orderId, session, symbol, "", side, price, 0, quantity);
        final BigDecimal change = symbol.notional(newPrice, quantity).subtract(symbol.notional(price, quantity));
        final Order corrected = isCorrected ? order.traded(order.leaves(), order.executed(), change, timeNs)
            : order.busted(price, quantity, timeNs);
        orderCache.correct(corrected);
        final long reference = orderCache.bust(orderId, tradeId, correctedPrice, id);
        return new Execution(id, isCorrected ? Execution.Kind.CORRECTED : Execution.Kind.BUSTED, corrected,
            order.terms().name(), new Fill(reference, tradeId, newPrice, quantity, Liquidity.NULL_VAL, 0), false);
    }
}
