package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * What a call's orders would do (AUC-1), found by trying every limit price: the price, how much trades at it, and what
 * is bought less what is sold there. Nothing trades: a null price, and 0.
 */
record ReferenceUncross(long price, long quantity, long imbalance) {
    private static final ReferenceUncross NOTHING = new ReferenceUncross(NULL, 0, 0);

    static ReferenceUncross of(
        final ReferenceInstrument instrument, final Collection<ReferenceOrder> orders, final int logicVersion) {
        final List<ReferenceUncross> tried =
            prices(instrument, orders).stream().map(price -> at(price, orders)).toList();
        if (tried.isEmpty()) {
            final ReferenceUncross call = at(instrument.reference(), orders);
            return call.quantity == 0 || call.price == NULL ? NOTHING : call;
        }
        final ReferenceUncross best = tried.stream().max(Comparator.comparingLong(ReferenceUncross::quantity)
            .thenComparing(call -> Math.abs(call.imbalance), Comparator.reverseOrder())).orElseThrow();
        if (best.quantity == 0) {
            return NOTHING;
        }
        final List<ReferenceUncross> tied = tried.stream().filter(call -> call.quantity == best.quantity
            && Math.abs(call.imbalance) == Math.abs(best.imbalance)).toList();
        final long price = chosen(instrument, tied);
        return at(logicVersion >= 3 ? whereMostTrades(price, tied, orders) : price, orders);
    }

    private static TreeSet<Long> prices(final ReferenceInstrument i, final Collection<ReferenceOrder> orders) {
        final TreeSet<Long> prices = orders.stream().filter(order -> !order.isMarket()).map(order -> order.price)
            .collect(Collectors.toCollection(TreeSet::new));
        if (i.terms.callsEveryTick() && !prices.isEmpty()) {
            if (i.reference() != NULL && i.takes(i.rounded(i.reference(), true))) {
                prices.add(i.rounded(i.reference(), true));
            }
            prices.addAll(prices.stream().flatMap(price -> Stream.concat(ticks(i, price, -1), ticks(i, price, 1)))
                .filter(tick -> tick > prices.first() && tick < prices.last()).toList());
        }
        return prices;
    }

    /** Enough to fill the gaps of an ordinary book; those of an extreme one hold more than can be tried. */
    private static Stream<Long> ticks(final ReferenceInstrument i, final long from, final int way) {
        return Stream.iterate(from, price -> i.rounded(Sums.plus(price, way), way < 0)).limit(5);
    }

    private static long whereMostTrades(
        final long price, final List<ReferenceUncross> tied, final Collection<ReferenceOrder> orders) {
        final List<Long> most = tied.stream().map(ReferenceUncross::price).collect(Collectors.groupingBy(
            limit -> exactly(true, limit, orders).min(exactly(false, limit, orders)), TreeMap::new,
            Collectors.toList())).lastEntry().getValue();
        return Math.max(most.get(0), Math.min(price, most.get(most.size() - 1)));
    }

    private static BigInteger exactly(final boolean buy, final long price, final Collection<ReferenceOrder> orders) {
        return orders.stream().filter(order -> order.isBuy() == buy
            && (order.isMarket() || (buy ? order.price >= price : order.price <= price)))
            .map(order -> BigInteger.valueOf(order.leaves())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static ReferenceUncross at(final long price, final Collection<ReferenceOrder> orders) {
        final long bought = Sums.of(orders.stream().filter(order -> order.isBuy()
            && (order.isMarket() || order.price >= price)).toList(), ReferenceOrder::leaves);
        final long sold = Sums.of(orders.stream().filter(order -> !order.isBuy()
            && (order.isMarket() || order.price <= price)).toList(), ReferenceOrder::leaves);
        return new ReferenceUncross(price, Math.min(bought, sold), bought - sold);
    }

    private static long chosen(final ReferenceInstrument instrument, final List<ReferenceUncross> tied) {
        final long lowest = tied.get(0).price;
        final long highest = tied.get(tied.size() - 1).price;
        if (tied.stream().allMatch(call -> call.imbalance > 0)) {
            return highest;
        }
        final long reference = instrument.reference();
        if (tied.stream().allMatch(call -> call.imbalance < 0)) {
            return lowest;
        }
        final int turn = instrument.terms.tiesAtTheTurn()
            ? (int) tied.stream().filter(call -> call.imbalance > 0).count() : 0;
        final long from = turn == 0 ? lowest : tied.get(turn - 1).price;
        final long to = turn == 0 ? highest : tied.get(turn).price;
        return reference == NULL ? from : instrument.rounded(Math.min(to, Math.max(from, reference)), true);
    }
}
