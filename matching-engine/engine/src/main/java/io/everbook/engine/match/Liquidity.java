package io.everbook.engine.match;

import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Breaker;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Allocation;

/**
 * Measures the liquidity that an aggressor would meet, level by level, without changing the book. Several rules need
 * this before matching starts (FOK-1, MIN-1, MKT-3, SMP-3, RSK-4). Iceberg reserves and hidden quantity count, and sums
 * saturate at {@link Long#MAX_VALUE}.
 */
public final class Liquidity {
    /** How the taker's own orders are counted. */
    public enum Own {
        /** They count like all other orders. */
        COUNT,
        /** They count, though no trade comes of them. */
        DECREMENT,
        /** They are skipped. */
        SKIP,
        /** The count ends at the first own order. */
        END
    }

    /** A walk cannot be interrupted, so it reads at most this many levels and orders (WRK-3). */
    private static final int MAX_READS = 1 << 16;

    private final Orders orders;
    private final Budget budget;
    private final OrderSlab slab;
    private final Owners owners;
    private Instrument instrument;
    private BookSide side;
    private long limitKey;
    private long owner;
    private Own own;
    private boolean riskChecked;
    private boolean upperBound;
    private long wanted;
    private long lowest;
    private long highest;
    private int level;
    private int next;
    private boolean ended;
    private boolean hasBreaker;
    private long readsLeft;
    private long price;
    private long quantity;

    /**
     * Creates a walk without a budget.
     *
     * @param orders the live orders.
     * @param owners identifies the owner of each order.
     */
    public Liquidity(final Orders orders, final Owners owners) {
        this(orders, owners, Budget.unlimited());
    }

    /**
     * Creates a walk that is charged to a budget.
     *
     * @param orders the live orders.
     * @param owners identifies the owner of each order.
     * @param budget the record's budget.
     */
    public Liquidity(final Orders orders, final Owners owners, final Budget budget) {
        this.budget = budget;
        this.orders = orders;
        this.slab = orders.slab();
        this.owners = owners;
    }

    /**
     * Positions the walk before the best price.
     *
     * @param instrument the taker's instrument.
     * @param side the taker's side, as a raw schema value.
     * @param limitKey the taker's limit, as a key of the opposite side.
     * @param owner the taker's owner key.
     * @param own how that owner's orders are counted.
     */
    public Liquidity begin(
        final Instrument instrument,
        final int side,
        final long limitKey,
        final long owner,
        final Own own,
        final long timeNs) {
        this.instrument = instrument;
        this.side = instrument.book().opposite(side);
        this.limitKey = limitKey;
        this.owner = owner;
        this.own = own;
        next = this.side.best();
        ended = false;
        readsLeft = budget.isLimited() ? MAX_READS : Long.MAX_VALUE;
        riskChecked = false;
        upperBound = false;
        hasBreaker = instrument.hasBreakerAt(timeNs);
        if (hasBreaker) {
            lowest = instrument.breaker().lowest(instrument.rules(), timeNs);
            highest = instrument.breaker().highest(instrument.rules(), timeNs);
        }
        return this;
    }

    /**
     * Ends the count at the first order with which the risk policy forbids a trade.
     *
     * @param most the largest quantity that the taker would trade.
     */
    public Liquidity riskChecked(final long most) {
        riskChecked = true;
        wanted = most;
        return this;
    }

    /**
     * Goes to the next price.
     *
     * @return whether there is one that the aggressor may trade at.
     */
    public boolean next() {
        return next(Long.MAX_VALUE);
    }

    /** {@return the price that the walk reaches next, or 0 if there is none} */
    public long nextPrice() {
        return next == BookSide.NONE ? 0 : side.price(next);
    }

    /** {@return whether the walk has ended at its limit, so that its result must not be used} */
    public boolean isCutShort() {
        return readsLeft < 0;
    }

    /**
     * Makes this walk count what the aggressor may trade, not only what it is sure to. At a shared price, it trades the
     * orders ahead of the one that stops it only if it is large enough to take the whole price.
     */
    public void countUpperBound() {
        upperBound = true;
    }

