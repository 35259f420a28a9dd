package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.protocol.Reason;

import java.util.Objects;
import java.util.function.Function;

/** The spot policy with a further pre-trade check of the application's. */
public final class SpotWithCheck implements RiskPolicy {
    private final SpotRisk spot;
    private final Function<RiskOrder, Reason> check;

    /**
     * Creates the policy of one engine.
     *
     * @param check is called with each order that the spot policy has accepted.
     */
    public SpotWithCheck(final Balances balances, final Function<RiskOrder, Reason> check) {
        spot = new SpotRisk(balances);
        this.check = Objects.requireNonNull(check, "check");
    }

    @Override
    public Reason judge(final RiskOrder order) {
        final Reason reason = spot.judge(order);
        return reason == Reason.NONE ? check.apply(order) : reason;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        return spot.reservedAsset(order);
    }

    @Override
    public long reserve(final RiskOrder order) {
        return spot.reserve(order);
    }

    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
        spot.settle(order, price, quantity);
    }
}
