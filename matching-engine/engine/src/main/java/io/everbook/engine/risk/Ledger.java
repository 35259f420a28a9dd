package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.custody.Custody;

import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The engine's financial state: balances, fee rates, the reserves and fees of orders, recent trades and the risk
 * policy.
 */
public final class Ledger {
    private final BalanceTable balances = new BalanceTable();
    private final FeeRates rates = new FeeRates();
    private final OrderFunds funds;
    private final RecentTrades trades = new RecentTrades();
    private final Custody custody = new Custody();
    private final Positions allPositions = new Positions();
    private final RiskPolicy policy;
    private final Positions positions;
    private boolean kept;

    /**
     * Creates an empty instance.
     *
     * @param orders the rows in which orders keep their funds.
     * @param policy makes the risk policy; null: there is none.
     */
    public Ledger(final OrderSlab orders, final Function<Balances, RiskPolicy> policy) {
        funds = new OrderFunds(orders);
        this.policy = policy == null ? null : policy.apply(balances);
        kept = policy != null;
        positions = this.policy != null && this.policy.hasPositions() ? allPositions : null;
    }

    /** {@return what accounts hold of instruments; null where the risk policy has no positions} */
    public Positions positions() {
        return positions;
    }

    /** {@return those positions together with the ones in instruments that extensions clear; never null} */
    public Positions allPositions() {
        return allPositions;
    }

    /** What accounts own. */
    public BalanceTable balances() {
        return balances;
    }

    /** {@return channels, withdrawals and the safe mark, which are serialised separately} */
    public Custody custody() {
        return custody;
    }

    /** {@return the decimals and outstanding amounts of assets} */
    public Assets assets() {
        return balances.assets();
    }

    /** Sets whether sums are checked for overflow, as they are from logic version 7 on. */
    public void checkAmounts(final boolean checked) {
        balances.check(checked);
    }

    /** Sets whether each account has a share of the remembered withdrawals and transfers (SHR-3). */
    public void shareRequestMemory(final boolean hasShares) {
        custody().withdrawals().hasShares(hasShares);
    }

    /** What orders are charged. */
    public FeeRates rates() {
        return rates;
    }

    /**
     * Sets the fee rates for future orders (FEE-1).
     *
     * @param account the account's id; 0: every account without rates of its own.
     * @param instrument the instrument's id; 0: every instrument without rates of its own.
     * @param maker rate in millionths.
     * @param taker rate in millionths.
     */
    public void charge(final int account, final int instrument, final int maker, final int taker) {
        rates.set(account, instrument, maker, taker);
        kept = true;
    }

    /**
     * What orders have reserved and paid.
     *
     * @return rows by the slots of orders.
     */
    public OrderFunds funds() {
        return funds;
    }

    /** The trades that can be busted. */
    public RecentTrades trades() {
        return trades;
    }

    /**
     * Returns the risk policy.
     *
     * @return null if orders are not checked.
     */
    public RiskPolicy policy() {
        return policy;
    }

    /**
     * Returns whether orders have funds: there are fees, or a risk policy.
     *
     * @return false: they cost nothing.
     */
    public boolean isKept() {
        return kept;
    }

    /**
     * {@return whether an account has a balance, a reserve or a position other than 0}
     *
     * @param account the account's id.
     */
    public boolean holdsAny(final int account) {
        return balances.holdsAny(account) || allPositions.holdsAny(account);
    }

    /**
     * Frees the balances, positions and fee rates of an account that holds nothing.
     *
     * @param account the account's id.
     */
    public void removeAccount(final int account) {
        balances.removeAccount(account);
        rates.removeAccount(account);
        allPositions.removeAccount(account);
    }

    /** Writes balances, rates, positions and the policy's own state, for hash and snapshot. */
    public void write(final LongConsumer out) {
        balances.write(out);
        rates.write(out);
        if (positions != null) {
            positions.write(out);
        }
        if (policy != null) {
            policy.write(out);
        }
    }

    /** Reads what was written, into an empty ledger. */
    public void read(final LongSupplier in) {
        balances.read(in);
        rates.read(in);
        kept |= rates.areSet();
        if (positions != null) {
            positions.read(in);
        }
        if (policy != null) {
            policy.read(in);
        }
    }
}
