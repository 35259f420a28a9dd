package io.everbook.engine.book;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;

/**
 * Indexes an instrument's stop orders by trigger condition (STP-1, TRL-1). It is derived from the parked orders and is
 * not part of the state.
 *
 * <p>A buy stop and a sell take-profit trigger when the price rises to the stop price; the others trigger when it falls
 * to it. Trailing stops follow every trade.
 *
 * <p>For each trade, call {@link #startTrail} until it returns false, then {@link #follow}, then {@link #takeFixed} and
 * {@link #takeTrailing} until nothing is left. Each call takes O(log n). The order of the results depends only on the
 * stops' terms and slots, so a snapshot may be restored between any two calls.
 */
public final class Stops {
    private static final long NONE = SpecialTerms.NONE;

    private final OrderSlab orders;
    private final SpecialTerms specials;
    private final PriceTriggers rising;
    private final PriceTriggers falling;
    /** Trailing stops that wait for their activation price. One that has none waits for a rise to the lowest price. */
    private final PriceTriggers startOnRise;
    private final PriceTriggers startOnFall;
    /** The stops of all triggers that have been parked again, by entry number (TPS-7). */
    private final PriceTriggers waitingBuys;
    private final PriceTriggers waitingSells;
    private Stops onMark;
    private Stops onIndex;
    private int trailingBuys = SlotTrees.NONE;
    private int trailingSells = SlotTrees.NONE;
    private int count;

    Stops(final OrderSlab orders, final SpecialTerms specials) {
        this.orders = orders;
        this.specials = specials;
        rising = new PriceTriggers(specials, true);
        falling = new PriceTriggers(specials, false);
        startOnRise = new PriceTriggers(specials, true);
        startOnFall = new PriceTriggers(specials, false);
        waitingBuys = new PriceTriggers(specials, true, SpecialTerms.ENTRY);
        waitingSells = new PriceTriggers(specials, true, SpecialTerms.ENTRY);
    }

    /**
     * Returns whether there is none.
     *
     * @return whether no trade can trigger anything.
     */
    public boolean isEmpty() {
        return count == 0;
    }

    /**
     * Selects the stops of a trigger. Adding and removing do that themselves.
     *
     * @param trigger one of {@link SpecialTerms#TRIGGERS}, or 0 for this index.
     * @return their index, which is created on first use.
     */
    public Stops on(final int trigger) {
        if (trigger == 0) {
            return this;
        }
        if (onMark == null) {
            onMark = new Stops(orders, specials);
            onIndex = new Stops(orders, specials);
        }
        return trigger == SpecialTerms.ON_MARK ? onMark : onIndex;
    }

    /**
     * Adds a parked stop.
     *
     * @param order the order's slot.
     */
    public void add(final int order) {
        final Stops index = indexOf(order);
        index.count++;
        orders.set(order, OrderSlab.ARMED);
        if (isTrailing(type(order))) {
            specials.trailing(isSell(order)).prepare(order);
        }
        index.link(order);
    }

    /**
     * Initialises a new trailing stop from the market at its entry (TRL-2). A missing price is NONE.
     *
     * @param order the order's slot.
     * @param lastPrice of the instrument's last trade.
     * @param reference that price, or else the static one.
     */
    public void beginTrail(final int order, final long lastPrice, final long reference) {
        final long from = stopPrice(order);
        if (from == NONE || from == lastPrice) {
            specials.set(order, SpecialTerms.EXTREME, lastPrice);
        } else if (reference != NONE && (isSell(order) ? from < reference : from > reference)) {
            specials.flag(order, SpecialTerms.STOPS_LOSS);
        }
    }

    /**
     * Removes a stop if it is present.
     *
     * @param order its slot, its terms as they were when it was added.
     */
    public void remove(final int order) {
        if (orders.isAnyOf(order, OrderSlab.ARMED)) {
            indexOf(order).take(order);
        }
    }

    private Stops indexOf(final int order) {
        return waits(order) ? this : on(specials.trigger(order));
    }

    private boolean waits(final int order) {
        return specials.has(order, SpecialTerms.WAITS);
    }

    /** {@return the oldest waiting stop of the given sides, or NONE} */
    public int oldestWaiting(final boolean buys, final boolean sells) {
        final int buy = buys ? waitingBuys.firstReachedBy(Long.MAX_VALUE) : OrderSlab.NONE;
        final int sell = sells ? waitingSells.firstReachedBy(Long.MAX_VALUE) : OrderSlab.NONE;
        return buy == OrderSlab.NONE || sell != OrderSlab.NONE && specials.isEnteredBefore(sell, buy) ? sell : buy;
    }

    /** {@return whether a new mark or index can trigger anything} */
    public boolean dependOn(final int trigger) {
        return !on(trigger).isEmpty() || trigger == SpecialTerms.ON_MARK && oldestWaiting(true, true) != OrderSlab.NONE;
    }

