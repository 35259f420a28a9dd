package io.everbook.engine.state;

import io.everbook.engine.risk.Quote;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Serialises quotes and the ledger as 64-bit words, for the state hash and snapshots. */
public final class QuoteAndLedgerCodec {
    private QuoteAndLedgerCodec() {
    }

    /** Writes quotes, balances and fee rates, and each live order's reserve where there are any. */
    public static void write(final EngineState state, final LongConsumer out) {
        state.quotes().write(out);
        state.ledger().write(out);
        if (state.ledger().isKept()) {
            for (int order = 0; order < state.slab().used(); order++) {
                if (state.slab().isLive(order)) {
                    state.ledger().funds().write(order, out);
                }
            }
        }
    }

    /** Orders, sessions and instruments must already be restored. */
    public static void read(final EngineState state, final LongSupplier in) {
        state.quotes().read(in, state.sessions().count(), state.instruments().count());
        for (int place = 0; place < state.quotes().count(); place++) {
            restore(state, state.quotes().at(place));
        }
        state.ledger().read(in);
        if (state.ledger().isKept()) {
            for (int order = 0; order < state.slab().used(); order++) {
                if (state.slab().isLive(order)) {
                    state.ledger().funds().read(order, in);
                }
            }
        }
    }

    private static void restore(final EngineState state, final Quote quote) {
        if (quote.coversOrders()) {
            state.instruments().at(quote.instrument()).expectProtectedOrders();
        }
        if (quote.countdownNs() != 0) {
            state.timers().set(Timer.COUNTDOWN.of(quote.place()), quote.countdownNs());
        }
    }
}
