package io.everbook.engine;

import io.everbook.api.internal.Internal;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.risk.Quote;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.QuoteProtection;

/**
 * A session's market-maker protection in one instrument. Quantities are in the instrument's quantity units.
 *
 * @param quantityLimit the quantity that triggers it; 0 if there is no protection.
 * @param windowNs the length of its window.
 * @param executed the quantity within the window, at the time of the last command.
 * @param isTriggered whether it rejects orders until it is reset.
 * @param coversOrders whether it covers limit orders as well as quotes.
 * @hidden
 */
@Internal
public record ProtectionStatus(
    long quantityLimit, long windowNs, long executed, boolean isTriggered, boolean coversOrders) {
    /** The limit with which ProtectMarketMaker only resets a protection. */
    public static final long RESET = QuoteProtection.RESET;

    static ProtectionStatus of(final EngineState state, final int sessionId, final int instrumentId) {
        final Session session = state.sessions().find(sessionId);
        final Instrument instrument = state.instruments().find(instrumentId);
        final Quote quote =
            session == null || instrument == null ? null : state.quotes().find(session.slot(), instrument.slot());
        return quote == null || quote.quantityLimit() == 0 ? new ProtectionStatus(0, 0, 0, false, false)
            : new ProtectionStatus(quote.quantityLimit(), quote.windowNs(), quote.quantity(state.timeNs()),
                quote.isTriggered(), quote.coversOrders());
    }

    /** {@return OFF, ARMED or TRIGGERED} */
    public String state() {
        return quantityLimit == 0 ? "OFF" : isTriggered ? "TRIGGERED" : "ARMED";
    }
}
