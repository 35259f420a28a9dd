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
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MarketMakerProtectionSetDecoder;
import io.everbook.protocol.MarketMakerProtectionTriggeredDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.MassQuoteAcceptedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.MatchingPausedDecoder;
import io.everbook.protocol.MatchingResumedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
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
import org.agrona.DirectBuffer;

/**
 * Decodes events and calls the corresponding method of an {@link EventListener} for each.
 *
 * <p>An event consists of a message header and a fixed-length block, so its length is the header length plus the block
 * length in the header. The events of a record are contiguous. Unknown templates are skipped, so that an older reader
 * can process the events of a newer engine. This class is not thread safe and does not allocate memory after
 * construction.
 */
public final class EventDispatcher {
    private static final int COMMAND_NUMBER = CommandRejectedDecoder.commandNumberEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventHeaderDecoder event = new EventHeaderDecoder();
    private final LogonAcceptedDecoder logonAccepted = new LogonAcceptedDecoder();
    private final TestResponseDecoder testResponse = new TestResponseDecoder();
    private final CommandRefusedDecoder commandRefused = new CommandRefusedDecoder();
    private final AlreadyDecidedDecoder alreadyDecided = new AlreadyDecidedDecoder();
    private final CommandRejectedDecoder commandRejected = new CommandRejectedDecoder();
    private final OrderAcceptedDecoder orderAccepted = new OrderAcceptedDecoder();
    private final OrderExecutedDecoder orderExecuted = new OrderExecutedDecoder();
    private final OrderCancelledDecoder orderCancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder orderExpired = new OrderExpiredDecoder();
    private final OrderAmendedDecoder orderAmended = new OrderAmendedDecoder();
    private final MassCancelledDecoder massCancelled = new MassCancelledDecoder();
    private final ParticipantDefinedDecoder participantDefined = new ParticipantDefinedDecoder();
    private final SessionDefinedDecoder sessionDefined = new SessionDefinedDecoder();
    private final InstrumentDefinedDecoder instrumentDefined = new InstrumentDefinedDecoder();
    private final InstrumentStateChangedDecoder instrumentStateChanged = new InstrumentStateChangedDecoder();
    private final LogicVersionChangedDecoder logicVersionChanged = new LogicVersionChangedDecoder();
    private final OrderTriggeredDecoder orderTriggered = new OrderTriggeredDecoder();
    private final OrderDisplayedDecoder orderDisplayed = new OrderDisplayedDecoder();
    private final MatchPreventedDecoder matchPrevented = new MatchPreventedDecoder();
    private final OrderInstructionsDecoder orderInstructions = new OrderInstructionsDecoder();
    private final MassQuoteAcceptedDecoder massQuoteAccepted = new MassQuoteAcceptedDecoder();
    private final MarketMakerProtectionTriggeredDecoder marketMakerProtectionTriggered =
        new MarketMakerProtectionTriggeredDecoder();
    private final DeadMansSwitchSetDecoder deadMansSwitchSet = new DeadMansSwitchSetDecoder();
    private final MarketMakerProtectionSetDecoder marketMakerProtectionSet = new MarketMakerProtectionSetDecoder();
    private final InstrumentRulesChangedDecoder instrumentRulesChanged = new InstrumentRulesChangedDecoder();
    private final InstrumentRemovedDecoder instrumentRemoved = new InstrumentRemovedDecoder();
    private final InstrumentStateScheduledDecoder instrumentStateScheduled = new InstrumentStateScheduledDecoder();
    private final UncrossedDecoder uncrossed = new UncrossedDecoder();
    private final IndicativePriceDecoder indicativePrice = new IndicativePriceDecoder();
    private final AccountDefinedDecoder accountDefined = new AccountDefinedDecoder();
    private final AccountChangedDecoder accountChanged = new AccountChangedDecoder();
    private final SessionChangedDecoder sessionChanged = new SessionChangedDecoder();
    private final BalanceAdjustedDecoder balanceAdjusted = new BalanceAdjustedDecoder();
    private final FeesSetDecoder feesSet = new FeesSetDecoder();
    private final TradeBustedDecoder tradeBusted = new TradeBustedDecoder();
    private final FillSettledDecoder fillSettled = new FillSettledDecoder();
    private final PolicyFailedDecoder policyFailed = new PolicyFailedDecoder();
    private final PolicyChangedDecoder policyChanged = new PolicyChangedDecoder();
    private final CommandAcceptedDecoder commandAccepted = new CommandAcceptedDecoder();
    private final CommandAttributedDecoder commandAttributed = new CommandAttributedDecoder();
    private final CancelFailedDecoder cancelFailed = new CancelFailedDecoder();
    private final SettlementFailedDecoder settlementFailed = new SettlementFailedDecoder();
    private final MatchingPausedDecoder matchingPaused = new MatchingPausedDecoder();
    private final MatchingResumedDecoder matchingResumed = new MatchingResumedDecoder();
    private final OrderRepeatedDecoder orderRepeated = new OrderRepeatedDecoder();
    private final InstrumentTermsChangedDecoder instrumentTermsChanged = new InstrumentTermsChangedDecoder();
    private final BalanceChangedDecoder balanceChanged = new BalanceChangedDecoder();
    private final WithdrawalUpdatedDecoder withdrawalUpdated = new WithdrawalUpdatedDecoder();
    private final EntryAppliedDecoder entryApplied = new EntryAppliedDecoder();
    private final ChannelStatusDecoder channelStatus = new ChannelStatusDecoder();
    private final SafeReachedDecoder safeReached = new SafeReachedDecoder();
    private final TransferBookedDecoder transferBooked = new TransferBookedDecoder();
    private final NameChangedDecoder nameChanged = new NameChangedDecoder();
    private final ExtensionEventDecoder extensionEvent = new ExtensionEventDecoder();

