package io.everbook.engine.book;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

/**
 * The state of one instrument: filters (INS-1), rules, trading state (STA-1), scheduled transition, counters, last
 * price and order book.
 */
public final class Instrument {
    private static final long NO_PRICE = InstrumentRules.NO_PRICE;

    private final int slot;
    private final int id;
    private final Book book;
    private final transient Stops stops;
    private final PeggedOrders pegged;
    private final Breaker breaker = new Breaker();
    private final AuctionBounds auctionBounds = new AuctionBounds();
    private final long[] settings = new long[KeyedSetting.ALL.size()];
    private Filters filters;
    private transient Grid ticks;
    private transient Grid lots;
    private InstrumentRules rules = InstrumentRules.NONE;
    private InstrumentTerms terms = InstrumentTerms.NONE;
    private Ownership ownership;
    private boolean cleared;
    private boolean hasTerms;
    private InstrumentState state;
    private boolean collecting;
    private boolean removed;
    private boolean frozen;
    private boolean mayHaveProtectedOrders;
    private long lastTradeId;
    private long lastPreventedId;
    private long lastPrice = NO_PRICE;
    private long scheduledNs;
    private InstrumentState scheduled = InstrumentState.NULL_VAL;
    private long indicativeNs;

    Instrument(
        final int slot,
        final int id,
        final Filters filters,
        final InstrumentState state,
        final Book book,
        final Stops stops,
        final PeggedOrders pegged) {
        this.slot = slot;
        this.id = id;
        filters(filters);
        state(state);
        this.book = book;
        this.stops = stops;
        this.pegged = pegged;
    }

    /**
     * The filters an instrument is defined with.
     *
     * @param tickSize of which every price is a multiple, above 0.
     * @param lotSize of which every quantity is a multiple, above 0.
     * @param minPrice inclusive.
     * @param maxPrice inclusive.
     * @param minQuantity inclusive, above 0.
     * @param maxQuantity inclusive.
     */
    public record Filters(
        long tickSize, long lotSize, long minPrice, long maxPrice, long minQuantity, long maxQuantity) {
        /**
         * Returns whether the filters make sense.
         *
         * @return whether each is in its range and none excludes everything.
         */
        public boolean isValid() {
            return tickSize > 0 && lotSize > 0 && minQuantity > 0 && minPrice <= maxPrice && minQuantity <= maxQuantity;
        }
    }

    /** {@return its place among the instruments in the order of their definition, from 0} */
    public int slot() {
        return slot;
    }

    /** {@return its id, above 0} */
    public int id() {
        return id;
    }

    /** {@return the tick size, lot size and ranges} */
    public Filters filters() {
        return filters;
    }

    /** Replaces the filters. */
    public void filters(final Filters changed) {
        filters = changed;
        ticks = new Grid(changed.tickSize);
        lots = new Grid(changed.lotSize);
    }

    /** {@return the trading rules, such as bands and the allocation method} */
    public InstrumentRules rules() {
        return rules;
    }

    /** Replaces the trading rules. */
    public void rules(final InstrumentRules changed) {
        rules = changed;
    }

    /** {@return the value of a keyed setting, or its default} */
    public long setting(final KeyedSetting setting) {
        final long value = settings[setting.ordinal()];
        return value != 0 ? value : setting.usual();
    }

    void setting(final KeyedSetting setting, final long value) {
        settings[setting.ordinal()] = value;
    }

    /** {@return the scale, the tick table and the auction price options} */
    public InstrumentTerms terms() {
        return terms;
    }

    /** Replaces the terms. */
    public void terms(final InstrumentTerms changed) {
        terms = changed;
        hasTerms = true;
    }

    /** {@return whether terms were ever set; other instruments skip the code for them} */
    public boolean hasTerms() {
        return hasTerms;
    }

    /** {@return its pegged orders that move with the market} */
    public PeggedOrders followers() {
        return pegged;
    }

    /** {@return whether it has a paused task, so that nothing else may change it or its book (WRK-2)} */
    public boolean isFrozen() {
        return frozen;
    }

    /** Sets whether it has a paused task. */
    public void frozen(final boolean isFrozen) {
        frozen = isFrozen;
    }

    /** {@return false if no protection covers orders here} It only saves look-ups, and is not part of the state. */
    public boolean mayHaveProtectedOrders() {
        return mayHaveProtectedOrders;
    }

