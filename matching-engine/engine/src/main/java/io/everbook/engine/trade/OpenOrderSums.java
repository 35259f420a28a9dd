package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.risk.OrderFunds;
import io.everbook.engine.risk.Position;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.work.LongQueue;
import io.everbook.protocol.Side;

/**
 * Keeps the open quantity and value of each position in instruments that an extension clears. The sums are derived from
 * the orders, so a cancel needs no call to the extension and works even if that has failed.
 */
public final class OpenOrderSums {
    private static final long NONE = InstrumentRules.NO_PRICE;
    private static final int BUY = Side.BUY.value();

    private final EngineState state;
    private final OrderSlab slab;
    /** Per order slot, the quantity and the value that it contributes. */
    private final LongTable counted = new LongTable();

    OpenOrderSums(final EngineState state) {
        this.state = state;
        slab = state.slab();
    }

    /** {@return the price at which a market order counts in an auction, or the null price} */
    public static long auctionPrice(final Instrument instrument, final int side) {
        final int band = instrument.rules().entryBand();
        final long reference = instrument.reference();
        if (!instrument.isCollecting() || band == 0 || reference == NONE) {
            return NONE;
        }
        return Math.max(1,
            side == BUY ? InstrumentRules.upper(reference, band) : InstrumentRules.lower(reference, band));
    }

    /** {@return the price at which an order counts, or the null price} */
    public long price(final int order) {
        return slab.isMarket(order) ? state.ledger().funds().get(order, OrderFunds.PRICE) : slab.price(order);
    }

    /** {@return the quantity that an order contributes} */
    public long quantity(final int order) {
        return counted.get(2L * order);
    }

    /** {@return the value that an order contributes} */
    public long value(final int order) {
        return counted.get(2L * order + 1);
    }

    void update(final Position position, final int order, final boolean counts) {
        final long quantity = counts && price(order) != NONE ? slab.leaves(order) : 0;
        final long value = quantity == 0 ? 0 : state.instrumentOf(order).terms().quote().units(price(order), quantity);
        position.addOpen(slab.side(order) == BUY, quantity - quantity(order), value - value(order));
        counted.set(2L * order, quantity);
        counted.set(2L * order + 1, value);
    }

    /** Removes an order that has left its position. */
    void ended(final Position position, final int order) {
        update(position, order, false);
        report(position, order);
    }

    /** Queues a call of the extension. Before logic version 8, only the end of the last order has one. */
    void report(final Position position, final int order) {
        final LongQueue queue = state.extensions().ownerOf(state.instrumentOf(order)).endedOrders();
        final long entry = (long) position.account() << Integer.SIZE | position.instrument();
        if (state.has(Feature.REDUCED_ORDERS) ? !queue.endsWith(entry) : position.count() == 0) {
            queue.add(entry);
        }
    }
}
