package io.everbook.api.extension;

import io.everbook.api.internal.Feature;
import io.everbook.protocol.Audience;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * The engine as one extension sees it. Use it only on the engine's thread. It can be read between commands too. A
 * method that is used against its contract throws and changes nothing. No method allocates in steady state.
 *
 * <p><em>Requests</em> are allowed only in {@link Extension#onCommand} and {@link Extension#onTimer}. The engine
 * carries them out in order after the call has returned, so books never change during a call. An order or a trade
 * is BUSY after another request for its instrument, except a cancellation. To continue afterwards, schedule a timer for
 * the current time.
 */
public interface ExtensionHost {
    /** The time of a timer that is not set. */
    long NEVER = Long.MAX_VALUE;
    /** The maximum number of table writes and postings in one call. */
    int MAX_WRITES = 65_536;
    /** The maximum number of events in one call. */
    int MAX_EVENTS = 64;
    /** The maximum number of requests in one call. Only one of them can cancel orders. */
    int MAX_REQUESTS = 16;
    /** The maximum number of instruments of an extension, including removed ones. */
    int MAX_INSTRUMENTS = 4_096;

    /** {@return the engine time, in nanoseconds since the Unix epoch} */
    long timeNs();

    /** {@return the sequence of the current record} */
    long sequence();

    /**
     * Returns the logic version in force. An extension can select its own rules by it, so that raising the version
     * changes them on every site at the same sequence.
     *
     * @return 7 or more.
     */
    default int logicVersion() {
        return Feature.EXTENSIONS.since();
    }

    /**
     * Opens a table, which is empty at first. The result may be kept in a field.
     *
     * @param id any number that identifies the table within the extension.
     * @param columns the number of columns, from 1 to 1,024, which must be the same each time.
     * @return the table.
     */
    Table table(long id, int columns);

    /**
     * Finds any instrument, including a removed one. The result stays up to date.
     *
     * @param instrument the instrument id.
     * @return the instrument, or null if it was never defined.
     */
    Listing listing(int instrument);

    /**
     * Checks whether a customer's account exists.
     *
     * @param account the account id.
     * @return true if it is defined and has not been closed.
     */
    boolean isAccount(int account);

    /**
     * Checks whether a customer's account may trade.
     *
     * @param account the account id.
     * @return true if it exists and its kill switch is not set.
     */
    default boolean isEnabled(final int account) {
        return isAccount(account);
    }

    /**
     * Reads a balance, less what is reserved for spot orders and held for withdrawals.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the amount, including this call's postings. It can be negative.
     */
    long available(int account, int asset);

    /**
     * Reads a whole balance, to which the limit of {@link #post} applies.
     *
     * @param account the account id.
     * @param asset the asset id.
     * @return the amount, including what is reserved or held.
     */
    long balance(int account, int asset);

    /** {@return whether a wallet channel has neither resumed nor been suspended since a promotion (rule RES-1)} */
    boolean awaitsChannels();

    /**
     * Moves money in an asset of the extension's instruments. Each account is a customer's, the fee account or one of
     * the extension's {@linkplain ExtensionIds#account own}. Balances must stay within plus or minus 2^62. Neither the
     * fund, nor the fee account, nor a customer who has never had an order in an instrument that the extension clears
     * may be overdrawn.
     *
     * @param from the account to debit.
     * @param to the account to credit.
     * @param asset the asset id.
     * @param amount the amount. A negative amount moves the other way, and 0 does nothing.
     * @param purpose how statements show the posting.
     * @param instrument the instrument that statements name, or 0.
     */
    void post(int from, int to, int asset, long amount, Purpose purpose, int instrument);

    /**
     * Sets a timer, in place of an earlier one with that key. Timers run before a record's command, by time and then by
     * key, for as long as the record's budget lasts. Waiting timers do not hold up commands.
     *
     * @param key any number.
     * @param timeNs when it is due, or {@link #NEVER} to cancel it. A past time counts as now.
     */
    void schedule(long key, long timeNs);

    /** Leaves the extension's remaining timers to the next record. */
    void yieldRecord();

    /**
     * Tells {@link Extension#onTimer} whether this record exists only for due work. Such records alternate with all
     * waiting commands, so long work should do little in the others, where it delays each command.
     *
     * @return true if the record's command is TimeAdvanced.
     */
    boolean isTimerRecord();

    /**
     * Adds an event. The events of {@link Extension#onTrade} follow the fills.
     *
     * @param audience who receives it.
     * @param eventType the type, from 1 to 65,534.
     * @param account a customer's account if the audience is ACCOUNT, otherwise 0.
     * @param instrument one of the extension's instruments, or 0.
     * @return the writer of its values, valid until the next event.
     */
    EventWriter publish(Audience audience, int eventType, int account, int instrument);

    /**
     * Requests to own an instrument permanently. It must have a quote asset and no other owner.
     *
     * <p>If the extension clears it, the extension replaces the risk policy there, and the engine keeps positions for
     * reduce-only orders. The instrument must then have no order or trade yet, positive prices, FIFO allocation and a
     * whole {@link Listing#lotValue()}. Its lot size and scale can no longer change.
     *
     * @param instrument the instrument id.
     * @param clears false to leave checks and settlement to the risk policy.
     * @return NONE, or why the request was not made.
     */
    Reason own(int instrument, boolean clears);

    /**
     * Requests to set the reference price for bands and auctions, and to trigger the stops on these prices. A busy
     * instrument takes the newest prices when its work is done.
     *
     * @param instrument one of the extension's instruments.
     * @param mark the reference price, above 0.
     * @param index the index price, above 0.
     */
    void setPrices(int instrument, long mark, long index);

    /**
     * Requests to cancel all orders of an account in an instrument, including parked ones. With the reason
     * LIQUIDATION, the orders that are tied to the position stay until it ends (TPS-4).
     *
     * @param account the account id.
     * @param instrument one of the extension's instruments.
     * @param reason LIQUIDATION, INSUFFICIENT_BALANCE or EXTENSION.
     */
    void cancelOrders(int account, int instrument, EndReason reason);

    /**
     * Requests an ordinary limit order of an account (rule EXT-7). It passes all checks of a customer's order except
     * throttles, pays fees, and belongs to a session of the account, which can cancel it. The checks are repeated when
     * the call has returned, then with {@link Extension#checkOrder}. The result arrives in
     * {@link Extension#onOrderEntered} or {@link Extension#onOrderRejected}.
     *
     * <p>Before logic version 8, it does the same as {@link #forceOrder}.
     *
     * @param account the account id.
     * @param instrument one of the extension's instruments.
     * @param side the side.
     * @param price the limit, on a tick and within the price range.
     * @param quantity the quantity, in whole lots.
     * @param timeInForce IOC or GTC.
     * @param tag a number above 0 that {@link TradeView#tag} and the client order id carry.
     * @return NONE, or why the request was not made, such as BUSY, ACCOUNT_DISABLED or INSUFFICIENT_BALANCE.
     */
    Reason enterOrder(
        int account, int instrument, Side side, long price, long quantity, TimeInForce timeInForce, int tag);

    /**
     * Requests a limit order that the account cannot prevent, such as a liquidation. It belongs to the operator session
     * and pays no fees. The kill switch, throttles, the entry band, size limits and {@link Extension#checkOrder} do not
     * apply to it.
     *
     * @param account the account id.
     * @param instrument one of the extension's instruments, in CONTINUOUS or LIMIT_ONLY.
     * @param side the side.
     * @param price the limit, on a tick and within the price range.
     * @param quantity the quantity, in whole lots.
     * @param timeInForce IOC or GTC.
     * @param tag a number above 0 that {@link TradeView#tag} and the client order id carry.
     * @return NONE, or why the request was not made, such as BUSY, WRONG_STATE or TOO_MANY.
     */
    default Reason forceOrder(
        final int account,
        final int instrument,
        final Side side,
        final long price,
        final long quantity,
        final TimeInForce timeInForce,
        final int tag) {
        return enterOrder(account, instrument, side, price, quantity, timeInForce, tag);
    }

    /**
     * Requests a trade outside the book, in any trading state. It is reported as two orders that fill with the
     * liquidity OFF_BOOK. It sets no last price and triggers no stop.
     *
     * <p>Where the risk policy clears the instrument, both accounts must be enabled and able to pay. From logic version
     * 8, both orders are ordinary ones there, and pay the taker fee.
     *
     * <p>Where the extension clears, the trade is forced, as deleveraging must be: the orders belong to the operator
     * session, and the engine checks and charges nothing. For a voluntary trade, ask {@link #isEnabled} first, and
     * {@linkplain #post post} any fee.
     *
     * @param buyer the buyer's account.
     * @param seller the seller's account.
     * @param instrument one of the extension's instruments.
     * @param price any price above 0.
     * @param quantity the quantity, in whole lots.
     * @param tag a number above 0 that {@link TradeView#tag} and the client order ids carry.
     * @return NONE, or why the request was not made, such as BUSY, INSUFFICIENT_BALANCE or TOO_MANY.
     */
    Reason bookTrade(int buyer, int seller, int instrument, long price, long quantity, int tag);
}
