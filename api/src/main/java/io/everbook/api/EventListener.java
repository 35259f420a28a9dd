package io.everbook.api;

import io.everbook.protocol.AccountChangedDecoder;
import io.everbook.protocol.AccountDefinedDecoder;
import io.everbook.protocol.AlreadyDecidedDecoder;
import io.everbook.protocol.BalanceAdjustedDecoder;
import io.everbook.protocol.CancelFailedDecoder;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandAttributedDecoder;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DeadMansSwitchSetDecoder;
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
import io.everbook.protocol.SessionChangedDecoder;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.SettlementFailedDecoder;
import io.everbook.protocol.TestResponseDecoder;
import io.everbook.protocol.TradeBustedDecoder;
import io.everbook.protocol.UncrossedDecoder;

/**
 * Receives events, one method a template; each does nothing unless overridden. {@link ExchangeListener} is the same by
 * a name that {@code java.util} doesn't have too.
 *
 * <p>Called on the thread that polls or submits. The decoder is reused and valid only during the call. Every decoder's
 * {@code header()} carries sequence, engine time, execution id, session, event number and the terminal flag.
 */
public interface EventListener {
    /**
     * The session is logged on, for the first time or again after a failover.
     *
     * @param event valid during the call.
     */
    default void onLogonAccepted(final LogonAcceptedDecoder event) {
    }

    /**
     * The answer to a test request.
     *
     * @param event valid during the call.
     */
    default void onTestResponse(final TestResponseDecoder event) {
    }

    /**
     * A command was refused without being decided, for a reason that sending again does not heal.
     *
     * @param event valid during the call.
     */
    default void onCommandRefused(final CommandRefusedDecoder event) {
    }

    /**
     * A repeated command had been decided before; this is its first result again.
     *
     * @param event valid during the call.
     */
    default void onAlreadyDecided(final AlreadyDecidedDecoder event) {
    }

    /**
     * The terminal response of a command that was rejected, with its reason.
     *
     * @param event valid during the call.
     */
    default void onCommandRejected(final CommandRejectedDecoder event) {
    }

    /**
     * A new order was accepted: the terminal response, but on a mass quote's orders and a list's later ones.
     *
     * @param event valid during the call.
     */
    default void onOrderAccepted(final OrderAcceptedDecoder event) {
    }

    /**
     * An order of the session traded; each side of a trade gets one.
     *
     * @param event valid during the call.
     */
    default void onOrderExecuted(final OrderExecutedDecoder event) {
    }

    /**
     * An order of the session ended by a cancel: the terminal response, if a command of the session did it.
     *
     * @param event valid during the call.
     */
    default void onOrderCancelled(final OrderCancelledDecoder event) {
    }

    /**
     * The rest of an order of the session ended by its own terms.
     *
     * @param event valid during the call.
     */
    default void onOrderExpired(final OrderExpiredDecoder event) {
    }

    /**
     * The terminal response of an amend; fills may follow.
     *
     * @param event valid during the call.
     */
    default void onOrderAmended(final OrderAmendedDecoder event) {
    }

    /**
     * The terminal response of a mass cancel, after the events of the orders it ended.
     *
     * @param event valid during the call.
     */
    default void onMassCancelled(final MassCancelledDecoder event) {
    }

    /**
     * The terminal response of a participant defined.
     *
     * @param event valid during the call.
     */
    default void onParticipantDefined(final ParticipantDefinedDecoder event) {
    }

    /**
     * The terminal response of a session defined.
     *
     * @param event valid during the call.
     */
    default void onSessionDefined(final SessionDefinedDecoder event) {
    }

    /**
     * The terminal response of an instrument defined, or given new filters.
     *
     * @param event valid during the call.
     */
    default void onInstrumentDefined(final InstrumentDefinedDecoder event) {
    }