    /** Notes that a session's market-maker protection covers its limit orders here (MMP-2). */
    public void expectProtectedOrders() {
        mayHaveProtectedOrders = true;
    }

    /** {@return its stops, indexed by what triggers them} */
    public Stops stops() {
        return stops;
    }

    /** {@return the window of its circuit breaker} */
    public Breaker breaker() {
        return breaker;
    }

    /** {@return whether it has a circuit breaker that may trip at that time} */
    public boolean hasBreakerAt(final long timeNs) {
        return rules.breakerBand() > 0 && auctionBounds.mayStart(timeNs);
    }

    /** {@return what limits its auctions} */
    public AuctionBounds auctionBounds() {
        return auctionBounds;
    }

    /** {@return whether it was removed; its slot and id stay taken} */
    public boolean isRemoved() {
        return removed;
    }

    public void remove() {
        removed = true;
    }

    /**
     * The price of its last trade.
     *
     * @return {@link InstrumentRules#NO_PRICE} before the first.
     */
    public long lastPrice() {
        return lastPrice;
    }

    /** Notes a trade's price. */
    public void lastPrice(final long price) {
        lastPrice = price;
    }

    /** {@return the reference price (BND-1): an extension's mark, else the last or static price, else none} */
    public long reference() {
        final long mark = ownership == null ? NO_PRICE : ownership.price(SpecialTerms.ON_MARK);
        return mark != NO_PRICE ? mark : triggerPrice(0);
    }

    /**
     * Returns the price that stops are compared with.
     *
     * @param trigger one of {@link SpecialTerms#TRIGGERS}, or 0 for the last trade or else the static price.
     * @return the price, or the null price.
     */
    public long triggerPrice(final int trigger) {
        if (trigger != 0) {
            return ownership.price(trigger);
        }
        return lastPrice != NO_PRICE ? lastPrice : rules.staticPrice();
    }

    /** {@return the extension that owns it, or null} */
    public Ownership ownership() {
        return ownership;
    }

    /** Gives it to an extension. */
    public void ownership(final Ownership owner) {
        ownership = owner;
        cleared = owner.clears();
    }

    /** {@return whether an extension checks and settles its orders in place of the risk policy} */
    public boolean isCleared() {
        return cleared;
    }

    /**
     * The id of its last prevented match.
     *
     * @return 0 before the first.
     */
    public long lastPreventedId() {
        return lastPreventedId;
    }

    /** Sets the id of its last prevented match. */
    public void lastPreventedId(final long preventedId) {
        lastPreventedId = preventedId;
    }

    /**
     * When it moves to its scheduled state.
     *
     * @return engine time; 0: nothing is scheduled.
     */
    public long scheduledNs() {
        return scheduledNs;
    }

    /**
     * The state that it is scheduled to move to.
     *
     * @return NULL_VAL if nothing is scheduled.
     */
    public InstrumentState scheduled() {
        return scheduled;
    }

    /**
     * Schedules a state transition.
     *
     * @param timeNs engine time; 0 for none.
     * @param next the state; NULL_VAL for none.
     */
    public void schedule(final long timeNs, final InstrumentState next) {
        scheduledNs = timeNs;
        scheduled = next;
    }

    /**
     * Returns the time of the next indicative price.
     *
     * @return engine time; 0: never.
     */
    public long indicativeNs() {
        return indicativeNs;
    }

    /**
     * Sets the time of the next indicative price.
     *
     * @param timeNs engine time; 0: never.
     */
    public void indicativeNs(final long timeNs) {
        indicativeNs = timeNs;
    }

    /** {@return its order book} */
    public Book book() {
        return book;
    }

    /** {@return its trading state} */
    public InstrumentState state() {
        return state;
    }

    /**
     * Moves it to another state.
     *
     * @param state to enter.
     */
    public void state(final InstrumentState state) {
        this.state = state;
        collecting = isCollecting(state);
    }

    /**
     * Returns whether it collects orders for an auction.
     *
     * @return whether its state is PRE_OPEN or an auction.
     */
    public boolean isCollecting() {
        return collecting;
    }

