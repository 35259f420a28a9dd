package io.everbook.engine.trade;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.extension.store.ExtensionStates;
import io.everbook.engine.extension.store.OrderReports.Kind;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.EndReason;

/** Queues the reports about the ordinary orders that extensions have requested, and ignores all others (EXT-7). */
public final class OrderReporter {
    private final EngineState state;
    private final OrderSlab slab;
    private final ExtensionStates extensions;

    /** Creates a reporter, which has no state of its own. */
    public OrderReporter(final EngineState state) {
        this.state = state;
        slab = state.slab();
        extensions = state.extensions();
    }

    /** Starts following an order. */
    public void entered(final int order, final int tag) {
        extensions.tag(order, tag);
        add(Kind.ENTERED, order, slab.price(order), slab.leaves(order), 0);
    }

    void filled(final int order, final long price, final long quantity) {
        if (extensions.tagOf(order) != 0) {
            add(Kind.FILLED, order, price, quantity, 0);
        }
    }

    void closed(final int order, final EndReason reason) {
        if (extensions.tagOf(order) != 0) {
            add(Kind.CLOSED, order, slab.price(order), slab.leaves(order), reason.value());
            extensions.tag(order, 0);
        }
    }

    private void add(final Kind kind, final int order, final long price, final long quantity, final int reason) {
        final Instrument instrument = state.instrumentOf(order);
        extensions.ownerOf(instrument).reports().add(kind, state.orderId(order),
            state.accounts().idOf(slab.account(order)), instrument.id(), extensions.tagOf(order), price, quantity,
            reason);
    }
}
