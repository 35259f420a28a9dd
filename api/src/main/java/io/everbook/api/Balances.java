package io.everbook.api;

/**
 * The balance of each account in each asset, and the part of it that is reserved for open orders and positions (rule
 * RSK-1). Balances are part of the engine's state. A {@link RiskPolicy} receives them when it is created, and must use
 * them only on the engine's thread.
 *
 * <p>Amounts are integers in the asset's unit, as defined by the instruments' scales (SCL-1). Without a scale, the base
 * asset is counted in quantity units and the quote asset in price units times quantity units. Account 0 collects the
 * fees. The balance of an asset that an account has never held is 0.
 *
 * <p>From logic version 7 on, a change that would take a sum beyond plus or minus {@code Long.MAX_VALUE} is not
 * applied. During {@link RiskPolicy#settle}, such an overflow leaves the trade unsettled (AST-3). In any other call it
 * counts as a failure of the policy, and may throw {@link ArithmeticException}.
 */
public interface Balances {
    /** The internal account that collects fees. */
    int FEE_ACCOUNT = 0;
    /** The internal account that receives the deposits for unknown accounts (rule DEP-2). */
    int SUSPENSE_ACCOUNT = -1;
    /** The counter-account of corrections, which only a {@link Transfer} can name. It has no balance (rule TRF-2). */
    int CORRECTIONS_ACCOUNT = -2;

    /**
     * Returns an account's balance, including the reserved part.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the balance, which is negative if a busted trade took back more than the account held.
     */
    long balance(int account, int asset);

    /**
     * Returns the reserved part of an account's balance, which includes money that is held for withdrawals.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the reserved amount, 0 or above.
     */
    long reserved(int account, int asset);

    /**
     * Returns the amount that can still be withdrawn or reserved.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the balance minus the reserved amount.
     */
    default long available(final int account, final int asset) {
        final long balance = balance(account, asset);
        final long rest = balance - reserved(account, asset);
        return rest <= balance ? rest : -Long.MAX_VALUE;
    }

    /**
     * Credits or debits an account.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @param amount the amount to add; a negative amount is a debit.
     */
    void add(int account, int asset, long amount);

    /**
     * Increases or releases a reservation.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @param amount the additional amount to reserve; a negative amount is released.
     */
    void reserve(int account, int asset, long amount);
}
