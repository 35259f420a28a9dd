package io.everbook.api;

import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

/** The part of an {@link EventListener} that receives deposits, withdrawals, transfers and the safe mark. */
public interface MoneyListener {
    /**
     * Called when the balance of the session's default account has changed outside trading (rule STM-3).
     *
     * @param event the event, which is valid only during the call.
     */
    default void onBalanceChanged(final BalanceChangedDecoder event) {
    }

    /**
     * Called with the state of a withdrawal that the session requested, named in a command, or serves as a channel.
     *
     * @param event the event, which is valid only during the call.
     */
    default void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
    }

    /**
     * Called with the terminal response to a deposit, reversal, claim or settlement.
     *
     * @param event the event, which is valid only during the call.
     */
    default void onEntryApplied(final EntryAppliedDecoder event) {
    }

    /**
     * Called with the terminal response to a command about a channel, and when the channel needs resynchronising.
     *
     * @param event the event, which is valid only during the call.
     */
    default void onChannelStatus(final ChannelStatusDecoder event) {
    }

    /**
     * Called when the record of the session's {@link AwaitSafe} is safe. The operator's session receives every mark.
     *
     * @param event the event, which is valid only during the call.
     */
    default void onSafeReached(final SafeReachedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link Transfer}.
     *
     * @param event the event, which is valid only during the call.
     */
    default void onTransferBooked(final TransferBookedDecoder event) {
    }
}
