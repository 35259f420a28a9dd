package io.everbook.engine.reference;

import io.everbook.protocol.Allocation;
import io.everbook.protocol.SelfTradePrevention;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * What a taker could have, counted before anything happens: for fill or kill, minimum quantities and quote amounts
 * (FOK-1, MIN-1, MKT-3, SMP-3).
 */
final class ReferenceReach {
    private static final Set<SelfTradePrevention> STOPPED_BY_OWN = Set.of(
        SelfTradePrevention.CANCEL_NEWEST, SelfTradePrevention.CANCEL_BOTH, SelfTradePrevention.DECREMENT);
    private static final Set<SelfTradePrevention> STOPPED_BEFORE_OWN = Set.of(
        SelfTradePrevention.CANCEL_NEWEST, SelfTradePrevention.CANCEL_BOTH);

    private final ReferenceState state;
    private final SelfTrades selfTrades;

    ReferenceReach(final ReferenceState state, final SelfTrades selfTrades) {
        this.state = state;
        this.selfTrades = selfTrades;
    }

    /** Whether a taker could trade so much at once. */
    boolean covers(final ReferenceRun run, final long quantity) {
        if (quantity == 0) {
            return true;
        }
        return prices(run, STOPPED_BY_OWN, false).stream().map(price -> price.quantity)
            .reduce(BigInteger.ZERO, BigInteger::add).compareTo(Sums.big(quantity)) >= 0;
    }

    /** What a quantity would cost, own orders that are decremented included. */
    BigInteger cost(final ReferenceRun run, final long quantity) {
        BigInteger left = Sums.big(quantity);
        BigInteger cost = BigInteger.ZERO;
        for (final Price price : prices(run, STOPPED_BEFORE_OWN, state.isBounded())) {
            final BigInteger taken = price.quantity.min(left);
            cost = cost.add(run.taker.instrument.terms.cost(price.price, taken.longValueExact()));
            left = left.subtract(taken);
        }
        return cost;
    }

    /** What a quote amount affords, in whole lots. */
    long affordable(final ReferenceRun run, final long quoteAmount) {
        final BigInteger lot = Sums.big(run.taker.instrument.lotSize);
        final ReferenceTerms terms = run.taker.instrument.terms;
        BigInteger left = ReferenceSizes.spendable(state, run.taker, quoteAmount);
        BigInteger bought = BigInteger.ZERO;
        for (final Price price : prices(run, STOPPED_BEFORE_OWN, false)) {
            if (price.price <= 0) {
                break;
            }
            final BigInteger affordable = left.min(Sums.big(Long.MAX_VALUE - (terms.scalesAmounts() ? 1 : 0)))
                .multiply(terms.divisor()).divide(terms.exactly(price.price, 1))
                .min(Sums.big(Long.MAX_VALUE).subtract(bought)).divide(lot).multiply(lot);
            final BigInteger taken = price.quantity.min(affordable);
            bought = bought.add(taken);
            left = left.subtract(terms.cost(price.price, taken.longValueExact()));
            if (affordable.signum() == 0 || taken.compareTo(price.quantity) < 0) {
                break;
            }
        }
        return bought.longValueExact();
    }

    /** Best first, what each price has for the taker, up to where something stops it. */
    private List<Price> prices(
        final ReferenceRun run, final Set<SelfTradePrevention> stoppedByOwn, final boolean atMost) {
        final ReferenceOrder taker = run.taker;
        final boolean stops = stoppedByOwn.contains(SelfTrades.modeOf(taker));
        final List<ReferenceOrder> makers = taker.instrument.opposite(taker.side);
        final List<Price> prices = new ArrayList<>();
        long[] traded = {};
        for (final long price : makers.stream().mapToLong(maker -> maker.price).distinct().toArray()) {
            final List<ReferenceOrder> level = makers.stream().filter(maker -> maker.price == price).toList();
            final boolean others = level.stream().anyMatch(maker -> !selfTrades.prevented(taker, maker));
            if (!run.reaches(price) || others && breaches(taker, price, traded)) {
                return prices;
            }
            prices.add(new Price(price, stops ? beforeOwn(taker, level, atMost) : wholeOf(taker, level)));
            if (stops && level.stream().anyMatch(maker -> selfTrades.prevented(taker, maker))) {
                return prices;
            }
            if (others) {
                traded = new long[] {traded.length == 0 ? price : traded[0], price};
            }
        }
        return prices;
    }

    private boolean breaches(final ReferenceOrder taker, final long price, final long... traded) {
        return ReferenceBands.breaches(taker.instrument, state.timeNs, price, traded);
    }

    private BigInteger wholeOf(final ReferenceOrder taker, final List<ReferenceOrder> level) {
        final boolean skipsOwn = SelfTrades.modeOf(taker) == SelfTradePrevention.CANCEL_OLDEST;
        return sum(level.stream().filter(maker -> !skipsOwn || !selfTrades.prevented(taker, maker)).toList(), false);
    }

    private BigInteger beforeOwn(final ReferenceOrder taker, final List<ReferenceOrder> level, final boolean atMost) {
        final List<ReferenceOrder> displayed = level.stream().filter(maker -> maker.tip > 0).toList();
        final int ownDisplayed = firstOwn(taker, displayed);
        if (ownDisplayed < displayed.size()) {
            return atMost || taker.instrument.rules.allocation() == Allocation.FIFO
                ? sum(displayed.subList(0, ownDisplayed), true) : BigInteger.ZERO;
        }
        return sum(level.subList(0, firstOwn(taker, level)), false);
    }

    private int firstOwn(final ReferenceOrder taker, final List<ReferenceOrder> makers) {
        int first = 0;
        while (first < makers.size() && !selfTrades.prevented(taker, makers.get(first))) {
            first++;
        }
        return first;
    }

    private static BigInteger sum(final List<ReferenceOrder> orders, final boolean tips) {
        return orders.stream().map(order -> Sums.big(tips ? order.tip : order.leaves()))
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** The protection price of a market order that enters now (MKT-2); null: none. */
    static long protectionPrice(final ReferenceOrder order, final long from) {
        if (order.protection == NULL) {
            return NULL;
        }
        return order.isBuy() ? Sums.plus(from, order.protection) : Sums.minus(from, order.protection);
    }

    /**
     * A price of the book, and what the taker could have there.
     */
    private record Price(long price, BigInteger quantity) {
    }
}
