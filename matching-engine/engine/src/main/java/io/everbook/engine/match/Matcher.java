package io.everbook.engine.match;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.internal.NotInlined;
import io.everbook.engine.book.Book;
import io.everbook.engine.book.BookSide;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.book.OrderSlab;
import io.everbook.engine.book.Orders;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Allocation;

/**
 * Matches an aggressor against the opposite side in price-time priority (LIM-1). Each trade is at the resting order's
 * price. An iceberg trades its displayed quantity and then moves to the back of its level (ICE-1). A filled resting
 * order is closed.
 */
public final class Matcher {
    private static final long FOLLOWED = OrderSlab.SPECIAL | OrderSlab.QUOTE;

    private final Orders orders;
    private final OrderSlab slab;
    private final Executions executions;
    private final Guard guard;
    private final LevelShares shares;
    private final Budget budget;
    /** The last price that the taker has reached in a pro rata book, and whether that price is shared. */
    private long reached;
    private boolean shared;

    /**
     * Creates a matcher that runs every order to completion.
     *
     * @param orders the live orders.
     * @param executions receives every trade.
     * @param guard checks the matches of a guarded taker.
     * @param proRata allocates a pro rata price among its orders, or null for proportional shares.
     */
    public Matcher(
        final Orders orders, final Executions executions, final Guard guard, final AllocationPolicy proRata) {
        this(orders, executions, guard, proRata, Budget.unlimited());
    }

    /**
     * Creates a matcher that stops between two matches when a budget is spent.
     *
     * @param orders the live orders.
     * @param executions receives every trade.
     * @param guard checks the matches of a guarded taker.
     * @param proRata shares a price among its orders, or null for proportional shares.
     * @param budget the record's budget.
     */
    public Matcher(
        final Orders orders,
        final Executions executions,
        final Guard guard,
        final AllocationPolicy proRata,
        final Budget budget) {
        this.budget = budget;
        this.orders = orders;
        this.slab = orders.slab();
        this.executions = executions;
        this.guard = guard;
        shares = new LevelShares(orders, proRata, budget);
    }

    /**
     * Returns whether an order with a limit would trade, including with hidden orders.
     *
     * @param side the side of the order, as a raw schema value.
     * @return whether the best opposite price is at the limit or better.
     */
    public boolean wouldTrade(final Instrument instrument, final int side, final long price) {
        final BookSide opposite = instrument.book().opposite(side);
        return opposite.isReachedBy(opposite.key(price));
    }

    /**
     * Matches an order until it reaches its limit, fills or spends the budget. The caller handles the remainder.
     *
     * @param aggressor the slot of the taker, which is not in the book.
     * @param limitKey the taker's limit, as a key of the opposite side.
     * @param guarded whether each match is checked.
     * @return false if the taker has ended without filling.
     */
    public boolean match(
        final Instrument instrument, final int aggressor, final long limitKey, final boolean guarded) {
        return resume(instrument, aggressor, limitKey, guarded, InstrumentRules.NO_PRICE, false);
    }

    /** {@return the last price that the last taker reached in a pro rata book} */
    public long reached() {
        return reached;
    }

    /** {@return whether that price is shared} */
    public boolean isShared() {
        return shared;
    }

    /**
     * Continues a match, given what {@link #reached()} and {@link #isShared()} returned when it stopped.
     *
     * @param aggressor the taker's slot.
     * @param limitKey how far it may go, as a key of the opposite side.
     * @param guarded whether each match is checked.
     * @param reachedPrice the last price that it reached.
     * @return false if the taker has ended without filling.
     */
    public boolean resume(
        final Instrument instrument,
        final int aggressor,
        final long limitKey,
        final boolean guarded,
        final long reachedPrice,
        final boolean isPriceShared) {
        reached = reachedPrice;
        shared = isPriceShared;
        final Book book = instrument.book();
        final BookSide opposite = book.opposite(slab.side(aggressor));
        if (instrument.rules().allocation() != Allocation.FIFO) {
            return matchShared(instrument, aggressor, limitKey, guarded);
        }
        while (slab.leaves(aggressor) > 0 && opposite.isReachedBy(limitKey) && !budget.isSpent()) {
            final int maker = opposite.bestOrder();
            final Guard.Verdict verdict = guarded ? guard.check(instrument, aggressor, maker) : Guard.Verdict.TRADE;
            if (verdict == Guard.Verdict.TRADE) {
                if (!trade(instrument, book, aggressor, maker, orders.peak(maker), true)) {
                    return false;
                }
            } else if (verdict != Guard.Verdict.AGAIN) {
                return verdict == Guard.Verdict.STOP;
            }
        }
        return true;
    }

