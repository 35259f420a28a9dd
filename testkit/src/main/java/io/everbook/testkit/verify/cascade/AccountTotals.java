package io.everbook.testkit.verify.cascade;

import io.everbook.api.Balances;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;

/**
 * Sums over all accounts at one moment. Each is 0 after a correct cascade, and the first three are 0 at any time.
 *
 * @param netSize                the sum of all sizes (invariant F1).
 * @param openInterestDifference the open interest less the sum of the long sizes (F1).
 * @param moneyDifference        wallets less costs, plus the fees, the fund and the pool, less the deposits (F2).
 * @param unsafeUnits            the units whose equity is below their maintenance margin.
 */
record AccountTotals(long netSize, long openInterestDifference, long moneyDifference, long unsafeUnits) {
    static AccountTotals of(final MatchingEngine engine, final CascadeMarket market) {
        final PerpetualsView view = Perpetuals.view(engine.extensions().find(Perpetuals.ID));
        final MarketStatus status = view.market(CascadeMarket.PERPETUAL);
        long money = status.fund() + status.pool() + engine.balance(Balances.FEE_ACCOUNT, CascadeMarket.QUOTE);
        long net = 0;
        long longs = 0;
        long unsafe = 0;
        for (int account = 1; account <= market.accounts(); account++) {
            final PositionStatus position = view.position(account, CascadeMarket.PERPETUAL);
            final UnitStatus unit = view.unit(account, CascadeMarket.PERPETUAL);
            money += engine.balance(account, CascadeMarket.QUOTE) + position.isolatedWallet() - position.cost();
            net += position.size();
            longs += Math.max(0, position.size());
            unsafe += unit.equity() < unit.maintenanceMargin() ? 1 : 0;
        }
        return new AccountTotals(net, status.openInterest() - longs, money - market.deposited(), unsafe);
    }

    boolean isConserved() {
        return netSize == 0 && openInterestDifference == 0 && moneyDifference == 0;
    }
}
