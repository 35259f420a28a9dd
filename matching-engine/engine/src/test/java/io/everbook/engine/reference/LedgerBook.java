package io.everbook.engine.reference;

import io.everbook.engine.BookView;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One instrument as events tell of it: what rests, what a call's market orders are, its state.
 */
final class LedgerBook {
    private static final Set<String> MATCHING = Set.of("CONTINUOUS", "POST_ONLY", "LIMIT_ONLY");

    final TreeSet<LedgerOrder> bids = new TreeSet<>(LedgerOrder.PRIORITY);
    final TreeSet<LedgerOrder> asks = new TreeSet<>(LedgerOrder.PRIORITY);
    private final List<LedgerOrder> marketBids = new ArrayList<>();
    private final List<LedgerOrder> marketAsks = new ArrayList<>();
    String state;
    boolean sharesPrices;
    long tradeId;
    long preventedMatchId;
    long callPrice;
    /** Between the end of a call and what follows from its trades: orders still join it. */
    boolean uncrosses;
    private long ranks;

    LedgerBook(final String state) {
        this.state = state;
    }

    void uncross(final long price) {
        callPrice = price;
        uncrosses = true;
    }

    boolean matches() {
        return MATCHING.contains(state);
    }

    TreeSet<LedgerOrder> side(final boolean buy) {
        return buy ? bids : asks;
    }

    private List<LedgerOrder> marketSide(final boolean buy) {
        return buy ? marketBids : marketAsks;
    }

    void rest(final LedgerOrder order, final long tip) {
        remove(order);
        order.tip = tip;
        order.hidden = tip == 0;
        order.rank = ++ranks;
        if (order.isMarket()) {
            order.place = LedgerOrder.Place.CALLED;
            marketSide(order.buy).add(order);
        } else {
            order.place = LedgerOrder.Place.RESTING;
            side(order.buy).add(order);
        }
    }

    void remove(final LedgerOrder order) {
        marketSide(order.buy).remove(order);
        if (order.place == LedgerOrder.Place.RESTING) {
            side(order.buy).remove(order);
        }
    }

    /** The first of a call's side: market orders by time, then by price. */
    LedgerOrder firstOfCall(final boolean buy) {
        return marketSide(buy).isEmpty() ? side(buy).first() : marketSide(buy).get(0);
    }

    /** Whether it is a maker's turn. */
    boolean isNext(final LedgerOrder maker) {
        final TreeSet<LedgerOrder> side = side(maker.buy);
        if (side.isEmpty() || !sharesPrices) {
            return !side.isEmpty() && side.first() == maker;
        }
        return maker.price == side.first().price && maker.hidden == side.first().hidden;
    }

    boolean isCrossed() {
        return matches() && !bids.isEmpty() && !asks.isEmpty() && bids.first().price >= asks.first().price;
    }

    /** How a view of the book differs from this; null: not at all. */
    String difference(final BookView book) {
        final String bid = difference(book, Side.BUY, bids);
        return bid == null ? difference(book, Side.SELL, asks) : bid;
    }

    private static String difference(final BookView book, final Side side, final Collection<LedgerOrder> orders) {
        final List<String> expected = new ArrayList<>();
        for (final long price : orders.stream().mapToLong(order -> order.price).distinct().toArray()) {
            final List<LedgerOrder> level = orders.stream().filter(order -> order.price == price).toList();
            final long total = level.stream().mapToLong(LedgerOrder::open).reduce(0, Sums::plus);
            expected.add(level.size() + " orders, " + total + " at " + price);
        }
        final List<String> seen = new ArrayList<>();
        for (int level = 0; level < book.levels(side); level++) {
            seen.add(book.orders(side, level) + " orders, " + book.quantity(side, level) + " at "
                + book.price(side, level));
        }
        return expected.equals(seen) ? null : side + " " + seen + " not " + expected;
    }
}
