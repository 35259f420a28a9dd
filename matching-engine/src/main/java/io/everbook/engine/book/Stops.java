package io.everbook.engine.book;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;

import java.util.Arrays;

/**
 * An instrument's stops by what elects them (STP-1, TRL-1). Made from the parked orders and no part of the state.
 *
 * <p>A stop's price elects it from one side: a buy stop and a take-profit to sell when the price has risen to it, the
 * others when it has fallen. Trailing stops follow every trade.
 */
public final class Stops {
    private static final long NONE = SpecialTerms.NONE;
    private static final long WHOLE = 10_000;

    private final OrderSlab orders;
    private final SpecialTerms specials;
    private final PriceTriggers rising = new PriceTriggers();
    private final PriceTriggers falling = new PriceTriggers();
    private int[] trailing = new int[8];
    private int trailingCount;
    private int count;

    Stops(final OrderSlab orders, final SpecialTerms specials) {
        this.orders = orders;
        this.specials = specials;
    }

    /**
     * Tells whether there is none.
     *
     * @return whether no trade can elect anything.
     */
    public boolean isEmpty() {
        return count == 0;
    }

    /**
     * Adds a parked stop.
     *
     * @param order its slot.
     */
    public void add(final int order) {
        count++;
        orders.set(order, OrderSlab.ARMED);
        if (isTrailing(type(order))) {
            if (trailingCount == trailing.length) {
                trailing = Arrays.copyOf(trailing, trailingCount * 2);
            }
            trailing[trailingCount++] = order;
            Arrays.sort(trailing, 0, trailingCount);
        } else {
            triggers(order).add(key(order, stopPrice(order)), order);
        }
    }

    /**
     * Has a trailing stop that is new go by the market before it (TRL-2); a price that there isn't is NONE.
     *
     * @param order     its slot.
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
     * Takes a stop out; quiet if it isn't there.
     *
     * @param order its slot, its terms as they were when it was added.
     */
    public void remove(final int order) {
        if (!orders.isAnyOf(order, OrderSlab.ARMED)) {
            return;
        }
        disarm(order);
        if (isTrailing(type(order))) {
            int at = 0;
            while (trailing[at] != order) {
                at++;
            }
            trailingCount--;
            System.arraycopy(trailing, at + 1, trailing, at, trailingCount - at);
        } else {
            triggers(order).remove(key(order, stopPrice(order)), order);
        }
    }

    /**
     * Takes out what a trade elects; trailing stops follow its price first.
     *
     * @param price   of the trade.
     * @param bySize  whether a distance is measured by the size of a price, as it must be from zero down.
     * @param elected told of each, in no particular order.
     */
    public void elect(final long price, final boolean bySize, final Elected elected) {
        electFixed(price, elected);
        boolean started = true;
        while (started) {
            started = startTrail(price);
        }
        follow(price);
        for (int order = takeTrailing(price, bySize); order != OrderSlab.NONE; order = takeTrailing(price, bySize)) {
            elected.elected(order);
        }
    }

    /**
     * Takes out what a price elects, trailing stops aside.
     *
     * @param price   of a trade, or of a call.
     * @param elected told of each, in no particular order.
     */
    public void electFixed(final long price, final Elected elected) {
        for (int order = takeFixed(price); order != OrderSlab.NONE; order = takeFixed(price)) {
            elected.elected(order);
        }
    }

    /**
     * Disarms one stop with a fixed price that a price elects.
     *
     * @param price the price of the trade or auction.
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int takeFixed(final long price) {
        if (rising.isReachedBy(~price)) {
            return disarm(rising.takeFirst());
        }
        return falling.isReachedBy(price) ? disarm(falling.takeFirst()) : OrderSlab.NONE;
    }

    /**
     * Starts one trailing stop that a price activates.
     *
     * @param price the price of the trade or auction.
     * @return false if none is left.
     */
    public boolean startTrail(final long price) {
        for (int i = 0; i < trailingCount; i++) {
            final int order = trailing[i];
            if (specials.get(order, SpecialTerms.EXTREME) == NONE
                && (stopPrice(order) == NONE || hasReached(order, price))) {
                specials.set(order, SpecialTerms.EXTREME, price);
                return true;
            }
        }
        return false;
    }

