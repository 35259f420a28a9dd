package io.everbook.gateway.state;

import io.everbook.api.JournalRecord;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;

/**
 * Told what the records bring, the old ones at the start too.
 */
public interface ExchangeViewListener {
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

    /** What shows at a price has changed; the level is null where nothing is left, and before where nothing was. */
    default void onLevel(
        final Market market, final Side side, final long price, final Market.Level level, final Market.Level before) {
    }

    /** There was a trade. */
    default void onTrade(final Market market, final Market.Trade trade) {
    }

    /** An instrument takes other orders from now on. */
    default void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
    }

    /** An operator has ended a participant's connections. */
    default void onLoggedOut(final int participant) {
    }
}
