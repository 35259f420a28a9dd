package io.everbook.engine.risk;

import io.everbook.api.extension.Purpose;
import io.everbook.protocol.BalanceChange;

/**
 * Receives every change of a balance, and its cause (STM-1). A change without a cause is a custom policy's own. It is
 * called in the middle of a command, so it must neither throw nor change the engine.
 */
public interface BalanceObserver {
    /**
     * Makes a trade the cause of the following changes.
     *
     * @param isCorrection whether the trade is being busted or given another price.
     */
    void beginTrade(int instrument, long tradeId, boolean isCorrection);

    /** Makes the fee of a trade the cause of the following changes. */
    void beginFee(int instrument, long tradeId);

    /**
     * Makes something other than a trade the cause of the following changes. The values are BalanceChanged's.
     *
     * @param change the kind of booking.
     * @param requestHigh the high half of the request id.
     * @param requestLow the low half of the request id, or a deposit's entry number.
     * @param counterparty the channel or the other account.
     * @param reference the external reference, valid during the call.
     */
    void beginBooking(BalanceChange change, long requestHigh, long requestLow, int counterparty, long[] reference);

    /**
     * Makes an extension the cause of the following changes.
     *
     * @param purpose why it moves money.
     * @param instrument the instrument id, or 0.
     */
    void beginExtension(Purpose purpose, int instrument);

    /**
     * Names the trade that an extension is settling.
     *
     * @param tradeId its id, or 0 when the extension is done.
     */
    void extensionTrade(long tradeId);

    /** Ends the present cause. */
    void end();

    /**
     * Receives a change, with the balance after it.
     *
     * @param account the account's id.
     * @param asset the asset's id.
     * @param amount signed, in units of the asset.
     * @param balance including the reserved part.
     */
    void changed(int account, int asset, long amount, long balance);

    /** Marks the point to which {@link #rollBack} returns. */
    void savepoint();

    /** Discards the changes since the last savepoint. */
    void rollBack();
}
