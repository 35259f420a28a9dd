package io.everbook.engine.policy;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.Side;

/** Computes the reserve of a limit order under the built-in spot and fee policies, without an {@link Exposure}. */
public final class SpotReserve {
    private static final int BUY = Side.BUY.value();

    private SpotReserve() {
    }

    /** Returns the reserve for a positive price. It has no branch on the side, which cannot be predicted. */
    public static long of(
        final Instrument instrument, final int side, final long price, final long quantity, final long rates) {
        final long notional = instrument.terms().quote().unitsUp(price, quantity);
        final int rate = FeeRates.highest(OrderRates.inQuote(rates));
        final long cost = SpotRisk.cost(notional, ProportionalFees.of(rate, notional) + Integer.signum(rate));
        return cost ^ (cost ^ instrument.terms().base().units(1, quantity)) & BUY - side;
    }

    /** Returns the reserved asset. */
    public static int asset(final Instrument instrument, final int side) {
        final int quote = instrument.rules().quoteAsset();
        return quote ^ (quote ^ instrument.rules().baseAsset()) & BUY - side;
    }
}
