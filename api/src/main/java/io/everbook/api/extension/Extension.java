package io.everbook.api.extension;

import io.everbook.protocol.Reason;

/**
 * Logic that runs inside the engine, on its thread (rules EXT-1 to EXT-9).
 *
 * <p>An extension keeps all its state in {@link Table}s, and none in fields. It must not read a clock, a random source
 * or a file, and each call must do a bounded amount of work.
 *
 * <p>Each call is a transaction. Its table writes, postings, timers, events and requests take effect together when it
 * returns, and not at all if it rejects or throws. Calls that are marked read-only cannot make changes. An exception
 * disables the extension and halts its instruments until an operator activates it again. Arguments are valid only
 * during the call.
 *
 * <p>The calls about orders and trades are made for the instruments that the extension {@linkplain ExtensionHost#own
 * clears}. Those with an {@link OrderReport} concern its own ordinary orders in any instrument, from logic version 8.
 * They are made in the order of the events, at the end of the record or later if its budget is spent, and before any
 * further timer. They cannot make requests, but can set a timer that is due at once.
 */
public interface Extension {
    /**
     * Names the role that may send a command. Read-only.
     *
     * @param commandType the type in the command.
     * @return the role, or null if there is no such command.
     */
    Role roleFor(int commandType);

    /**
     * Decides a command. The engine has checked its number, role, account and instrument.
     *
     * @param command the command.
     * @return NONE to accept it, or a reject reason from NOT_AUTHORISED on.
     */
    Reason onCommand(CommandView command);

    /**
     * Does work that has become due. The timer is no longer set. It may be late if earlier work has used the budget.
     *
     * @param key the key that was given to {@link ExtensionHost#schedule}.
     */
    default void onTimer(final long key) {
    }

    /** Is called when an operator activates this version. After a failure, it has missed all calls in between. */
    default void onActivation() {
    }

    /**
     * Checks a customer's order when it is entered, amended, repriced or triggered. Changes are kept only if the order
     * is accepted and is not parked. The same order may be checked twice.
     *
     * <p>An amendment is checked in every trading state if it changes the price, in either direction, or increases the
     * quantity. The view then has the new open quantity and value, and the old ones as
     * {@link OrderView#replacedQuantity} and {@link OrderView#replacedValue}.
     *
     * @param order the order.
     * @return NONE to admit it, or a reject reason.
     */
    default Reason checkOrder(final OrderView order) {
        return Reason.NONE;
    }

    /**
     * Checks both sides before a taker trades with a maker. Fees have not been charged yet. Read-only.
     *
     * <p>The trial of a fill-or-kill order updates tables and balances, but not the book or the sums of
     * {@link Listing}. If the result depends on those, such an order can fill in part.
     *
     * <p>From logic version 8, each trade of an uncross is also checked, with the kind AUCTION (rule AUC-7):
     * <ul>
     * <li>The buyer counts as the taker and the seller as the maker, so a verdict that
     * {@linkplain Verdict#cancelsMaker cancels the maker} refuses the sell order, and any other the buy order. The
     * refused order is cancelled, also if it is reduce-only. Both sides can be the same account.
     * <li>The engine first tries the trades, with {@link #onTrade}, and rolls them back. After a refusal it searches
     * for the price again, so a pair can be checked several times and at several prices. The instrument is still in
     * its auction during the trial, and in its next state during the real trades.
     * <li>A refusal during the real trades changes the price of the following ones. The book always ends uncrossed.
     * </ul>
     *
     * @param trade the proposed trade.
     * @return whether they trade, or which of them is cancelled.
     */
    default Verdict checkTrade(final TradeView trade) {
        return Verdict.TRADE;
    }

    /**
     * Settles a trade. The engine has charged the fees to both accounts, and moves no other money. The trade happens
     * only if this call returns. For a fill-or-kill, a minimum quantity or an uncross, the engine first tries the
     * trades and rolls them back.
     *
     * @param trade the trade.
     */
    default void onTrade(final TradeView trade) {
    }

    /**
     * Checks a bust or a price correction, once for each {@link #onTrade} call that it causes. Read-only.
     *
     * @param trade the reversal, or the trade at its new price.
     * @return NONE, or the reason to reject the command.
     */
    default Reason checkCorrection(final TradeView trade) {
        return Reason.NONE;
    }

    /**
     * Is called when a requested order has been accepted.
     *
     * @param report the order, with its id.
     */
    default void onOrderEntered(final OrderReport report) {
    }

    /**
     * Is called instead if the order failed a check after the requesting call had returned.
     *
     * @param report the request, with the reason.
     */
    default void onOrderRejected(final OrderReport report) {
    }

    /**
     * Is called for each fill of a requested order. A later bust is not reported.
     *
     * @param report the fill.
     */
    default void onOrderFilled(final OrderReport report) {
    }

    /**
     * Is called last for a requested order, whether it has filled, expired or been cancelled.
     *
     * @param report the order, with its end reason.
     */
    default void onOrderClosed(final OrderReport report) {
    }

    /**
     * Is called when an account has no order left in an instrument: at the end of the record, or later if its budget is
     * spent. It may be called more than once.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     */
    default void onOrdersEnded(final int account, final int instrument) {
    }

    /**
     * Is called in place of {@link #onOrdersEnded} when an order has ended or been amended, and the account still has
     * orders in the instrument. It needs logic version 8.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     */
    default void onOrdersChanged(final int account, final int instrument) {
    }

    /**
     * Decides whether an auction may end, and whether a reopening may start matching. Read-only. The engine asks
     * again without limit, so the result must not depend on anything that a customer controls.
     *
     * @param instrument the instrument id.
     * @return false to have the engine try again later.
     */
    default boolean mayOpen(final int instrument) {
        return true;
    }

    /**
     * Checks an account before the price of an uncross is computed. Read-only.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return false to cancel its orders in the instrument, except the reduce-only ones.
     */
    default boolean mayJoinUncross(final int account, final int instrument) {
        return true;
    }

    /**
     * Is called after one of the extension's instruments has entered a trading state.
     *
     * @param instrument the instrument id.
     */
    default void onStateChange(final int instrument) {
    }

    /**
     * Is called for each of the extension's instruments when an outage begins (rule REO-1), and after any promotion
     * that may have lost records.
     *
     * @param instrument the instrument id.
     */
    default void onOutage(final int instrument) {
    }

    /**
     * Checks a change of the tick size or the ranges, which {@link Listing} already shows. Read-only.
     *
     * @param instrument the instrument id.
     * @return NONE, or the reason to reject the change.
     */
    default Reason checkInstrument(final int instrument) {
        return Reason.NONE;
    }

    /**
     * Checks a use of available money in an asset of the extension's instruments. Read-only.
     *
     * @param debit what the money is needed for.
     * @param account the account id, which may be an internal account.
     * @param asset the asset id.
     * @param amount the amount, above 0.
     * @return NONE, or the reason to refuse it.
     */
    default Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
        return Reason.NONE;
    }

    /**
     * Removes the rows of an account that has no balance, position or order, because its id can be used again. This
     * call may change only tables and timers.
     *
     * @param account the account id.
     * @return NONE, or the reason to keep the account open.
     */
    default Reason onAccountClose(final int account) {
        return Reason.NONE;
    }
}
