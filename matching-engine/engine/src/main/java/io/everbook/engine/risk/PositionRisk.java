package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.util.function.Function;

/**
 * The built-in position risk policy (RSK-5). It reserves nothing, and each trade changes the position and the quote
 * balance. When an account has no open position, its balance reflects its profit or loss.
 */
public final class PositionRisk implements RiskPolicy {
    /** The factory, whose identity distinguishes this policy from a custom one of the same name. */
    public static final Function<Balances, RiskPolicy> FACTORY = PositionRisk::new;

    private final Balances balances;

    private PositionRisk(final Balances balances) {
        this.balances = balances;
    }

    @Override
    public boolean hasPositions() {
        return true;
    }

    @Override
    public Reason judge(final RiskOrder order) {
        return order.quoteAsset() == 0 ? Reason.RISK_REFUSED : Reason.NONE;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        return order.quoteAsset();
    }

    @Override
    public long reserve(final RiskOrder order) {
        return 0;
    }

    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
        final long sold = order.side() == Side.SELL ? quantity : -quantity;
        balances.add(order.account(), order.quoteAsset(), order.quoteUnits(price, sold));
    }
}
