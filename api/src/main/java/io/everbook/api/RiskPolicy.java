package io.everbook.api;

import io.everbook.protocol.Reason;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Decides which orders accounts may have, and what their trades do to their {@link Balances} (rules RSK-1 to RSK-4).
 *
 * <p>The engine keeps the reserves: it asks for an order's each time what is open of it changes, holds it against what
 * is available, reserves it and releases it. A policy says how much and of what, and settles trades; what it reserves
 * for positions it reserves itself.
 *
 * <p>Called on the engine's thread, on every site, and again when a journal is replayed. What it answers must follow
 * from its arguments, the balances and its own state, which {@link #write(LongConsumer)} makes part of the engine's; no
 * clock, no chance, no order of a hash table. It allocates nothing once it has grown. Each engine has a policy of its
 * own, made by the function that the engine's configuration holds.
 *
 * <p>From logic version 2 on a policy that throws does bounded harm. An order that it should have judged is refused. A
 * trade that it should have settled stands, since both sides were told: what {@link #settle} did to balances before it
 * threw is taken back, and the instrument is halted, for the operator to correct the books and the policy.
 *
 * <p>From logic version 7 on, the postings of both sides and their fees are taken back together, also when one of them
 * overflows (AST-3). Each call of {@link #settle} that had returned is first repeated with the negated quantity, as in
 * a bust, so that the policy can reverse its own state. A bust that fails in this way is rejected.
 */
public interface RiskPolicy {
    /**
     * Judges an order, funds aside. Changes nothing.
     *
     * @param order that is new, to be amended, or about to go live.
     * @return NONE, or why it can't be: RISK_REFUSED, unless another reason of the schema says it better.
     */
    Reason judge(RiskOrder order);

    /**
     * Names the asset that an order ties up.
     *
     * @param order that was judged.
     * @return the asset.
     */
    int reservedAsset(RiskOrder order);

    /**
     * Computes how much of that asset an order needs. Changes nothing.
     *
     * @param order that was judged; what is open of it may have become less since.
     * @return 0 or above.
     */
    long reserve(RiskOrder order);

    /**
     * Tells whether the engine is to keep what each account has bought less what it has sold, by instrument, which
     * reduce-only orders go by (RED-1). Asked once, of the policy that an exchange begins with.
     *
     * @return the same for as long as the exchange exists; false, the default, has such orders rejected.
     */
    default boolean hasPositions() {
        return false;
    }

    /**
     * Tells whether {@link #mayTrade(RiskOrder)} is to be asked: for credit limits between two accounts, or where what
     * was right when an order was entered may be wrong by the time that it trades.
     *
     * @return whether it is; the same for as long as this policy decides.
     */
    default boolean judgesTrades() {
        return false;
    }

    /**
     * Judges a trade of an order that comes with one that rests, before it happens (rule RSK-4). Changes nothing. Not
     * asked in an auction, where all trade at once.
     *
     * <p>An order that must fill at once is asked about before its first trade: {@link RiskOrder#quantity()} is then
     * what it may take of each order on its way, and what it trades with several of one account is not added up.
     *
     * @param trade of the order that comes, with its price, its quantity and the counterparty.
     * @return false: what is left of the order that comes is cancelled, and the one that rests stays.
     */
    default boolean mayTrade(final RiskOrder trade) {
        return true;
    }

    /**
     * Settles one side of a trade, fees aside, which the engine moves itself.
     *
     * @param order    that traded, or had traded, with account, counterparty, instrument, assets and side alone.
     * @param price    of the trade, in price units.
     * @param quantity of the trade, in quantity units; below 0: the trade is busted (rule BST-1).
     */
    void settle(RiskOrder order, long price, long quantity);

    /**
     * Writes everything that later answers depend on, beside the balances. Equal states must write equal words.
     *
     * @param out takes it word by word.
     */
    default void write(final LongConsumer out) {
    }

    /**
     * Takes back what {@link #write(LongConsumer)} wrote, into a policy just made.
     *
     * @param in gives it word by word.
     * @throws IllegalArgumentException if a word is out of its range: the snapshot is damaged.
     */
    default void read(final LongSupplier in) {
    }
}
