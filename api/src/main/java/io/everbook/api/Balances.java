package io.everbook.api;

/**
 * What accounts own of each asset, and how much of that is reserved for open orders and positions (rule RSK-1). Part of
 * the engine's state, given to a {@link RiskPolicy} when it is made and to be used on the engine's thread alone.
 *
 * <p>Amounts are whole units of the asset, as instruments' scales have them (SCL-1); without a scale, quantity units of
 * what is traded and price units times quantity units of what is paid. Account 0 is that of the fees. An account that
 * never had an asset has 0 of it.
 *
 * <p>From logic version 7 on, a change that would take a sum beyond plus or minus {@code Long.MAX_VALUE} is not made.
 * During {@link RiskPolicy#settle} it leaves the trade unsettled (AST-3). In any other call it counts as a failure of
 * the policy, and may throw {@link ArithmeticException}.
 */
public interface Balances {
    /**
     * What an account owns, the reserved part included.
     *
     * @param account its id.
     * @param asset   its id.
     * @return below 0 where a busted trade took more than there was.
     */
    long balance(int account, int asset);

    /**
     * What is reserved of it.
     *
     * @param account its id.
     * @param asset   its id.
     * @return 0 or above.
     */
    long reserved(int account, int asset);

    /**
     * What can still be withdrawn, or reserved.
     *
     * @param account its id.
     * @param asset   its id.
     * @return the balance less what is reserved.
     */
    default long available(final int account, final int asset) {
        final long balance = balance(account, asset);
        final long rest = balance - reserved(account, asset);
        return rest <= balance ? rest : -Long.MAX_VALUE;
    }

    /**
     * Changes what an account owns.
     *
     * @param account its id.
     * @param asset   its id.
     * @param amount  to be added; below 0: taken away.
     */
    void add(int account, int asset, long amount);

    /**
     * Changes what is reserved.
     *
     * @param account its id.
     * @param asset   its id.
     * @param amount  to be reserved beside what is; below 0: released.
     */
    void reserve(int account, int asset, long amount);
}
