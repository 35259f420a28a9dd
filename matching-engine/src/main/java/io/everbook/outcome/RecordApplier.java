package io.everbook.outcome;

import io.everbook.api.EventCursor;
import io.everbook.api.EventDispatcher;
import io.everbook.api.JournalRecord;
import io.everbook.orders.OrderChange;
import io.everbook.orders.OrderTracker;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.OrderDisplayedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SessionDefinedDecoder;
import io.everbook.protocol.TradeBustedDecoder;

/**
 * Applies the events of records to the maps of a generation. The same records and settings always produce the same
 * maps. It is used on the store's thread and does not allocate per record.
 */
final class RecordApplier {
    private final EventDispatcher dispatcher = new EventDispatcher();
    private final EventCursor cursor = new EventCursor();
    private final Events events = new Events();
    private final SessionWriter sessions;
    private final OutcomeWriter outcomes;
    private final OrderWriter orders;
    private final TradeWriter trades;

    RecordApplier(
        final Generation generation,
        final ClosedOrders closed,
        final OutcomeConfig config,
        final boolean fromGenesis) {
        sessions = new SessionWriter(generation.sessions());
        outcomes = new OutcomeWriter(generation.outcomes(), sessions, config.outcomesPerSession());
        orders = new OrderWriter(generation, closed, config.endedOrdersKeptNs(), fromGenesis);
        trades = new TradeWriter(generation.trades(), config.tradesPerInstrument());
    }

    void apply(final JournalRecord record) {
        outcomes.begin(record);
        for (cursor.wrap(record); cursor.next();) {
            dispatcher.dispatch(cursor.buffer(), cursor.offset(), events);
        }
        orders.endOfRecord(record.timeNs());
    }

    private final class Events extends OrderTracker {
        @Override
        public void onLogonAccepted(final LogonAcceptedDecoder event) {
            sessions.loggedOn(event);
        }

        @Override
        public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
            outcomes.decided(cursor, commandNumber, reason);
        }

        @Override
        protected void onChange(final OrderChange change) {
            final int owner = orders.apply(change);
            if (change.fill() != null) {
                trades.executed(change.fill(), owner);
            }
        }

        @Override
        public void onSessionDefined(final SessionDefinedDecoder event) {
            sessions.defined(event);
        }

        @Override
        public void onOrderDisplayed(final OrderDisplayedDecoder event) {
            orders.displayed(event);
        }

        @Override
        public void onTradeBusted(final TradeBustedDecoder event) {
            if (event.orderId() == 0) {
                trades.busted(event);
            } else {
                orders.busted(event);
            }
        }
    }
}
