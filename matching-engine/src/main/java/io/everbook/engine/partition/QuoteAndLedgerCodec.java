package io.everbook.engine.partition;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Serialises quotes and the ledger as 64-bit words, for the state hash and snapshots.
 */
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
        state.ledger().read(in);
        if (state.ledger().isKept()) {
            for (int order = 0; order < state.slab().used(); order++) {
                if (state.slab().isLive(order)) {
                    state.ledger().funds().read(order, in);
                }
            }
        }
    }
}
