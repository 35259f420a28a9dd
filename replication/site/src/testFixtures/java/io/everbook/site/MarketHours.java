package io.everbook.site;

import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;

/**
 * A risk policy without a state that takes every order, or none.
 *
 * @param open whether it takes them.
 */
record MarketHours(boolean open) implements RiskPolicy {
    /** Begins with one that is open; those for later are open if their names begin so. */
    static void register(final EngineConfig.Builder engine, final String... args) {
        engine.risk("OPEN", balances -> new MarketHours(true));
        for (int i = 2; i < args.length; i++) {
            final boolean open = args[i].startsWith("OPEN");
            engine.laterRisk(args[i], balances -> new MarketHours(open));
        }
    }

    @Override
    public Reason judge(final RiskOrder order) {
        return open ? Reason.NONE : Reason.RISK_REFUSED;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        return 0;
    }

    @Override
    public long reserve(final RiskOrder order) {
        return 0;
    }

    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
    }
}
