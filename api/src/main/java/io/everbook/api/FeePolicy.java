package io.everbook.api;

/**
 * Computes trading fees (rule FEE-1). Each fill is charged the order's cumulative fee after the fill minus its
 * cumulative fee before it, so partial fills never cost more than one complete fill. The built-in policy charges
 * {@code notional * rate / 1,000,000}, rounded up.
 *
 * <p>The engine calls the policy on its own thread, on every site, and again when a journal is replayed. The result
 * must depend only on the arguments, and the policy must not allocate memory. From logic version 2 on, an exception
 * from the policy rejects a new order. If a trade has already been reported, no fee is charged for it and its
 * instrument is halted.
 */
@FunctionalInterface
public interface FeePolicy {
    /**
     * Computes an order's cumulative fee for its trades in one role, either maker or taker.
     *
     * @param rate the rate that {@link SetFees} had set for that role when the order was entered, from -1,000,000 to
     *     1,000,000.
     * @param notional the sum of price times quantity over the order's trades in that role.
     * @return the fee in the quote asset; a negative fee is a rebate.
     */
    long due(int rate, long notional);

    /**
     * Computes an order's cumulative fee for a given account and instrument. This is the method that the engine calls.
     * By default it delegates to {@link #due(int, long)}.
     *
     * @param account the account that pays the fee.
     * @param instrument the traded instrument.
     * @param rate the rate, as in {@link #due(int, long)}.
     * @param notional the cumulative notional, as in {@link #due(int, long)}.
     * @return the fee in the quote asset; a negative fee is a rebate.
     */
    default long due(final int account, final int instrument, final int rate, final long notional) {
        return due(rate, notional);
    }
}
