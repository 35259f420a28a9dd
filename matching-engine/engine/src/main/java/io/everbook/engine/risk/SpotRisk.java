package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * The built-in spot risk policy (RSK-1, RSK-2). A buy order reserves its maximum cost including fees, a sell order
 * reserves its quantity, and a trade transfers both assets at once.
 */
public final class SpotRisk implements RiskPolicy {
    private final Balances balances;

    public SpotRisk(final Balances balances) {
        this.balances = balances;
    }

    /** Refuses a price that is not positive, and a buy whose cost is unknown and so cannot be reserved. */
    @Override
    public Reason judge(final RiskOrder order) {
        final boolean hasAssets = order.baseAsset() != 0 && order.quoteAsset() != 0;
        final boolean sound = order.price() == RiskOrder.NO_PRICE
            ? order.isPriced() || order.isWaiting() || order.side() == Side.SELL
            : order.price() > 0;
        return hasAssets && sound ? Reason.NONE : Reason.RISK_REFUSED;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        return order.side() == Side.BUY ? order.quoteAsset() : order.baseAsset();
    }

    @Override
    public long reserve(final RiskOrder order) {
        if (order.side() == Side.SELL) {
            return order.baseUnits(order.quantity());
        }
        return order.isPriced() ? cost(order.notional(), order.fees()) : 0;
    }

    /** {@return what a buyer reserves} */
    public static long cost(final long notional, final long fees) {
        return notional + fees < 0 ? Long.MAX_VALUE : notional + fees;
    }

    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
        balances.add(order.account(), order.baseAsset(), baseChange(order, quantity));
        balances.add(order.account(), order.quoteAsset(), quoteChange(order, price, quantity));
    }

    /** {@return what a trade adds to one side's balance of the base asset, and takes from the other side's} */
    private static long baseChange(final RiskOrder order, final long quantity) {
        return order.baseUnits(bought(order, quantity));
    }

    /**
     * {@return the same for the quote asset, without fees}
     *
     * @param order that side.
     * @param price the trade's price.
     * @param quantity the traded quantity.
     */
    private static long quoteChange(final RiskOrder order, final long price, final long quantity) {
        return -order.quoteUnits(price, bought(order, quantity));
    }

    private static long bought(final RiskOrder order, final long quantity) {
        return order.side() == Side.BUY ? quantity : -quantity;
    }
}