    /**
     * Creates a dispatcher.
     */
    public EventDispatcher() {
    }

    /**
     * Dispatches every event in a range of bytes.
     *
     * @param buffer the buffer that contains the events.
     * @param offset the offset of the first event's message header.
     * @param length the total length of the events in bytes.
     * @param listener the listener to call.
     */
    public void dispatchAll(
        final DirectBuffer buffer, final int offset, final int length, final EventListener listener) {
        int position = offset;
        while (position < offset + length) {
            position += dispatch(buffer, position, listener);
        }
    }

    /**
     * Dispatches one event.
     *
     * @param buffer the buffer that contains the event.
     * @param offset the offset of the event's message header.
     * @param listener the listener to call.
     * @return the event's length in bytes, message header included.
     */
    public int dispatch(final DirectBuffer buffer, final int offset, final EventListener listener) {
        header.wrap(buffer, offset);
        final int templateId = header.templateId();
        if (templateId < CommandRejectedDecoder.TEMPLATE_ID) {
            dispatchSignal(templateId, buffer, offset, listener);
        } else if (templateId < ParticipantDefinedDecoder.TEMPLATE_ID) {
            dispatchOrderEvent(templateId, buffer, offset, listener);
        } else if (templateId < OrderInstructionsDecoder.TEMPLATE_ID) {
            dispatchDefinition(templateId, buffer, offset, listener);
        } else if (templateId < InstrumentRulesChangedDecoder.TEMPLATE_ID) {
            dispatchInstruction(templateId, buffer, offset, listener);
        } else if (templateId < AccountDefinedDecoder.TEMPLATE_ID) {
            dispatchInstrumentEvent(templateId, buffer, offset, listener);
        } else if (templateId < BalanceChangedDecoder.TEMPLATE_ID) {
            dispatchAccountEvent(templateId, buffer, offset, listener);
        } else {
            dispatchMoneyEvent(templateId, buffer, offset, listener);
        }
        tellIfDecided(templateId, buffer, offset, listener);
        return MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** Every terminal response has its command's number in the same place. */
    private void tellIfDecided(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        final int block = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        event.wrap(buffer, block);
        if (header.blockLength() >= COMMAND_NUMBER + Long.BYTES && event.flags().terminal()) {
            final boolean isRejected = templateId == CommandRejectedDecoder.TEMPLATE_ID;
            listener.onCommandDecided(
                buffer.getLong(block + COMMAND_NUMBER, CommandRejectedDecoder.BYTE_ORDER),
                isRejected ? commandRejected.reason() : Reason.NONE,
                event.sequence());
        }
    }

    private void dispatchSignal(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case LogonAcceptedDecoder.TEMPLATE_ID ->
                listener.onLogonAccepted(logonAccepted.wrapAndApplyHeader(buffer, offset, header));
            case TestResponseDecoder.TEMPLATE_ID ->
                listener.onTestResponse(testResponse.wrapAndApplyHeader(buffer, offset, header));
            case CommandRefusedDecoder.TEMPLATE_ID ->
                listener.onCommandRefused(commandRefused.wrapAndApplyHeader(buffer, offset, header));
            case AlreadyDecidedDecoder.TEMPLATE_ID ->
                listener.onAlreadyDecided(alreadyDecided.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchOrderEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case CommandRejectedDecoder.TEMPLATE_ID ->
                listener.onCommandRejected(commandRejected.wrapAndApplyHeader(buffer, offset, header));
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                listener.onOrderAccepted(orderAccepted.wrapAndApplyHeader(buffer, offset, header));
            case OrderExecutedDecoder.TEMPLATE_ID ->
                listener.onOrderExecuted(orderExecuted.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID ->
                listener.onOrderCancelled(orderCancelled.wrapAndApplyHeader(buffer, offset, header));
            case OrderExpiredDecoder.TEMPLATE_ID ->
                listener.onOrderExpired(orderExpired.wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID ->
                listener.onOrderAmended(orderAmended.wrapAndApplyHeader(buffer, offset, header));
            case MassCancelledDecoder.TEMPLATE_ID ->
                listener.onMassCancelled(massCancelled.wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                listener.onOrderTriggered(orderTriggered.wrapAndApplyHeader(buffer, offset, header));
            case OrderDisplayedDecoder.TEMPLATE_ID ->
                listener.onOrderDisplayed(orderDisplayed.wrapAndApplyHeader(buffer, offset, header));
            case MatchPreventedDecoder.TEMPLATE_ID ->
                listener.onMatchPrevented(matchPrevented.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchDefinition(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case ParticipantDefinedDecoder.TEMPLATE_ID ->
                listener.onParticipantDefined(participantDefined.wrapAndApplyHeader(buffer, offset, header));
            case SessionDefinedDecoder.TEMPLATE_ID ->
                listener.onSessionDefined(sessionDefined.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                listener.onInstrumentDefined(instrumentDefined.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentStateChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentStateChanged(instrumentStateChanged.wrapAndApplyHeader(buffer, offset, header));
            case LogicVersionChangedDecoder.TEMPLATE_ID ->
                listener.onLogicVersionChanged(logicVersionChanged.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchInstruction(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case OrderInstructionsDecoder.TEMPLATE_ID ->
                listener.onOrderInstructions(orderInstructions.wrapAndApplyHeader(buffer, offset, header));
            case MassQuoteAcceptedDecoder.TEMPLATE_ID ->
                listener.onMassQuoteAccepted(massQuoteAccepted.wrapAndApplyHeader(buffer, offset, header));
            case MarketMakerProtectionTriggeredDecoder.TEMPLATE_ID ->
                listener.onMarketMakerProtectionTriggered(
                    marketMakerProtectionTriggered.wrapAndApplyHeader(buffer, offset, header));
            case DeadMansSwitchSetDecoder.TEMPLATE_ID ->
                listener.onDeadMansSwitchSet(deadMansSwitchSet.wrapAndApplyHeader(buffer, offset, header));
            case MarketMakerProtectionSetDecoder.TEMPLATE_ID ->
                listener.onMarketMakerProtectionSet(
                    marketMakerProtectionSet.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchInstrumentEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case InstrumentRulesChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentRulesChanged(instrumentRulesChanged.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentRemovedDecoder.TEMPLATE_ID ->
                listener.onInstrumentRemoved(instrumentRemoved.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentStateScheduledDecoder.TEMPLATE_ID ->
                listener.onInstrumentStateScheduled(
                    instrumentStateScheduled.wrapAndApplyHeader(buffer, offset, header));
            case UncrossedDecoder.TEMPLATE_ID ->
                listener.onUncrossed(uncrossed.wrapAndApplyHeader(buffer, offset, header));
            case IndicativePriceDecoder.TEMPLATE_ID ->
                listener.onIndicativePrice(indicativePrice.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchMoneyEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case BalanceChangedDecoder.TEMPLATE_ID ->
                listener.onBalanceChanged(balanceChanged.wrapAndApplyHeader(buffer, offset, header));
            case WithdrawalUpdatedDecoder.TEMPLATE_ID ->
                listener.onWithdrawalUpdated(withdrawalUpdated.wrapAndApplyHeader(buffer, offset, header));
            case EntryAppliedDecoder.TEMPLATE_ID ->
                listener.onEntryApplied(entryApplied.wrapAndApplyHeader(buffer, offset, header));
            case ChannelStatusDecoder.TEMPLATE_ID ->
                listener.onChannelStatus(channelStatus.wrapAndApplyHeader(buffer, offset, header));
            case SafeReachedDecoder.TEMPLATE_ID ->
                listener.onSafeReached(safeReached.wrapAndApplyHeader(buffer, offset, header));
            case TransferBookedDecoder.TEMPLATE_ID ->
                listener.onTransferBooked(transferBooked.wrapAndApplyHeader(buffer, offset, header));
            case ExtensionEventDecoder.TEMPLATE_ID ->
                listener.onExtensionEvent(extensionEvent.wrapAndApplyHeader(buffer, offset, header));
            case NameChangedDecoder.TEMPLATE_ID ->
                listener.onNameChanged(nameChanged.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }

    private void dispatchAccountEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final EventListener listener) {
        switch (templateId) {
            case AccountDefinedDecoder.TEMPLATE_ID ->
                listener.onAccountDefined(accountDefined.wrapAndApplyHeader(buffer, offset, header));
            case AccountChangedDecoder.TEMPLATE_ID ->
                listener.onAccountChanged(accountChanged.wrapAndApplyHeader(buffer, offset, header));
            case SessionChangedDecoder.TEMPLATE_ID ->
                listener.onSessionChanged(sessionChanged.wrapAndApplyHeader(buffer, offset, header));
            case BalanceAdjustedDecoder.TEMPLATE_ID ->
                listener.onBalanceAdjusted(balanceAdjusted.wrapAndApplyHeader(buffer, offset, header));
            case FeesSetDecoder.TEMPLATE_ID ->
                listener.onFeesSet(feesSet.wrapAndApplyHeader(buffer, offset, header));
            case TradeBustedDecoder.TEMPLATE_ID ->
                listener.onTradeBusted(tradeBusted.wrapAndApplyHeader(buffer, offset, header));
            case FillSettledDecoder.TEMPLATE_ID ->
                listener.onFillSettled(fillSettled.wrapAndApplyHeader(buffer, offset, header));
            case PolicyFailedDecoder.TEMPLATE_ID ->
                listener.onPolicyFailed(policyFailed.wrapAndApplyHeader(buffer, offset, header));
            case PolicyChangedDecoder.TEMPLATE_ID ->
                listener.onPolicyChanged(policyChanged.wrapAndApplyHeader(buffer, offset, header));
            case CommandAcceptedDecoder.TEMPLATE_ID ->
                listener.onCommandAccepted(commandAccepted.wrapAndApplyHeader(buffer, offset, header));
            case CommandAttributedDecoder.TEMPLATE_ID ->
                listener.onCommandAttributed(commandAttributed.wrapAndApplyHeader(buffer, offset, header));
            case CancelFailedDecoder.TEMPLATE_ID ->
                listener.onCancelFailed(cancelFailed.wrapAndApplyHeader(buffer, offset, header));
            case SettlementFailedDecoder.TEMPLATE_ID ->
                listener.onSettlementFailed(settlementFailed.wrapAndApplyHeader(buffer, offset, header));
            case MatchingPausedDecoder.TEMPLATE_ID ->
                listener.onMatchingPaused(matchingPaused.wrapAndApplyHeader(buffer, offset, header));
            case MatchingResumedDecoder.TEMPLATE_ID ->
                listener.onMatchingResumed(matchingResumed.wrapAndApplyHeader(buffer, offset, header));
            case OrderRepeatedDecoder.TEMPLATE_ID ->
                listener.onOrderRepeated(orderRepeated.wrapAndApplyHeader(buffer, offset, header));
            case InstrumentTermsChangedDecoder.TEMPLATE_ID ->
                listener.onInstrumentTermsChanged(instrumentTermsChanged.wrapAndApplyHeader(buffer, offset, header));
            default -> {
            }
        }
    }
}
