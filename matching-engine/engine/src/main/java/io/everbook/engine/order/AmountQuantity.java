package io.everbook.engine.order;

import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Ratio;
import io.everbook.engine.command.OrderTerms;
import io.everbook.engine.match.Liquidity;
import io.everbook.engine.policy.OrderRates;
import io.everbook.engine.risk.FeeRates;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.MatchGuard;
import io.everbook.engine.trade.OrderRun;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;

/**
 * Computes the quantity of a market order by amount (MKT-3): whole lots, level by level, while the remaining amount
 * covers one. Quantity that self-trade prevention would decrement also consumes the amount.
 */
public final class AmountQuantity {
    private final EngineState state;
    private final MatchGuard guard;
    private final Liquidity liquidity;

    /** Shares the run's book walk, which each query restarts. */
    public AmountQuantity(final EngineState state, final MatchGuard guard, final Liquidity liquidity) {
        this.state = state;
        this.guard = guard;
        this.liquidity = liquidity;
    }

    /** Returns how the taker's own orders count towards the amount under a self-trade prevention mode. */
    static Liquidity.Own own(final int mode) {
        return mode == SelfTradePrevention.DECREMENT.value() ? Liquidity.Own.DECREMENT : MatchGuard.own(mode);
    }

    long quantity(final Session session, final Instrument instrument, final OrderTerms terms) {
        final int mode = terms.selfTrade == OrderTerms.NONE ? session.selfTradePrevention() : (int) terms.selfTrade;
        liquidity.begin(instrument, terms.side, OrderRun.bandKey(instrument, terms.side),
            guard.ownerOf(session, terms.accountKey), own(mode), state.timeNs());
        guard.riskChecked(liquidity, instrument, state.accounts().idOf(terms.accountKey), terms.side, OrderSlab.NONE,
            Long.MAX_VALUE);
        long total = 0;
        long amount = spendable(instrument, terms);
        while (true) {
            final long price = liquidity.nextPrice();
            final long affordable = price > 0 ? affordable(instrument, price, amount, Long.MAX_VALUE - total) : 0;
            if (!liquidity.next(affordable) || price <= 0) {
                break;
            }
            final long taken = Math.min(affordable, liquidity.quantity());
            total += taken;
            amount -= instrument.terms().quote().unitsUp(liquidity.price(), taken);
            if (taken < liquidity.quantity()) {
                break;
            }
        }
        return total;
    }

    /** Whether the book was too deep to find the last quantity (WRK-3). */
    boolean isCutShort() {
        return liquidity.isCutShort();
    }

    /** The largest notional that the amount pays for, together with its fee where that is included (SIZ-5). */
    private long spendable(final Instrument instrument, final OrderTerms terms) {
        if (terms.side != Side.BUY.value() || !OrderLimits.has(instrument, OrderLimits.FEE_WITHIN_AMOUNT)) {
            return terms.quoteAmount;
        }
        final int account = state.accounts().idOf(terms.accountKey);
        final long rates = OrderRates.of(state.ledger(), account, instrument, terms.side);
        if (OrderRates.isInBase(rates)) {
            return terms.quoteAmount;
        }
        final int rate = FeeRates.taker(rates);
        long notional = 0;
        for (long bit = Long.highestOneBit(terms.quoteAmount); bit > 0; bit >>= 1) {
            final long left = terms.quoteAmount - (notional | bit);
            if (left >= 0 && state.fees().due(account, instrument.id(), rate, notional | bit) <= left) {
                notional |= bit;
            }
        }
        return notional;
    }

    /**
     * Returns the affordable quantity at a price, rounded down to the lot size and capped. With a scale, it uses a
     * binary search.
     */
    private static long affordable(final Instrument instrument, final long price, final long amount, final long most) {
        final long lot = instrument.filters().lotSize();
        final Ratio quote = instrument.terms().quote();
        if (quote.isOne()) {
            return amount / price / lot * lot;
        }
        final long countable = Math.min(amount, Long.MAX_VALUE - 1);
        long lots = 0;
        for (long bit = Long.highestOneBit(most / lot); bit > 0; bit >>= 1) {
            final long more = lots | bit;
            lots = more <= most / lot && quote.unitsUp(price, more * lot) <= countable ? more : lots;
        }
        return lots * lot;
    }
}
