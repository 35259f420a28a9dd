package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * What a call's orders would do (AUC-1), found by trying every limit price: the price, how much trades at it, and what
 * is bought less what is sold there. Nothing trades: a null price, and 0.
 */
record ReferenceCall(long price, long quantity, long imbalance) {
    private static final ReferenceCall NOTHING = new ReferenceCall(NULL, 0, 0);

    static ReferenceCall of(
        final ReferenceInstrument instrument, final Collection<ReferenceOrder> orders, final int logicVersion) {
        final List<ReferenceCall> tried = orders.stream().filter(order -> !order.isMarket())
            .map(order -> order.price).distinct().sorted().map(price -> at(price, orders)).toList();
        if (tried.isEmpty()) {
            final ReferenceCall call = at(instrument.reference(), orders);
            return call.quantity == 0 || call.price == NULL ? NOTHING : call;
        }
        final ReferenceCall best = tried.stream().max(Comparator.comparingLong(ReferenceCall::quantity)
            .thenComparing(call -> Math.abs(call.imbalance), Comparator.reverseOrder())).orElseThrow();
        if (best.quantity == 0) {
            return NOTHING;
        }
        final List<ReferenceCall> tied = tried.stream().filter(call -> call.quantity == best.quantity
            && Math.abs(call.imbalance) == Math.abs(best.imbalance)).toList();
        final long price = chosen(instrument, tied);
        return at(logicVersion >= 3 ? whereMostTrades(price, tied, orders) : price, orders);
    }

    private static long whereMostTrades(
        final long price, final List<ReferenceCall> tied, final Collection<ReferenceOrder> orders) {
        final List<Long> most = tied.stream().map(ReferenceCall::price).collect(Collectors.groupingBy(
            limit -> exactly(true, limit, orders).min(exactly(false, limit, orders)), TreeMap::new,
            Collectors.toList())).lastEntry().getValue();
        return Math.max(most.get(0), Math.min(price, most.get(most.size() - 1)));
    }

    private static BigInteger exactly(final boolean buy, final long price, final Collection<ReferenceOrder> orders) {
        return orders.stream().filter(order -> order.isBuy() == buy
            && (order.isMarket() || (buy ? order.price >= price : order.price <= price)))
            .map(order -> BigInteger.valueOf(order.leaves())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static ReferenceCall at(final long price, final Collection<ReferenceOrder> orders) {
        final long bought = Sums.of(orders.stream().filter(order -> order.isBuy()
            && (order.isMarket() || order.price >= price)).toList(), ReferenceOrder::leaves);
        final long sold = Sums.of(orders.stream().filter(order -> !order.isBuy()
            && (order.isMarket() || order.price <= price)).toList(), ReferenceOrder::leaves);
        return new ReferenceCall(price, Math.min(bought, sold), bought - sold);
    }

    private static long chosen(final ReferenceInstrument instrument, final List<ReferenceCall> tied) {
        final long lowest = tied.get(0).price;
        final long highest = tied.get(tied.size() - 1).price;
        if (tied.stream().allMatch(call -> call.imbalance > 0)) {
            return highest;
        }
        final long reference = instrument.reference();
        if (reference == NULL || tied.stream().allMatch(call -> call.imbalance < 0)) {
            return lowest;
        }
        final long clamped = Math.min(highest, Math.max(lowest, reference));
        final long rounded = Math.floorDiv(clamped, instrument.tickSize) * instrument.tickSize;
        return rounded < lowest ? rounded + instrument.tickSize : rounded;
    }
}
