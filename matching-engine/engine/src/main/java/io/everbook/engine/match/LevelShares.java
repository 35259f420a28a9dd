package io.everbook.engine.match;

import io.everbook.api.AllocationPolicy;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Allocation;

import java.util.Arrays;

/**
 * The displayed orders at the best price in time priority, and the quantity allocated to each (ALC-1). It is valid for
 * one pass, during which orders may leave the book.
 */
final class LevelShares {
    /** One pass is not interrupted, so only this many orders share a price where records are limited (WRK-3). */
    private static final int MAX_ORDERS = 1_000;

    private final Orders orders;
    private final Budget budget;
    private final OrderSlab slab;
    private final AllocationPolicy proRata;
    private final AllocationPolicy topProRata;
    private final AllocationPolicy withoutTop;
    private int[] makers = new int[16];
    private long[] numbers = new long[16];
    private long[] shown = new long[16];
    private long[] shares = new long[16];
    private int count;
    private long total;

    LevelShares(final Orders orders, final AllocationPolicy proRata, final Budget budget) {
        this.budget = budget;
        this.orders = orders;
        this.slab = orders.slab();
        topProRata = new ProRata(true, budget::isLimited);
        withoutTop = new ProRata(false, budget::isLimited);
        this.proRata = proRata == null ? withoutTop : proRata;
    }

    /** Collects the displayed orders at the best price. */
    void collect(final BookSide side) {
        count = 0;
        total = 0;
        int order = side.bestOrder();
        while (shares(order, count)) {
            if (count == makers.length) {
                grow();
            }
            makers[count] = order;
            numbers[count] = slab.number(order);
            shown[count] = orders.peak(order);
            total = total + shown[count] < 0 ? Long.MAX_VALUE : total + shown[count];
            count++;
            order = side.orderAfter(order);
        }
    }

    /** Whether the order at a queue position of the best price takes part in the allocation. */
    boolean shares(final int order, final int place) {
        budget.spend(1);
        return order != OrderSlab.NONE && !slab.isAnyOf(order, OrderSlab.HIDDEN)
            && (place < MAX_ORDERS || !budget.isLimited());
    }

    /** Whether the displayed total exceeds the taker's quantity. */
    boolean isMoreThan(final long quantity) {
        return total > quantity;
    }

    /** Computes the shares by the instrument's rules. */
    void allocate(final Instrument instrument, final long quantity, final boolean firstIsTop) {
        if (budget.isLimited()) {
            // A policy may skip entries, and a restored engine would not have the stale ones.
            Arrays.fill(shares, 0, count, 0);
        }
        final AllocationPolicy policy =
            instrument.rules().allocation() == Allocation.PRO_RATA ? proRata : firstIsTop ? topProRata : withoutTop;
        policy.allocate(quantity, instrument.filters().lotSize(), instrument.rules().minAllocation(),
            shown, count, shares);
    }

    int count() {
        return count;
    }

    int maker(final int place) {
        return makers[place];
    }

    long share(final int place) {
        return shares[place];
    }

    boolean isThere(final int place) {
        return slab.number(makers[place]) == numbers[place] && slab.isAnyOf(makers[place], OrderSlab.RESTING);
    }

    private void grow() {
        makers = Arrays.copyOf(makers, count * 2);
        numbers = Arrays.copyOf(numbers, count * 2);
        shown = Arrays.copyOf(shown, count * 2);
        shares = Arrays.copyOf(shares, count * 2);
    }
}
