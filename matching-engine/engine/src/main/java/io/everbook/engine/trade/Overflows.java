package io.everbook.engine.trade;

import io.everbook.api.internal.Feature;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.WideSums;
import io.everbook.protocol.Side;

/**
 * Finds the accounts that have made a trade overflow (AST-3). Position risk gives customers unlimited credit, so any of
 * them can cause an overflow, and it must stop that account instead of the instrument.
 */
final class Overflows {
    private final EngineState state;
    private final OrderSlab slab;

    Overflows(final EngineState state) {
        this.state = state;
        slab = state.slab();
    }

    /** Whether an overflow leaves the instrument trading. */
    boolean areContained() {
        return state.has(Feature.CONTAINED_OVERFLOWS) && state.ledger().policy() instanceof PositionRisk;
    }

    /** Marks the account of one order of an unsettled trade for the kill switch, if it is a cause of the overflow. */
    void blame(final Instrument instrument, final int row, final int order) {
        final long price = state.ledger().trades().get(row, RecentTrades.PRICE);
        final long quantity = state.ledger().trades().get(row, RecentTrades.QUANTITY);
        final long bought = slab.side(order) == Side.BUY.value() ? quantity : -quantity;
        final int account = state.accounts().idOf(slab.account(order));
        final boolean valueFits = Settlement.isCountable(instrument, price, quantity)
            ? WideSums.fits(state.ledger().balances().balance(account, instrument.rules().quoteAsset()),
                instrument.terms().quote().units(price, -bought))
            : slab.isMarket(order) || Settlement.isCountable(instrument, slab.price(order), quantity);
        if (!valueFits || !WideSums.fits(state.ledger().positions().quantity(account, instrument.id()), bought)) {
            state.policyFaults().disable(instrument.id(), slab.account(order));
        }
    }
}
