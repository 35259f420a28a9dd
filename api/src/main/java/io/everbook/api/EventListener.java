package io.everbook.api;

import io.everbook.protocol.AccountChangedDecoder;
import io.everbook.protocol.AccountDefinedDecoder;
import io.everbook.protocol.AlreadyDecidedDecoder;
import io.everbook.protocol.BalanceAdjustedDecoder;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.CancelFailedDecoder;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandAttributedDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DeadMansSwitchSetDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.FeesSetDecoder;
import io.everbook.protocol.FillSettledDecoder;
import io.everbook.protocol.IndicativePriceDecoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentRemovedDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.InstrumentStateScheduledDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.LogicVersionChangedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MarketMakerProtectionSetDecoder;
import io.everbook.protocol.MarketMakerProtectionTriggeredDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.MassQuoteAcceptedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderInstructionsDecoder;
import io.everbook.protocol.OrderRepeatedDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.ParticipantDefinedDecoder;
import io.everbook.protocol.PolicyChangedDecoder;
import io.everbook.protocol.PolicyFailedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.protocol.SessionChangedDecoder;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.SettlementFailedDecoder;
import io.everbook.protocol.TestResponseDecoder;
import io.everbook.protocol.TradeBustedDecoder;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.protocol.UncrossedDecoder;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

/**
 * Receives the events of a session. There is one method for each event type, and each does nothing by default.
 * {@link ExchangeListener} is an alias whose name does not clash with {@code java.util.EventListener}.
 *
 * <p>Each decided command has exactly one <em>terminal response</em>, the event that reports whether the command was
 * accepted. Other events, such as fills, may precede or follow it.
 *
 * <p>The methods are called on the thread that polls or submits. Decoders are reused and are valid only during the
 * call, so copy any values that are needed later. Each decoder's {@code header()} contains the sequence, engine time,
 * execution id, session, event number and terminal flag.
 */
public interface EventListener {
    /**
     * Called when the session has logged on, either for the first time or after a failover.
     * @param event the event, valid only during the call.
     */
    default void onLogonAccepted(final LogonAcceptedDecoder event) {
    }

    /**
     * Called with the response to a test request.
     * @param event the event, valid only during the call.
     */
    default void onTestResponse(final TestResponseDecoder event) {
    }

    /**
     * Called when a command was refused without being decided, for a reason that resending does not resolve.
     * @param event the event, valid only during the call.
     */
    default void onCommandRefused(final CommandRefusedDecoder event) {
    }

    /**
     * Called with the original result of a resent command that had already been decided.
     * @param event the event, valid only during the call.
     */
    default void onAlreadyDecided(final AlreadyDecidedDecoder event) {
    }

    /**
     * Called with the terminal response to a rejected command, which contains the reject reason.
     * @param event the event, valid only during the call.
     */
    default void onCommandRejected(final CommandRejectedDecoder event) {
    }

    /**
     * Called when a new order has been accepted. This is the terminal response, except for the orders of a mass quote
     * and for the second and third order of a list.
     * @param event the event, valid only during the call.
     */
    default void onOrderAccepted(final OrderAcceptedDecoder event) {
    }

    /**
     * Called when one of the session's orders has traded. Each side of a trade receives its own event.
     * @param event the event, valid only during the call.
     */
    default void onOrderExecuted(final OrderExecutedDecoder event) {
    }

    /**
     * Called when one of the session's orders has been cancelled. This is the terminal response if the session's own
     * command cancelled that single order.
     * @param event the event, valid only during the call.
     */
    default void onOrderCancelled(final OrderCancelledDecoder event) {
    }

    /**
     * Called when the remainder of one of the session's orders has expired under the order's own terms.
     * @param event the event, valid only during the call.
     */
    default void onOrderExpired(final OrderExpiredDecoder event) {
    }

    /**
     * Called with the terminal response to an amendment. Fills may follow.
     * @param event the event, valid only during the call.
     */
    default void onOrderAmended(final OrderAmendedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link MassCancel}, after the events of the cancelled orders.
     * @param event the event, valid only during the call.
     */
    default void onMassCancelled(final MassCancelledDecoder event) {
    }

