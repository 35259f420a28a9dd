package io.everbook.testkit.flow;

import io.everbook.api.EventListener;
import io.everbook.api.Xxh64;
import io.everbook.protocol.AccountChangedDecoder;
import io.everbook.protocol.AccountDefinedDecoder;
import io.everbook.protocol.BalanceAdjustedDecoder;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.CancelFailedDecoder;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandAttributedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DeadMansSwitchSetDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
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
import io.everbook.protocol.MarketMakerProtectionSetDecoder;
import io.everbook.protocol.MarketMakerProtectionTriggeredDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.MassQuoteAcceptedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NewOrderDecoder;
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
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.protocol.SessionChangedDecoder;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.SettlementFailedDecoder;
import io.everbook.protocol.TradeBustedDecoder;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.protocol.UncrossedDecoder;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

/**
 * Reduces each numbered event to a {@link SeenEvent} and each fill to a {@link Fill}. The same code processes the
 * events of clients and of journals, so that the two can be compared.
 */
public abstract class EventTap implements EventListener {
    private final MessageHeaderDecoder message = new MessageHeaderDecoder();

    protected EventTap() {
    }

    /** Called for each numbered event. */
    protected abstract void onSeen(int session, SeenEvent event);

    /** Called for each fill, after its event. */
    protected abstract void onFill(int session, Fill fill);

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        final long tag = event.commandTemplate() == NewOrderDecoder.TEMPLATE_ID ? event.clientOrderId().low() : 0;
        see(event.header(), event.commandNumber(), tag, event.reason().value());
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        see(event.header(), event.commandNumber(), event.clientOrderId().low(), 0);
    }

    @Override
    public void onOrderExecuted(final OrderExecutedDecoder event) {
        see(event.header(), 0, 0, 0);
        onFill(event.header().session(), Fill.of(event));
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onOrderExpired(final OrderExpiredDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onOrderAmended(final OrderAmendedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onMassCancelled(final MassCancelledDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onParticipantDefined(final ParticipantDefinedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onSessionDefined(final SessionDefinedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentDefined(final InstrumentDefinedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onLogicVersionChanged(final LogicVersionChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onOrderDisplayed(final OrderDisplayedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onMatchPrevented(final MatchPreventedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onOrderInstructions(final OrderInstructionsDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onMarketMakerProtectionTriggered(final MarketMakerProtectionTriggeredDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onUncrossed(final UncrossedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onIndicativePrice(final IndicativePriceDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onFillSettled(final FillSettledDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onMassQuoteAccepted(final MassQuoteAcceptedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onDeadMansSwitchSet(final DeadMansSwitchSetDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onMarketMakerProtectionSet(final MarketMakerProtectionSetDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentRemoved(final InstrumentRemovedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentStateScheduled(final InstrumentStateScheduledDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onAccountDefined(final AccountDefinedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onSessionChanged(final SessionChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onBalanceAdjusted(final BalanceAdjustedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onFeesSet(final FeesSetDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onTradeBusted(final TradeBustedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onPolicyChanged(final PolicyChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onCommandAccepted(final CommandAcceptedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onOrderRepeated(final OrderRepeatedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onSettlementFailed(final SettlementFailedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onMatchingPaused(final MatchingPausedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onMatchingResumed(final MatchingResumedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onCancelFailed(final CancelFailedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onCommandAttributed(final CommandAttributedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onEntryApplied(final EntryAppliedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onChannelStatus(final ChannelStatusDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onTransferBooked(final TransferBookedDecoder event) {
        see(event.header(), event.commandNumber(), 0, 0);
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onExtensionEvent(final ExtensionEventDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onNameChanged(final NameChangedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    @Override
    public void onSafeReached(final SafeReachedDecoder event) {
        see(event.header(), 0, 0, 0);
    }

    private void see(
        final EventHeaderDecoder header, final long commandNumber, final long tag, final int reason) {
        final long hash = hash(header);
        onSeen(header.session(), new SeenEvent(
            header.eventNumber(), header.sequence(), message.templateId(), commandNumber, tag, reason,
            header.flags().terminal(), hash));
    }

    /**
     * Hashes the bytes of an event.
     *
     * @return the hash, message header included.
     */
    protected final long hash(final EventHeaderDecoder header) {
        final int start = header.offset() - MessageHeaderDecoder.ENCODED_LENGTH;
        message.wrap(header.buffer(), start);
        return Xxh64.hash(
            header.buffer(), start, MessageHeaderDecoder.ENCODED_LENGTH + message.blockLength(), 0);
    }
}
