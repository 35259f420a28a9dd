package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Debit;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.protocol.Reason;

/** Decides an account's margin settings, and what may leave its units (MGN-1, MGN-5, MGN-6, ADL-5). */
public final class Collateral {
    private final Store store;
    private final Holdings holdings;
    private final Positions positions;
    private final FundingPayments funding;
    private final OrderMargins orderMargins;
    private final Unit unit;

    /** Creates the rules over a store. */
    public Collateral(final Store store) {
        this.store = store;
        holdings = store.holdings();
        positions = new Positions(store);
        funding = new FundingPayments(store);
        orderMargins = new OrderMargins(store);
        unit = new Unit(store);
    }

    /** Decides SetLeverage. */
    public Reason setLeverage(final Market market, final int account, final long leverage) {
        if (leverage < 1) {
            return Reason.INVALID_FIELD;
        }
        final int holding = holdings.findOrAdd(account, market);
        final long before = holdings.leverage(holding);
        final long exposure = Margins.exposure(market, account, holdings.size(holding));
        if (leverage > before && leverage > Margins.maxLeverage(market, exposure)) {
            return Reason.POSITION_LIMIT;
        }
        holdings.leverage(holding, leverage);
        if (leverage < before && unit.load(account, market).usableEquity() < unit.initialMargin()) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        store.events().marginSettingsChanged(market, holding);
        positions.releaseIfUnused(holding);
        return Reason.NONE;
    }

    /** Decides SetMarginMode, where 0 is cross and 1 is isolated. */
    public Reason setMode(final Market market, final int account, final long mode) {
        if (mode != 0 && mode != 1) {
            return Reason.INVALID_FIELD;
        }
        positions.releaseIfUnused(holdings.find(account, market));
        final int holding = holdings.findOrAdd(account, market);
        if (holdings.isIsolated(holding) != (mode == 1)) {
            if (holdings.size(holding) != 0) {
                return Reason.OPEN_POSITIONS;
            }
            if (market.listing().orderCount(account) > 0) {
                return Reason.ACCOUNT_IN_USE;
            }
            if (holdings.wallet(holding) != 0) {
                return Reason.ACCOUNT_NOT_EMPTY;
            }
            holdings.isolate(holding, mode == 1);
        }
        store.events().marginSettingsChanged(market, holding);
        positions.releaseIfUnused(holding);
        return Reason.NONE;
    }

    /** Decides MoveMargin. */
    public Reason move(final Market market, final int account, final long amount) {
        if (amount == 0 || amount == Long.MIN_VALUE) {
            return Reason.INVALID_FIELD;
        }
        final int holding = holdings.find(account, market);
        if (!holdings.isIsolated(holding)
            || holdings.size(holding) == 0 && holdings.wallet(holding) == 0
            && market.listing().orderCount(account) == 0) {
            return Reason.INVALID_COMBINATION;
        }
        funding.settle(market, holding);
        final Unit source = amount > 0 ? unit.loadCross(account, market.asset()) : unit.load(account, market);
        if (Math.abs(amount) > source.free()) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        orderMargins.deduct(holding, Math.max(0, -amount));
        store.wallets().addMargin(market, holding, amount);
        store.events().marginMoved(market, holding);
        positions.releaseIfUnused(holding);
        return Reason.NONE;
    }

    /** Checks a use of an account's available balance. Read-only. */
    public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
        if ((debit == Debit.WITHDRAWAL || debit == Debit.COMMIT) && !Store.hasSafeguards(store.host())
            && store.assets().isSuspended(asset)) {
            return Reason.WITHDRAWALS_SUSPENDED;
        }
        if (debit == Debit.COMMIT
            || holdings.firstCross(account, asset) == Table.NONE && store.gains().held(account, asset, 0) == 0
            || amount <= unit.loadCross(account, asset).free()) {
            return Reason.NONE;
        }
        return debit != Debit.ORDER && amount <= unit.withdrawable()
            ? Reason.WITHDRAWALS_SUSPENDED : Reason.INSUFFICIENT_BALANCE;
    }
}
