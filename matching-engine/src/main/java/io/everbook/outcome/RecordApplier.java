package io.everbook.outcome;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.JournalRecord;
import io.everbook.protocol.AccountChangedDecoder;
import io.everbook.protocol.AccountDefinedDecoder;
import io.everbook.protocol.BalanceAdjustedDecoder;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.CommandAcceptedDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.DeadMansSwitchSetDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.FeesSetDecoder;
import io.everbook.protocol.InstrumentDefinedDecoder;
import io.everbook.protocol.InstrumentRemovedDecoder;
import io.everbook.protocol.InstrumentRulesChangedDecoder;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.InstrumentStateScheduledDecoder;
import io.everbook.protocol.InstrumentTermsChangedDecoder;
import io.everbook.protocol.LogicVersionChangedDecoder;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.MarketMakerProtectionSetDecoder;
import io.everbook.protocol.MassCancelledDecoder;
import io.everbook.protocol.MassQuoteAcceptedDecoder;
import io.everbook.protocol.MatchPreventedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderAmendedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.OrderTriggeredDecoder;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.ParticipantDefinedDecoder;
import io.everbook.protocol.PolicyChangedDecoder;
import io.everbook.protocol.SessionChangedDecoder;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.TradeBustedDecoder;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

/**
 * Applies the events of records to the maps of a generation. The same records and settings always produce the same
 * maps. It is used on the store's thread and does not allocate per record.
 */
final class RecordApplier {
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final Events events = new Events();
    private final SessionWriter sessions;
    private final OutcomeWriter outcomes;
    private final OrderWriter orders;
    private final TradeWriter trades;

    RecordApplier(
        final Generation generation,
        final ClosedOrders ended,
        final OutcomeConfig config,
        final boolean fromGenesis) {
        sessions = new SessionWriter(generation.sessions());
        outcomes = new OutcomeWriter(generation.outcomes(), sessions, config.outcomesPerSession());
        orders = new OrderWriter(generation, ended, config.endedOrdersKeptNs(), fromGenesis);
        trades = new TradeWriter(generation.trades(), config.tradesPerInstrument());
    }

    void apply(final JournalRecord record) {
        outcomes.begin(record);
        dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), events);
        orders.endOfRecord(record.timeNs());
    }

    private final class Events implements EventListener {
        @Override
        public void onLogonAccepted(final LogonAcceptedDecoder event) {
            sessions.loggedOn(event);
        }

        @Override
        public void onCommandRejected(final CommandRejectedDecoder event) {
            outcomes.rejected(event.header(), event.commandNumber(), event.orderId(), event.reason());
        }

        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder event) {
            decided(event.header(), event.commandNumber(), event.orderId(), OutcomeStatus.NEW);
            orders.accepted(event);
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            trades.executed(event, orders.executed(event));
        }

        @Override
        public void onOrderCancelled(final OrderCancelledDecoder event) {
            decided(event.header(), event.commandNumber(), event.orderId(), OutcomeStatus.CANCELLED);
            orders.cancelled(event);
        }

        @Override
        public void onOrderExpired(final OrderExpiredDecoder event) {
            orders.expired(event);
        }

        @Override
        public void onOrderAmended(final OrderAmendedDecoder event) {
            decided(event.header(), event.commandNumber(), event.orderId(), OutcomeStatus.AMENDED);
            orders.amended(event);
        }

        @Override
        public void onMassCancelled(final MassCancelledDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onParticipantDefined(final ParticipantDefinedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onSessionDefined(final SessionDefinedDecoder event) {
            done(event.header(), event.commandNumber());
            sessions.defined(event);
        }

        @Override
        public void onInstrumentDefined(final InstrumentDefinedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onLogicVersionChanged(final LogicVersionChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onOrderTriggered(final OrderTriggeredDecoder event) {
            orders.triggered(event);
        }

        @Override
        public void onOrderDisplayed(final OrderDisplayedDecoder event) {
            orders.displayed(event);
        }

        @Override
        public void onMatchPrevented(final MatchPreventedDecoder event) {
            orders.prevented(event);
        }

        @Override
        public void onTradeBusted(final TradeBustedDecoder event) {
            if (event.orderId() == 0) {
                done(event.header(), event.commandNumber());
                trades.busted(event);
            } else {
                orders.busted(event);
            }
        }

        @Override
        public void onMassQuoteAccepted(final MassQuoteAcceptedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onDeadMansSwitchSet(final DeadMansSwitchSetDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onMarketMakerProtectionSet(final MarketMakerProtectionSetDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onInstrumentRulesChanged(final InstrumentRulesChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onInstrumentTermsChanged(final InstrumentTermsChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onInstrumentRemoved(final InstrumentRemovedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onInstrumentStateScheduled(final InstrumentStateScheduledDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onAccountDefined(final AccountDefinedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onAccountChanged(final AccountChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onSessionChanged(final SessionChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onBalanceAdjusted(final BalanceAdjustedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onFeesSet(final FeesSetDecoder event) {
            done(event.header(), event.commandNumber());
        }

        /** A command that concerns no single order. */
        @Override
        public void onPolicyChanged(final PolicyChangedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onCommandAccepted(final CommandAcceptedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onEntryApplied(final EntryAppliedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onChannelStatus(final ChannelStatusDecoder event) {
            done(event.header(), event.commandNumber());
        }

        @Override
        public void onTransferBooked(final TransferBookedDecoder event) {
            done(event.header(), event.commandNumber());
        }

        private void done(final EventHeaderDecoder header, final long commandNumber) {
            decided(header, commandNumber, 0, OutcomeStatus.DONE);
        }

        /** Exactly one of a command's events is its terminal response. */
        private void decided(
            final EventHeaderDecoder header, final long commandNumber, final long orderId, final OutcomeStatus status) {
            if (header.flags().terminal()) {
                outcomes.decided(header, commandNumber, orderId, status);
            }
        }
    }
}
