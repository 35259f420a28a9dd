package io.everbook.gateway.state;

import io.everbook.api.JournalRecord;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import org.agrona.DirectBuffer;

/**
 * Receives the effects of each record, including the historical records that are read at startup. It is called on the
 * gateway's thread.
 */
public interface ExchangeViewListener {
    /** Called with each record before anything has been changed by it. */
    default void beforeRecord(final JournalRecord record) {
    }

    /** Called with each record after {@link #onDecision}. The record is valid only during the call. */
    default void onRecord(final JournalRecord record) {
    }

    /** Called when the gateway has read the whole journal and begins to serve. */
    default void onCaughtUp() {
    }

    /** Called at an unplanned promotion, before its first record is processed. */
    default void onLoss(final LostRecords loss) {
    }

    /** Called once a record has been applied to orders and books. */
    default void onDecision(final Decision decision) {
    }

    /** Called when the displayed quantity at a price changes. A new level had no orders before. */
    default void onLevel(final Market market, final Side side, final Market.Level level, final boolean isNew) {
    }

    /** Called with each packet of the channel ORDERS, which is valid only during the call. */
    default void onOrdersPacket(final DirectBuffer packet, final int offset, final int length) {
    }

    /** Called for each trade. */
    default void onTrade(final Market market, final Market.Trade trade) {
    }

    /** Called when an instrument's trading state changes. */
    default void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
    }

    /** Called when an operator has disconnected a participant. */
    default void onLoggedOut(final int participant) {
    }

    /** Called when an instrument gets a symbol, or its names or decimals change. */
    default void onSymbol(final Symbol symbol) {
    }
}
