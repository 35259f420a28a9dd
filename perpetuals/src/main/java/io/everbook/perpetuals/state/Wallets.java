package io.everbook.perpetuals.state;

import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Purpose;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.wire.Ids;

/**
 * Moves money. A cross wallet is the account's available balance. Payments of an isolated wallet pass through that
 * balance too, so that the account's statement shows them.
 */
public final class Wallets {
    private static final long MAX_BALANCE = (1L << 62) - 1;
    /** Leaves room for the profit, funding and fees of any one trade. */
    private static final long MAX_TRADING_BALANCE = MAX_BALANCE - 16 * Market.MAX_VALUE;

    private final ExtensionHost host;
    private final Holdings holdings;

    Wallets(final ExtensionHost host, final Holdings holdings) {
        this.host = host;
        this.holdings = holdings;
    }

    /** Returns the wallet that backs a holding, which may be NONE. */
    public long balance(final int account, final Market market, final int holding) {
        return holdings.isIsolated(holding) ? holdings.wallet(holding) : host.available(account, market.asset());
    }

    /** Pays a signed amount from an internal account into the wallet behind a holding, and returns what was paid. */
    public long credit(
        final int from, final int account, final Market market, final int holding, final long amount,
        final Purpose why) {
        final long paid = move(from, account, market, amount, why);
        addMargin(market, holding, paid);
        return paid;
    }

    /** Moves a signed amount from the account's balance into a holding's wallet, if that is isolated. */
    public void addMargin(final Market market, final int holding, final long amount) {
        if (amount != 0 && holdings.isIsolated(holding)) {
            final int account = holdings.account(holding);
            holdings.addToWallet(holding, move(account, Ids.ISOLATED, market, amount, Purpose.MARGIN));
        }
    }

    /** Returns whether a balance is so close to the ledger's limit that a trade might not be paid in full. */
    public boolean isNearLimit(final int account, final Market market) {
        return Math.abs(host.balance(account, market.asset())) > MAX_TRADING_BALANCE;
    }

    /** Posts as much of a signed amount as the ledger's limit allows, and returns that. */
    public long move(final int from, final int to, final Market market, final long amount, final Purpose why) {
        if (amount <= 0) {
            return amount == 0 ? 0 : -move(to, from, market, -amount, why);
        }
        final int asset = market.asset();
        final long room = Exact.sum(MAX_BALANCE, Math.min(host.balance(from, asset), -host.balance(to, asset)));
        final long moved = Math.max(0, Math.min(Math.min(amount, MAX_BALANCE), room));
        host.post(from, to, asset, moved, why, market.id());
        return moved;
    }
}