    /**
     * Called with the terminal response to {@link DefineParticipant}.
     * @param event the event, valid only during the call.
     */
    default void onParticipantDefined(final ParticipantDefinedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link DefineSession}.
     * @param event the event, valid only during the call.
     */
    default void onSessionDefined(final SessionDefinedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link DefineInstrument} or {@link ChangeInstrument}.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentDefined(final InstrumentDefinedDecoder event) {
    }

    /**
     * Called when an instrument's state has changed. This is the terminal response to {@link ChangeInstrumentState}. If
     * the engine itself changed the state, the operator's session receives the event.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ChangeLogicVersion}, or a journal's initial version (session 0).
     * @param event the event, valid only during the call.
     */
    default void onLogicVersionChanged(final LogicVersionChangedDecoder event) {
    }

    /**
     * Called when one of the session's orders becomes active, because its trigger price was reached or another order in
     * its list has filled.
     * @param event the event, valid only during the call.
     */
    default void onOrderTriggered(final OrderTriggeredDecoder event) {
    }

    /**
     * Called when part of one of the session's special orders becomes visible in the book.
     * @param event the event, valid only during the call.
     */
    default void onOrderDisplayed(final OrderDisplayedDecoder event) {
    }

    /**
     * Called when self-trade prevention has stopped one of the session's orders from trading with another order.
     * @param event the event, valid only during the call.
     */
    default void onMatchPrevented(final MatchPreventedDecoder event) {
    }

    /**
     * Called with the additional terms of a special order, after {@link #onOrderAccepted} or {@link #onOrderAmended}.
     * @param event the event, valid only during the call.
     */
    default void onOrderInstructions(final OrderInstructionsDecoder event) {
    }

    /**
     * Called with the terminal response to {@link MassQuote}, after the events of its orders.
     * @param event the event, valid only during the call.
     */
    default void onMassQuoteAccepted(final MassQuoteAcceptedDecoder event) {
    }

    /**
     * Called when the session's quotes in an instrument have reached their traded-quantity limit and are cancelled.
     * @param event the event, valid only during the call.
     */
    default void onMarketMakerProtectionTriggered(final MarketMakerProtectionTriggeredDecoder event) {
    }

    /**
     * Called with the terminal response to {@link SetDeadMansSwitch}.
     * @param event the event, valid only during the call.
     */
    default void onDeadMansSwitchSet(final DeadMansSwitchSetDecoder event) {
    }