    /**
     * Moves the extremes of the started trailing stops that a price exceeds. Idempotent.
     *
     * @param price the price of the trade or auction.
     */
    public void follow(final long price) {
        for (int i = 0; i < trailingCount; i++) {
            final int order = trailing[i];
            final long extreme = specials.get(order, SpecialTerms.EXTREME);
            if (extreme != NONE && (isSell(order) ? price > extreme : price < extreme)) {
                specials.set(order, SpecialTerms.EXTREME, price);
            }
        }
    }

    /**
     * Disarms one trailing stop that the price just followed elects.
     *
     * @param price  the price of the trade or auction.
     * @param bySize whether distances are measured against the absolute value of a price.
     * @return its slot, or {@link OrderSlab#NONE}.
     */
    public int takeTrailing(final long price, final boolean bySize) {
        for (int i = 0; i < trailingCount; i++) {
            final int order = trailing[i];
            if (hasTurned(order, price, bySize)) {
                remove(order);
                return order;
            }
        }
        return OrderSlab.NONE;
    }

    /**
     * Tells whether a price elects a stop that doesn't trail.
     *
     * @param type      of the order, as the schema numbers it.
     * @param side      of the order, as the schema numbers it.
     * @param stopPrice of the order.
     * @param price     of a trade.
     * @return whether it is at the stop price or beyond.
     */
    public static boolean fires(final int type, final int side, final long stopPrice, final long price) {
        return isRising(type, side) ? price >= stopPrice : price <= stopPrice;
    }

    /**
     * Tells whether an order type is a trailing stop.
     *
     * @param type as the schema numbers it.
     * @return whether it is.
     */
    public static boolean isTrailing(final int type) {
        return type == OrderType.TRAILING_STOP.value() || type == OrderType.TRAILING_STOP_LIMIT.value();
    }

    private int disarm(final int order) {
        count--;
        orders.clear(order, OrderSlab.ARMED);
        return order;
    }

    private boolean hasReached(final int order, final long price) {
        final boolean rises = isSell(order) != specials.has(order, SpecialTerms.STOPS_LOSS);
        return rises ? price >= stopPrice(order) : price <= stopPrice(order);
    }

    /** Whether (distance from the extreme) × 10,000 ≥ extreme × basis points, in 128 bits. */
    private boolean hasTurned(final int order, final long price, final boolean bySize) {
        final long extreme = specials.get(order, SpecialTerms.EXTREME);
        if (extreme == NONE || bySize && price == extreme) {
            return false;
        }
        final long distance = isSell(order) ? extreme - price : price - extreme;
        final long size = bySize ? Math.abs(extreme) : extreme;
        final long points = specials.get(order, SpecialTerms.TRAILING);
        final long high = distance < 0 ? 1 : 0;
        final long leftHigh = Math.multiplyHigh(distance, WHOLE) + high * WHOLE;
        final long rightHigh = Math.multiplyHigh(size, points);
        return leftHigh != rightHigh
            ? leftHigh > rightHigh
            : Long.compareUnsigned(distance * WHOLE, size * points) >= 0;
    }

    private PriceTriggers triggers(final int order) {
        return isRising(type(order), orders.side(order)) ? rising : falling;
    }

    private long key(final int order, final long price) {
        return isRising(type(order), orders.side(order)) ? ~price : price;
    }

    private static boolean isRising(final int type, final int side) {
        final boolean takesProfit =
            type == OrderType.MARKET_IF_TOUCHED.value() || type == OrderType.LIMIT_IF_TOUCHED.value();
        return side == Side.BUY.value() != takesProfit;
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

    /** Told of elected stops. */
    @FunctionalInterface
    public interface Elected {
        /**
         * A trade elected a stop, which is no longer among them.
         *
         * @param order its slot; still parked.
         */
        void elected(int order);
    }
}