    /** Disarms a waiting stop if a price, which may be NONE, still triggers it. Otherwise arms it as usual. */
    public boolean endWait(final int order, final long price) {
        take(order);
        specials.unflag(order, SpecialTerms.WAITS);
        final boolean fires = price != NONE && (isTrailing(type(order))
            ? specials.trailing(isSell(order)).fires(order, price)
            : fires(type(order), orders.side(order), stopPrice(order), price));
        if (!fires) {
            add(order);
        }
        return fires;
    }

    /**
     * Disarms one stop with a fixed price that a price triggers.
     *
     * @param price the price of the trade or auction.
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int takeFixed(final long price) {
        return take(firstReached(rising, falling, price));
    }

    /**
     * {@return whether a price triggers any fixed stop}
     *
     * @param price in price units.
     */
    public boolean hasFixedReachedBy(final long price) {
        return firstReached(rising, falling, price) != OrderSlab.NONE;
    }

    /**
     * Starts one trailing stop that a price activates.
     *
     * @param price the price of the trade or auction.
     * @return false if none is left.
     */
    public boolean startTrail(final long price) {
        final int order = firstReached(startOnRise, startOnFall, price);
        if (order != OrderSlab.NONE) {
            unlink(order);
            specials.set(order, SpecialTerms.EXTREME, price);
            link(order);
        }
        return order != OrderSlab.NONE;
    }

    /**
     * Moves the extremes of the started trailing stops that a price exceeds. Idempotent.
     *
     * @param price the price of the trade or auction.
     */
    public void follow(final long price) {
        specials.trailing(false).follow(trailingBuys, price);
        specials.trailing(true).follow(trailingSells, price);
    }

    /**
     * Disarms one trailing stop that the price just followed triggers.
     *
     * @param price the price of the trade or auction.
     * @param bySize whether distances are measured against the absolute value of a price.
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int takeTrailing(final long price, final boolean bySize) {
        final int buy = specials.trailing(false).firstElected(trailingBuys, price, bySize);
        return take(buy != OrderSlab.NONE ? buy : specials.trailing(true).firstElected(trailingSells, price, bySize));
    }

    /**
     * Returns whether a price triggers a stop that does not trail.
     *
     * @param type of the order, as a raw schema value.
     * @param side the side of the order, as a raw schema value.
     * @param stopPrice of the order.
     * @param price of a trade.
     * @return whether it is at the stop price or beyond.
     */
    public static boolean fires(final int type, final int side, final long stopPrice, final long price) {
        return isRising(type, side) ? price >= stopPrice : price <= stopPrice;
    }

    /**
     * Returns whether an order type is a trailing stop.
     *
     * @param type as a raw schema value.
     */
    public static boolean isTrailing(final int type) {
        return type == OrderType.TRAILING_STOP.value() || type == OrderType.TRAILING_STOP_LIMIT.value();
    }

    /**
     * {@return whether an order type is an if-touched order}
     *
     * @param type as a raw schema value.
     */
    public static boolean takesProfit(final int type) {
        return type == OrderType.MARKET_IF_TOUCHED.value() || type == OrderType.LIMIT_IF_TOUCHED.value();
    }

    private PriceTriggers triggers(final int order) {
        if (waits(order)) {
            return isSell(order) ? waitingSells : waitingBuys;
        }
        if (!isTrailing(type(order))) {
            return isRising(type(order), orders.side(order)) ? rising : falling;
        }
        final boolean rises = isSell(order) != specials.has(order, SpecialTerms.STOPS_LOSS);
        return rises || stopPrice(order) == NONE ? startOnRise : startOnFall;
    }

    private static int firstReached(final PriceTriggers first, final PriceTriggers second, final long price) {
        final int order = first.firstReachedBy(price);
        return order != OrderSlab.NONE ? order : second.firstReachedBy(price);
    }

    private int take(final int order) {
        if (order != OrderSlab.NONE) {
            count--;
            orders.clear(order, OrderSlab.ARMED);
            unlink(order);
        }
        return order;
    }

    private void link(final int order) {
        if (!hasStarted(order)) {
            triggers(order).addStop(order);
        } else if (isSell(order)) {
            trailingSells = specials.trailing(true).addStop(trailingSells, order);
        } else {
            trailingBuys = specials.trailing(false).addStop(trailingBuys, order);
        }
    }

    private void unlink(final int order) {
        if (!hasStarted(order)) {
            triggers(order).removeStop(order);
        } else if (isSell(order)) {
            trailingSells = specials.trailing(true).removeStop(order);
        } else {
            trailingBuys = specials.trailing(false).removeStop(order);
        }
    }

    private boolean hasStarted(final int order) {
        return isTrailing(type(order)) && !waits(order)
            && specials.getOfRow(specials.row(order), SpecialTerms.EXTREME) != NONE;
    }

    private static boolean isRising(final int type, final int side) {
        return side == Side.BUY.value() != takesProfit(type);
    }

    private boolean isSell(final int order) {
        return orders.side(order) == Side.SELL.value();
    }

    private int type(final int order) {
        return (int) specials.get(order, SpecialTerms.TYPE);
    }

    private long stopPrice(final int order) {
        return specials.get(order, SpecialTerms.STOP_PRICE);
    }
}