    /**
     * Returns whether a state collects orders for an auction.
     *
     * @return whether it is PRE_OPEN or an auction.
     */
    public static boolean isCollecting(final InstrumentState state) {
        return state == InstrumentState.PRE_OPEN
            || state == InstrumentState.OPENING_AUCTION
            || state == InstrumentState.CLOSING_AUCTION;
    }

    /**
     * Returns whether orders may trade as they come.
     *
     * @return whether its state is CONTINUOUS, LIMIT_ONLY or POST_ONLY.
     */
    public boolean isMatching() {
        return state == InstrumentState.CONTINUOUS
            || state == InstrumentState.LIMIT_ONLY
            || state == InstrumentState.POST_ONLY;
    }

    /**
     * The id of its last trade.
     *
     * @return 0 before the first.
     */
    public long lastTradeId() {
        return lastTradeId;
    }

    /** Sets the id of its last trade, for one made from a snapshot. */
    public void lastTradeId(final long tradeId) {
        lastTradeId = tradeId;
    }

    /** Counts a trade. */
    public long nextTradeId() {
        return ++lastTradeId;
    }

    /**
     * Checks a price against the tick.
     *
     * @param price in price units.
     * @return NONE if it is on the tick.
     */
    public Reason tickFault(final long price) {
        return (hasTerms ? price % tickAt(price) == 0 : ticks.holds(price)) ? Reason.NONE : Reason.PRICE_OFF_TICK;
    }

    private long tickAt(final long price) {
        return terms.ticks().tickAt(price, filters.tickSize);
    }

    /**
     * {@return the price rounded down to a tick, or up if that would overflow}
     *
     * @param price in price units.
     */
    public long floor(final long price) {
        final long off = Math.floorMod(price, tickAt(price));
        return price - off + (price < off - Long.MAX_VALUE ? tickAt(price) : 0);
    }

    /**
     * {@return the price rounded up to a tick, or down if that would overflow}
     *
     * @param price in price units.
     */
    public long ceiling(final long price) {
        final long off = Math.floorMod(-price, tickAt(price));
        return price + off - (price > Long.MAX_VALUE - off ? tickAt(price) : 0);
    }

    /**
     * {@return the price rounded to a tick, away from the opposite side}
     *
     * @param side the side of the order.
     * @param price in price units.
     */
    public long passive(final int side, final long price) {
        return side == Side.BUY.value() ? floor(price) : ceiling(price);
    }

    /**
     * {@return the price rounded away from the opposite side, and clamped to the price range}
     *
     * @param side the side of the order.
     * @param price in price units.
     */
    public long passiveInRange(final int side, final long price) {
        return passive(side,
            side == Side.BUY.value() ? Math.min(price, filters.maxPrice) : Math.max(price, filters.minPrice));
    }

    /**
     * Checks a quantity against the lot.
     *
     * @param quantity in quantity units.
     * @return NONE if it is whole lots.
     */
    public Reason lotFault(final long quantity) {
        return lots.holds(quantity) ? Reason.NONE : Reason.QUANTITY_OFF_LOT;
    }

    /**
     * Checks a price against the range.
     *
     * @param price in price units.
     * @return NONE if it is within.
     */
    public Reason priceFault(final long price) {
        if (price < filters.minPrice) {
            return Reason.PRICE_BELOW_MINIMUM;
        }
        return price > filters.maxPrice ? Reason.PRICE_ABOVE_MAXIMUM : Reason.NONE;
    }

    /**
     * Checks a quantity against the range.
     *
     * @param quantity in quantity units.
     * @return NONE if it is within.
     */
    public Reason quantityFault(final long quantity) {
        if (quantity < filters.minQuantity) {
            return Reason.QUANTITY_BELOW_MINIMUM;
        }
        return quantity > filters.maxQuantity ? Reason.QUANTITY_ABOVE_MAXIMUM : Reason.NONE;
    }

    /**
     * Returns whether the notional of an order fits.
     *
     * @param price in price units.
     * @param quantity in quantity units.
     * @return NONE if what it moves of either asset fits 63 bits and a sign.
     */
    public Reason notionalFault(final long price, final long quantity) {
        final boolean fits = hasTerms ? terms.quote().fits(price, quantity) && terms.base().fits(1, quantity)
            : Math.multiplyHigh(price, quantity) == (price * quantity) >> 63;
        return fits ? Reason.NONE : Reason.NOTIONAL_OVERFLOW;
    }
}
