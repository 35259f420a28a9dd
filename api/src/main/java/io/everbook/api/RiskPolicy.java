package io.everbook.api;

import io.everbook.protocol.Reason;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Performs pre-trade risk checks and settles trades in the accounts' {@link Balances} (rules RSK-1 to RSK-4).
 *
 * <p>The engine manages the reserves of orders. Whenever an order's open quantity changes, the engine asks the policy
 * for the required amount, compares it with the available balance, and reserves or releases the difference. The policy
 * chooses the asset and the amount, and settles trades. A policy that reserves funds for positions must do so itself.
 *
 * <p>The engine calls the policy on its own thread, on every site, and again when a journal is replayed, so the policy
 * must be deterministic. Its results may depend only on the arguments, the balances and the state that it saves in
 * {@link #write(LongConsumer)}. It must not use a clock, random numbers or the iteration order of a hash table, and
 * must not allocate memory in the steady state. Each engine has its own instance, created by the function in the
 * engine's configuration.
 *
 * <p>From logic version 2 on, the engine contains the effect of an exception from the policy. An order that was being
 * checked is rejected. A trade that was being settled stands, because it has been reported to both sides. The balance
 * changes that {@link #settle} made before the exception are rolled back, and the instrument is halted so that the
 * operator can correct the balances and the policy.
 *
 * <p>From logic version 7 on, the postings and fees of both sides are rolled back together, including when one of them
 * overflows (AST-3). Each call of {@link #settle} that had returned is first repeated with the negated quantity, as in
 * a bust, so that the policy can reverse its own state. A bust that fails in this way is rejected.
 */
public interface RiskPolicy {
    /**
     * Checks an order. The engine checks the available funds separately. This method must not change any state.
     *
     * @param order an order that is new, is being amended or is about to become active.
     * @return NONE to accept the order, otherwise RISK_REFUSED or a more specific reject reason.
     */
    Reason judge(RiskOrder order);

    /**
     * Returns the asset in which funds are reserved for an order.
     *
     * @param order an order that has passed {@link #judge}.
     * @return the asset id.
     */
    int reservedAsset(RiskOrder order);

    /**
     * Computes the amount of {@link #reservedAsset} to reserve for an order. This method must not change any state.
     *
     * @param order an order that has passed {@link #judge}; its open quantity may have decreased since then.
     * @return the amount in units of the asset, 0 or above.
     */
    long reserve(RiskOrder order);

    /**
     * Returns whether the engine should track each account's net position per instrument, which reduce-only orders
     * require (RED-1). The engine calls this once, on the exchange's initial policy. The result must not change during
     * the life of the exchange.
     *
     * @return true to track positions; with false, the default, reduce-only orders are rejected.
     */
    default boolean hasPositions() {
        return false;
    }

    /**
     * Returns whether the engine should call {@link #mayTrade(RiskOrder)} before each trade. Use this for bilateral
     * credit limits, or for conditions that can change between an order's entry and its execution.
     *
     * @return true to check trades; the result must not change while this policy is in force.
     */
    default boolean judgesTrades() {
        return false;
    }

    /**
     * Checks a trade between an incoming order and a resting order before it is executed (rule RSK-4). This method must
     * not change any state. It is not called in an auction, where all orders trade simultaneously.
     *
     *
     * <p>For an order that must fill immediately, all prospective trades are checked before the first is executed.
     * {@link RiskOrder#quantity()} is then the quantity that the order may take from each resting order. Quantities are
     * not accumulated over several resting orders of the same account.
     *
     * @param trade the incoming order, with the trade's price, quantity and counterparty.
     * @return true to allow the trade; false to cancel the remainder of the incoming order and keep the resting order.
     */
    default boolean mayTrade(final RiskOrder trade) {
        return true;
    }

    /**
     * Settles one side of a trade. The engine transfers the fees itself.
     *
     * @param order the order that traded; only its account, counterparty, instrument, assets and side are valid.
     * @param price the trade price in price units.
     * @param quantity the traded quantity in quantity units; negative if the trade is being busted (rule BST-1).
     */
    void settle(RiskOrder order, long price, long quantity);

    /**
     * Saves all state, other than the balances, on which later results depend. Equal states must produce equal
     * sequences of values.
     *
     * @param out receives the state as a sequence of {@code long} values.
     */
    default void write(final LongConsumer out) {
    }

    /**
     * Restores the state that {@link #write(LongConsumer)} saved into a newly created policy.
     *
     * @param in supplies the values in the order in which they were written.
     * @throws IllegalArgumentException if a value is out of range, which means that the snapshot is damaged.
     */
    default void read(final LongSupplier in) {
    }
}