    /**
     * Matches in a pro rata book, where a price that the taker cannot exhaust is shared among its displayed orders
     * (ALC-1, ALC-2). That is tested on reaching the price, and again after self-trade prevention.
     */
    private boolean matchShared(
        final Instrument instrument, final int aggressor, final long limitKey, final boolean guarded) {
        final Book book = instrument.book();
        final BookSide opposite = book.opposite(slab.side(aggressor));
        while (slab.leaves(aggressor) > 0 && opposite.isReachedBy(limitKey) && !budget.isSpent()) {
            if (opposite.bestPrice() != reached) {
                reached = opposite.bestPrice();
                shared = isShared(opposite, aggressor);
            }
            final int own = shared && guarded ? firstOwn(opposite, aggressor) : OrderSlab.NONE;
            shared = shared && (own != OrderSlab.NONE || isShared(opposite, aggressor));
            final int maker = own == OrderSlab.NONE ? opposite.bestOrder() : own;
            final Guard.Verdict verdict = guarded ? guard.check(instrument, aggressor, maker) : Guard.Verdict.TRADE;
            if (verdict == Guard.Verdict.TRADE) {
                if (!(shared
                    ? tradeShares(instrument, book, aggressor)
                    : trade(instrument, book, aggressor, maker, orders.peak(maker), true))) {
                    return false;
                }
            } else if (verdict != Guard.Verdict.AGAIN) {
                return verdict == Guard.Verdict.STOP;
            }
        }
        return true;
    }

    /** Returns the taker's oldest own displayed order at the best price, or NONE. */
    private int firstOwn(final BookSide opposite, final int aggressor) {
        int order = opposite.bestOrder();
        for (int place = 0; shares.shares(order, place); place++) {
            if (guard.isPrevented(aggressor, order)) {
                return order;
            }
            order = opposite.orderAfter(order);
        }
        return OrderSlab.NONE;
    }

    private boolean isShared(final BookSide opposite, final int aggressor) {
        shares.collect(opposite);
        return shares.isMoreThan(slab.leaves(aggressor));
    }

    private boolean tradeShares(final Instrument instrument, final Book book, final int aggressor) {
        shares.allocate(instrument, slab.leaves(aggressor), guard.isTop(shares.maker(0)));
        final boolean goesOn =
            tradePass(instrument, book, aggressor, true) && tradePass(instrument, book, aggressor, false);
        for (int i = 0; i < shares.count(); i++) {
            if (shares.isThere(i)) {
                executions.showNext(instrument, shares.maker(i));
            }
        }
        return goesOn;
    }

    /**
     * Trades the pro rata shares, and then the leftover by time priority against the remaining displayed quantities.
     */
    private boolean tradePass(
        final Instrument instrument, final Book book, final int aggressor, final boolean byShare) {
        for (int i = 0; i < shares.count() && slab.leaves(aggressor) > 0; i++) {
            if (shares.isThere(i)) {
                final int maker = shares.maker(i);
                final long most = byShare ? shares.share(i) : orders.peak(maker);
                if (most > 0 && !trade(instrument, book, aggressor, maker, most, false)) {
                    return false;
                }
            }
        }
        return true;
    }

    @NotInlined
    private boolean trade(
        final Instrument instrument,
        final Book book,
        final int aggressor,
        final int maker,
        final long most,
        final boolean showsNext) {
        final long taking = slab.row(aggressor);
        final long making = slab.row(maker);
        final long quantity = Math.min(OrderRow.leaves(taking), most);
        slab.fill(aggressor, quantity);
        book.fill(maker, quantity);
        executions.executed(instrument, instrument.nextTradeId(), aggressor, maker, OrderRow.price(making), quantity);
        final boolean filled = OrderRow.leaves(making) == 0;
        if (filled) {
            book.remove(maker);
        }
        final boolean followed = OrderRow.isAnyOf(taking, FOLLOWED) || OrderRow.isAnyOf(making, FOLLOWED)
            || instrument.mayHaveProtectedOrders();
        final boolean goesOn =
            !followed || executions.followed(instrument, aggressor, maker, quantity, showsNext);
        if (filled) {
            executions.filled(maker);
        }
        return goesOn;
    }
}