    private boolean mayRead() {
        budget.spend(1);
        return --readsLeft >= 0;
    }

    /**
     * Goes to the next price, where the count may stop as soon as it exceeds the quantity that is needed.
     *
     * @param needed the quantity that the taker still wants.
     * @return whether there is one at which the taker may trade.
     */
    public boolean next(final long needed) {
        if (ended || next == BookSide.NONE || side.key(side.price(next)) < limitKey || !mayRead()) {
            return false;
        }
        level = next;
        next = side.worseThan(level);
        price = side.price(level);
        final boolean all = !riskChecked && (own == Own.COUNT || own == Own.DECREMENT);
        quantity = all ? side.quantity(level) : quantityOneByOne(needed);
        if (hasBreaker && quantity > 0 && (own != Own.DECREMENT || hasOthers())) {
            if (Breaker.isBreach(instrument.rules(), lowest, highest, price)) {
                return false;
            }
            lowest = Math.min(lowest, price);
            highest = Math.max(highest, price);
        }
        return true;
    }

    /**
     * The present price.
     *
     * @return in price units.
     */
    public long price() {
        return price;
    }

    /**
     * Returns the quantity available at the current price.
     *
     * @return in quantity units.
     */
    public long quantity() {
        return quantity;
    }

    /**
     * Returns whether at least a quantity would trade; goes through the prices that are left.
     *
     * @param wanted above 0.
     */
    public boolean holds(final long wanted) {
        long missing = wanted;
        while (missing > 0 && next(missing)) {
            missing -= Math.min(missing, quantity);
        }
        return missing == 0 && !isCutShort();
    }

    private boolean hasOthers() {
        int order = side.firstOrder(level);
        while (order != OrderSlab.NONE && owners.ownerOf(order) == owner && mayRead()) {
            order = side.orderAfter(order);
        }
        return order != OrderSlab.NONE;
    }

    /** In the order in which they would trade: peaks, then reserves, then what is hidden. */
    private long quantityOneByOne(final long needed) {
        final boolean isFifo = instrument.rules().allocation() == Allocation.FIFO;
        long peaks = 0;
        long reserves = 0;
        int order = side.firstOrder(level);
        while (order != OrderSlab.NONE && !slab.isAnyOf(order, OrderSlab.HIDDEN)) {
            if (isFifo && isEnough(peaks, needed)) {
                return peaks;
            }
            if (isEnd(order)) {
                ended = true;
                return isFifo || upperBound ? peaks : 0;
            }
            if (counts(order)) {
                final long peak = orders.peak(order);
                peaks = sum(peaks, peak);
                reserves = sum(reserves, slab.leaves(order) - peak);
            }
            order = side.orderAfter(order);
        }
        return quantityOfHidden(order, sum(peaks, reserves), needed);
    }

    private boolean isEnough(final long counted, final long needed) {
        return counted > needed && (!riskChecked || wanted == 0);
    }

    private long quantityOfHidden(final int first, final long shown, final long needed) {
        long total = shown;
        for (int order = first; order != OrderSlab.NONE && !ended; order = side.orderAfter(order)) {
            ended = isEnough(total, needed) || isEnd(order);
            if (!ended && counts(order)) {
                total = sum(total, slab.leaves(order));
            }
        }
        return total;
    }

    private boolean counts(final int order) {
        return own != Own.SKIP || owners.ownerOf(order) != owner;
    }

    private boolean isEnd(final int order) {
        if (!mayRead()) {
            return true;
        }
        if (own != Own.COUNT && owners.ownerOf(order) == owner) {
            return own == Own.END;
        }
        if (!riskChecked || wanted == 0) {
            return false;
        }
        final long taken = Math.min(wanted, slab.leaves(order));
        wanted -= taken;
        return !owners.mayTrade(order, taken);
    }

    private static long sum(final long a, final long b) {
        return a + b < 0 ? Long.MAX_VALUE : a + b;
    }
}