    /**
     * Called with the terminal response to {@link SetMarketMakerProtection}.
     * @param event the event, valid only during the call.
     */
    default void onMarketMakerProtectionSet(final MarketMakerProtectionSetDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ChangeInstrumentRules}.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link RemoveInstrument}. The cancellations of the instrument's orders
     * follow.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentRemoved(final InstrumentRemovedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ScheduleInstrumentState}.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentStateScheduled(final InstrumentStateScheduledDecoder event) {
    }

    /**
     * Called on the operator's session when an auction has ended. The auction's trades follow.
     * @param event the event, valid only during the call.
     */
    default void onUncrossed(final UncrossedDecoder event) {
    }

    /**
     * Called on the operator's session with the result that an auction would have if it ended now.
     * @param event the event, valid only during the call.
     */
    default void onIndicativePrice(final IndicativePriceDecoder event) {
    }

    /**
     * Called with the terminal response to {@link DefineAccount}.
     * @param event the event, valid only during the call.
     */
    default void onAccountDefined(final AccountDefinedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ChangeAccount}, after the events of any cancelled orders.
     * @param event the event, valid only during the call.
     */
    default void onAccountChanged(final AccountChangedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ChangeSession}.
     * @param event the event, valid only during the call.
     */
    default void onSessionChanged(final SessionChangedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link AdjustBalance}.
     * @param event the event, valid only during the call.
     */
    default void onBalanceAdjusted(final BalanceAdjustedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link SetFees}.
     * @param event the event, valid only during the call.
     */
    default void onFeesSet(final FeesSetDecoder event) {
    }

    /**
     * Called when a trade has been busted or corrected. Both sides of the trade receive the event, and the sender of
     * {@link BustTrade} receives it as the terminal response.
     * @param event the event, valid only during the call.
     */
    default void onTradeBusted(final TradeBustedDecoder event) {
    }

    /**
     * Called with the fee for one of the session's fills, after {@link #onOrderExecuted}.
     * @param event the event, valid only during the call.
     */
    default void onFillSettled(final FillSettledDecoder event) {
    }

    /**
     * Called on the operator's session when a custom policy has thrown an exception or returned an invalid result.
     * @param event the event, valid only during the call.
     */
    default void onPolicyFailed(final PolicyFailedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link ChangePolicy}.
     * @param event the event, valid only during the call.
     */
    default void onPolicyChanged(final PolicyChangedDecoder event) {
    }

    /**
     * Called with the terminal response to an accepted command that has no specific response, such as
     * {@link DefineKey}, or to a {@link CancelOrder} that is pending.
     * @param event the event, valid only during the call.
     */
    default void onCommandAccepted(final CommandAcceptedDecoder event) {
    }

    /**
     * Called with the key that authenticated an administrative command, before the command's other events.
     * @param event the event, valid only during the call.
     */
    default void onCommandAttributed(final CommandAttributedDecoder event) {
    }

    /**
     * Called when an instrument's scale, tick table or auction price rules have changed.
     * @param event the event, valid only during the call.
     */
    default void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
    }

    /**
     * Called with the status of the original order when a new order repeats its client order id (ID-3). The rejection
     * of the duplicate follows.
     * @param event the event, valid only during the call.
     */
    default void onOrderRepeated(final OrderRepeatedDecoder event) {
    }

    /**
     * Called when the old order of a {@link CancelReplace} could not be cancelled, but the new order is still entered
     * (REP-1). With command number 0, an order has closed while its {@link CancelOrder} was pending (WRK-2).
     * @param event the event, valid only during the call.
     */
    default void onCancelFailed(final CancelFailedDecoder event) {
    }

    /**
     * Called on the operator's session when a trade could not be settled. No funds have moved, and the instrument is
     * being halted, or the account that overflowed is being disabled (rule AST-3).
     * @param event the event, valid only during the call.
     */
    default void onSettlementFailed(final SettlementFailedDecoder event) {
    }

    /**
     * Called on the operator's session when an instrument is frozen until later records have finished its pending work
     * (rule WRK-1).
     * @param event the event, valid only during the call.
     */
    default void onMatchingPaused(final MatchingPausedDecoder event) {
    }

    /**
     * Called on the operator's session when paused work resumes. The work is finished unless the same record pauses it
     * again.
     * @param event the event, valid only during the call.
     */
    default void onMatchingResumed(final MatchingResumedDecoder event) {
    }

    /**
     * Called when the balance of the session's default account has changed outside trading (rule STM-3).
     * @param event the event.
     */
    default void onBalanceChanged(final BalanceChangedDecoder event) {
    }

    /**
     * Called with the state of a withdrawal that the session requested, named in a command, or serves as a channel.
     * @param event the event.
     */
    default void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
    }

    /**
     * Called with the terminal response to a deposit, reversal, claim or settlement.
     * @param event the event.
     */
    default void onEntryApplied(final EntryAppliedDecoder event) {
    }

    /**
     * Called with the terminal response to a command about a channel, and when the channel needs resynchronising.
     * @param event the event.
     */
    default void onChannelStatus(final ChannelStatusDecoder event) {
    }

    /**
     * Called when the record of the session's {@link AwaitSafe} is safe. The operator's session receives every mark.
     * @param event the event.
     */
    default void onSafeReached(final SafeReachedDecoder event) {
    }

    /**
     * Called with the terminal response to {@link Transfer}.
     * @param event the event.
     */
    default void onTransferBooked(final TransferBookedDecoder event) {
    }

    /**
     * Called after the response to {@link SetName}, and when a removed instrument or closed account loses its name.
     * @param event the event.
     */
    default void onNameChanged(final NameChangedDecoder event) {
    }

    /**
     * Called for an event that an extension defines.
     * @param event the event.
     */
    default void onExtensionEvent(final ExtensionEventDecoder event) {
    }

    /**
     * Called once for each decided command of the session, immediately after the method for its terminal response.
     * Further events of the same record, such as fills, may follow.
     *
     * @param commandNumber the number that {@link TradingSession#submit} returned.
     * @param reason NONE if the command was accepted, otherwise the reject reason.
     * @param sequence the sequence of the command's record.
     */
    default void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
    }
}
