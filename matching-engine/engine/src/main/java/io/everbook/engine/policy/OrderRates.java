package io.everbook.engine.policy;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.risk.Ledger;
import io.everbook.protocol.Side;

/**
 * The fee rates that an order keeps from its entry. They are packed as in {@link FeeRates}. No rate needs bit 62, so
 * that bit is inverted for an order that pays in the base asset (FEE-2).
 */
public final class OrderRates {
    private static final long IN_BASE = 1L << 62;

    private OrderRates() {
    }

    /** Returns the rates of a new order. Where the engine keeps positions, a buyer receives no asset to pay in. */
    public static long of(
        final Ledger ledger, final int account, final Instrument instrument, final int side) {
        final long rates = ledger.rates().of(account, instrument.id());
        return rates != 0 && OrderLimits.has(instrument, OrderLimits.FEE_IN_RECEIVED_ASSET) && side == Side.BUY.value()
            && instrument.rules().baseAsset() != 0 && ledger.positions() == null && !instrument.isCleared()
            ? rates ^ IN_BASE : rates;
    }

    /** Returns the packed rates that the order pays in the quote asset, or 0. */
    public static long inQuote(final long rates) {
        return isInBase(rates) ? 0 : rates;
    }

    /** Returns the packed rates that the order pays in the base asset, or 0. */
    public static long inBase(final long rates) {
        return isInBase(rates) ? rates ^ IN_BASE : 0;
    }

    /** Whether the order pays in the base asset. */
    public static boolean isInBase(final long rates) {
        return (rates ^ rates << 1) < 0;
    }
}
