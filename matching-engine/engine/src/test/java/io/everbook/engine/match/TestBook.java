package io.everbook.engine.match;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.Instruments;
import io.everbook.engine.book.OrderId;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

/**
 * A book without an engine: offers of any owner, each owner a session of its own.
 */
final class TestBook {
    final Orders orders = new Orders(70_000, OrderId.MAX_GENERATION);
    final OrderSlab slab = orders.slab();
    final Instrument instrument = new Instruments(1, orders).add(1,
        new Instrument.Filters(1, 1, 1, Long.MAX_VALUE, 1, Long.MAX_VALUE), InstrumentState.CONTINUOUS);

    int offer(final int owner, final long price, final long quantity) {
        return offer(owner, price, quantity, false);
    }

    int offer(final int owner, final long price, final long quantity, final boolean hidden) {
        return rest(Side.SELL, owner, price, quantity, hidden);
    }

    void bid(final long price, final long quantity) {
        rest(Side.BUY, 0, price, quantity, false);
    }

    private int rest(final Side side, final int owner, final long price, final long quantity, final boolean hidden) {
        final int order = slab.allocate();
        slab.owner(order, owner, 0, 0);
        slab.clientId(order, 0, order + 1);
        slab.terms(order, price, quantity, quantity);
        slab.traits(order, side.value(), TimeInForce.GTC.value(), hidden ? OrderSlab.HIDDEN : 0);
        instrument.book().rest(order);
        return order;
    }
}