    /**
     * An instrument's state changed: the terminal response, or to the operator where the engine did it by itself.
     *
     * @param event valid during the call.
     */
    default void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
    }

    /**
     * The terminal response of a change of the logic version.
     *
     * @param event valid during the call.
     */
    default void onLogicVersionChanged(final LogicVersionChangedDecoder event) {
    }

    /**
     * An order of the session goes live: its trigger was met, or an order of its list has filled.
     *
     * @param event valid during the call.
     */
    default void onOrderTriggered(final OrderTriggeredDecoder event) {
    }

    /**
     * A part of a special order of the session shows in the book from now on.
     *
     * @param event valid during the call.
     */
    default void onOrderDisplayed(final OrderDisplayedDecoder event) {
    }

    /**
     * An order of the session met one that belongs together with it, and they didn't trade.
     *
     * @param event valid during the call.
     */
    default void onMatchPrevented(final MatchPreventedDecoder event) {
    }

    /**
     * What else was entered or amended of a special order; follows onOrderAccepted or onOrderAmended.
     *
     * @param event valid during the call.
     */
    default void onOrderInstructions(final OrderInstructionsDecoder event) {
    }

    /**
     * The terminal response of a mass quote, after the events of its orders.
     *
     * @param event valid during the call.
     */
    default void onMassQuoteAccepted(final MassQuoteAcceptedDecoder event) {
    }

    /**
     * The session's quotes in an instrument traded up to their limit, and are cancelled.
     *
     * @param event valid during the call.
     */
    default void onMarketMakerProtectionTriggered(final MarketMakerProtectionTriggeredDecoder event) {
    }

    /**
     * The terminal response of a dead man's switch set.
     *
     * @param event valid during the call.
     */
    default void onDeadMansSwitchSet(final DeadMansSwitchSetDecoder event) {
    }

    /**
     * The terminal response of a market maker's protection set.
     *
     * @param event valid during the call.
     */
    default void onMarketMakerProtectionSet(final MarketMakerProtectionSetDecoder event) {
    }

    /**
     * The terminal response of an instrument's rules changed.
     *
     * @param event valid during the call.
     */
    default void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
    }

    /**
     * The terminal response of an instrument removed; its orders' cancellations follow.
     *
     * @param event valid during the call.
     */
    default void onInstrumentRemoved(final InstrumentRemovedDecoder event) {
    }

    /**
     * The terminal response of a change of state scheduled.
     *
     * @param event valid during the call.
     */
    default void onInstrumentStateScheduled(final InstrumentStateScheduledDecoder event) {
    }

    /**
     * To the operator: an auction ended; its trades follow.
     *
     * @param event valid during the call.
     */
    default void onUncrossed(final UncrossedDecoder event) {
    }

    /**
     * To the operator: what an auction would do if it ended now.
     *
     * @param event valid during the call.
     */
    default void onIndicativePrice(final IndicativePriceDecoder event) {
    }

    /**
     * The terminal response of an account defined.
     *
     * @param event valid during the call.
     */
    default void onAccountDefined(final AccountDefinedDecoder event) {
    }

    /**
     * The terminal response of an account changed, after the events of the orders it ended.
     *
     * @param event valid during the call.
     */
    default void onAccountChanged(final AccountChangedDecoder event) {
    }

    /**
     * The terminal response of a session changed.
     *
     * @param event valid during the call.
     */
    default void onSessionChanged(final SessionChangedDecoder event) {
    }

    /**
     * The terminal response of a balance adjusted.
     *
     * @param event valid during the call.
     */
    default void onBalanceAdjusted(final BalanceAdjustedDecoder event) {
    }

    /**
     * The terminal response of fees set.
     *
     * @param event valid during the call.
     */
    default void onFeesSet(final FeesSetDecoder event) {
    }

    /**
     * A trade was busted or corrected: to each side, and as the terminal response.
     *
     * @param event valid during the call.
     */
    default void onTradeBusted(final TradeBustedDecoder event) {
    }

    /**
     * The fee of an execution of the session; follows onOrderExecuted.
     *
     * @param event valid during the call.
     */
    default void onFillSettled(final FillSettledDecoder event) {
    }

    /**
     * To the operator: a policy of the integrator threw, or answered what can't be.
     *
     * @param event valid during the call.
     */
    default void onPolicyFailed(final PolicyFailedDecoder event) {
    }

    /**
     * The terminal response of a policy changed.
     *
     * @param event valid during the call.
     */
    default void onPolicyChanged(final PolicyChangedDecoder event) {
    }

    /**
     * The terminal response of a command that has nothing more to tell, such as one about keys.
     *
     * @param event valid during the call.
     */
    default void onCommandAccepted(final CommandAcceptedDecoder event) {
    }

    /**
     * Whose key a command that administers came by; before its other events.
     *
     * @param event valid during the call.
     */
    default void onCommandAttributed(final CommandAttributedDecoder event) {
    }

    /**
     * An instrument has another scale, tick table or rule of calls.
     *
     * @param event valid during the call.
     */
    default void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
    }

    /**
     * An order came again under its client order id: what became of the first (ID-3). The repeat's reject follows.
     *
     * @param event valid during the call.
     */
    default void onOrderRepeated(final OrderRepeatedDecoder event) {
    }

    /**
     * The old order of a {@link CancelReplace} couldn't be cancelled; the new one is entered all the same (REP-1).
     *
     * @param event valid during the call.
     */
    default void onCancelFailed(final CancelFailedDecoder event) {
    }

    /**
     * Tells the operator that a trade has moved no money and that its instrument is being halted (rule AST-3).
     *
     * @param event valid during the call.
     */
    default void onSettlementFailed(final SettlementFailedDecoder event) {
    }

    /**
     * Tells the operator that an instrument is frozen until later records have finished its work (rule WRK-1).
     *
     * @param event valid during the call.
     */
    default void onMatchingPaused(final MatchingPausedDecoder event) {
    }

    /**
     * Tells the operator that paused work continues. It is finished unless the same record pauses it again.
     *
     * @param event valid during the call.
     */
    default void onMatchingResumed(final MatchingResumedDecoder event) {
    }

    /**
     * A command of the session was decided: one call for each, whatever its terminal response is, right after the
     * method of that. Events of the same record, such as fills, may follow.
     *
     * @param commandNumber that {@link TradingSession#submit} returned.
     * @param reason        NONE: accepted; else why it was rejected.
     * @param sequence      of the record that holds the command.
     */
    default void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
    }
}
