package io.everbook.engine.book;

import org.agrona.UnsafeApi;

/**
 * Stores the fields of orders, in two adjacent cache lines per order. The first has everything that matching needs:
 * <pre>
 *   word 0  price            word 4  client order id, low
 *   word 1  open quantity    word 5  slots of session, instrument and account
 *   word 2  total quantity   word 6  entry number
 *   word 3  client id, high  word 7  generation 24, level 24, side 2, time in force 4, one bit for each trait
 * </pre>
 * Word 5 holds the session (20 bits), the instrument (20 bits) and the account (24 bits). The second line holds the
 * order's funds. The additional fields of special orders are in {@link SpecialTerms}. {@link OrderSlab} tracks which
 * rows are in use.
 *
 * <p>The links of an order to its neighbours in a level, or to the next free slot, are in a table of 8 bytes per order.
 * That table mostly stays in the cache, whereas writing to the neighbours' rows would cost a cancel a second miss.
 */
public abstract class OrderRows extends OffHeapTable {
    /** No slot. */
    public static final int NONE = -1;

    /** Trait: it must not trade at entry. */
    public static final long POST_ONLY = 1L << 54;
    /** Trait: it has no limit. */
    public static final long MARKET = 1L << 55;
    /** Trait: the order rests in a book. */
    public static final long RESTING = 1L << 57;
    /** Trait: it has {@link SpecialTerms}. */
    public static final long SPECIAL = 1L << 58;
    /** Trait: the order is hidden, and ranks after all displayed orders at its price (HID-1). */
    public static final long HIDDEN = 1L << 59;
    /** Trait: it is one side of a quote. */
    public static final long QUOTE = 1L << 60;
    /** Trait: the order is deactivated, and its owner has not been notified yet (SEQ-5). */
    public static final long WITHDRAWN = 1L << 61;
    /** Trait: it is parked off its instrument's book. */
    public static final long PARKED = 1L << 62;
    /** Trait: it is among the stops that the next trade may trigger. */
    public static final long ARMED = 1L << 63;

    private static final int PRICE = 0;
    private static final int LEAVES = 8;
    private static final int QUANTITY = 16;
    private static final int CLIENT_HIGH = 24;
    private static final int CLIENT_LOW = 32;
    private static final int OWNER = 40;
    private static final int ENTRY = 48;
    static final int TRAITS = 56;
    private static final int FUNDS = 64;
    private static final int LENGTH = 128;
    private static final int NEXT = 0;
    private static final int PREVIOUS = 4;
    static final long MASK_24 = (1 << 24) - 1;
    private static final int LEVEL_SHIFT = 24;
    private static final int SIDE_SHIFT = 48;
    private static final int TIF_SHIFT = 50;
    static final long LIVE = 1L << 56;
    private static final long MASK_20 = (1 << 20) - 1;
    private static final int SESSION_SHIFT = 44;
    private static final int INSTRUMENT_SHIFT = 24;

    private final OffHeapTable links;
    /** Keeps the compiler from removing the loads of {@link #loadAhead}. */
    private long loaded;

    OrderRows(final int rows) {
        super(rows, LENGTH);
        links = new OffHeapTable(rows, Long.BYTES);
    }

    final void growRows(final int rows) {
        grow(rows);
        links.grow(rows);
    }

    final void expectRows(final int rows) {
        expect(rows);
        links.expect(rows);
    }

    /**
     * Reads a word of an order's funds.
     *
     * @param word from 0 to 7.
     * @return the value that was last written for this slot, or 0.
     */
    public final long funds(final int slot, final int word) {
        return get(slot, FUNDS + word * Long.BYTES);
    }

    /**
     * Writes a word of an order's funds.
     *
     * @param word from 0 to 7.
     */
    public final void funds(final int slot, final int word, final long value) {
        put(slot, FUNDS + word * Long.BYTES, value);
    }

    /**
     * Starts to load all that closing an order reads, so that the cache misses overlap. It changes nothing.
     *
     * @param slot below {@link OrderSlab#used()}.
     */
    public final void loadAhead(final int slot) {
        loaded += get(slot, TRAITS) + get(slot, FUNDS) + next(slot);
    }

    /** Returns a number that is higher for an order that was entered later. It is not part of the state. */
    final long entry(final int slot) {
        return get(slot, ENTRY);
    }

    final void entry(final int slot, final long entry) {
        put(slot, ENTRY, entry);
    }

    /**
     * Returns whether a slot holds an order.
     *
     * @param slot below {@link OrderSlab#used()}.
     */
    public final boolean isLive(final int slot) {
        return (get(slot, TRAITS) & LIVE) != 0;
    }

    /**
     * The generation of a slot that is not live.
     *
     * @param slot below {@link OrderSlab#used()}.
     * @return from 1.
     */
    public final int generation(final int slot) {
        return (int) (get(slot, TRAITS) & MASK_24);
    }

    /**
     * Sets the price and quantities of an order.
     *
     * @param price the limit price, or the null value for a market order.
     * @param quantity the total quantity, including the executed quantity.
     * @param leaves the open quantity.
     */
    public final void terms(final int slot, final long price, final long quantity, final long leaves) {
        final long row = at(slot);
        UnsafeApi.putLong(row + PRICE, price);
        UnsafeApi.putLong(row + QUANTITY, quantity);
        UnsafeApi.putLong(row + LEAVES, leaves);
    }

    /**
     * Sets the session, instrument and account of an order.
     *
     * @param account the account's slot plus one; 0: none.
     */
    public final void owner(final int slot, final int session, final int instrument, final int account) {
        put(slot, OWNER, (long) session << SESSION_SHIFT | (long) instrument << INSTRUMENT_SHIFT | account);
    }

    /**
     * Sets the client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     */
    public final void clientId(final int slot, final long high, final long low) {
        final long row = at(slot);
        UnsafeApi.putLong(row + CLIENT_HIGH, high);
        UnsafeApi.putLong(row + CLIENT_LOW, low);
    }

    /**
     * Sets side, time in force and traits of an order.
     *
     * @param slot the slot of the order, just allocated.
     * @param side as a raw schema value.
     * @param timeInForce as a raw schema value.
     * @param traits a combination of the constants of this class.
     */
    public final void traits(final int slot, final int side, final int timeInForce, final long traits) {
        put(slot, TRAITS, get(slot, TRAITS) | (long) side << SIDE_SHIFT | (long) timeInForce << TIF_SHIFT | traits);
    }

    /**
     * Side, time in force and traits of an order in one value.
     *
     * @return 16 bits.
     */
    public final int traits(final int slot) {
        return (int) (get(slot, TRAITS) >>> SIDE_SHIFT);
    }

    /**
     * Sets side, time in force and traits, for an order made from a snapshot.
     *
     * @param slot   the slot of the order, without any.
     * @param traits 16 bits.
     */
    public final void restoreTraits(final int slot, final int traits) {
        put(slot, TRAITS, get(slot, TRAITS) | (long) traits << SIDE_SHIFT);
    }

    /**
     * Returns whether an order has at least one of some traits.
     *
     * @param traits a combination of the constants of this class.
     */
    public final boolean isAnyOf(final int slot, final long traits) {
        return (get(slot, TRAITS) & traits) != 0;
    }

    /**
     * Gives an order traits.
     *
     * @param traits a combination of the constants of this class.
     */
    public final void set(final int slot, final long traits) {
        put(slot, TRAITS, get(slot, TRAITS) | traits);
    }

    /**
     * Takes traits from an order.
     *
     * @param traits a combination of the constants of this class.
     */
    public final void clear(final int slot, final long traits) {
        put(slot, TRAITS, get(slot, TRAITS) & ~traits);
    }

    /**
     * Changes the time in force of an order.
     *
     * @param timeInForce as a raw schema value.
     */
    public final void timeInForce(final int slot, final int timeInForce) {
        put(slot, TRAITS, get(slot, TRAITS) & ~(15L << TIF_SHIFT) | (long) timeInForce << TIF_SHIFT);
    }

    /**
     * The price of an order.
     *
     * @return in price units; the null value on a market order.
     */
    public final long price(final int slot) {
        return get(slot, PRICE);
    }

    /**
     * The open quantity of an order.
     *
     * @return in quantity units.
     */
    public final long leaves(final int slot) {
        return get(slot, LEAVES);
    }

    /**
     * Returns the total quantity of an order, including the executed quantity.
     *
     * @return in quantity units.
     */
    public final long quantity(final int slot) {
        return get(slot, QUANTITY);
    }

    /**
     * The quantity of an order that has filled.
     *
     * @return in quantity units.
     */
    public final long executed(final int slot) {
        return quantity(slot) - leaves(slot);
    }

    /** Takes a fill off the open quantity. */
    public final void fill(final int slot, final long quantity) {
        put(slot, LEAVES, get(slot, LEAVES) - quantity);
    }

    /**
     * The first half of the client order id.
     *
     * @return eight bytes.
     */
    public final long clientIdHigh(final int slot) {
        return get(slot, CLIENT_HIGH);
    }

    /**
     * The second half of the client order id.
     *
     * @return eight bytes.
     */
    public final long clientIdLow(final int slot) {
        return get(slot, CLIENT_LOW);
    }

    /** The slot of the session that owns an order. */
    public final int session(final int slot) {
        return (int) (get(slot, OWNER) >>> SESSION_SHIFT);
    }

    /**
     * The account that an order is for.
     *
     * @return the account's slot plus one; 0: none.
     */
    public final int account(final int slot) {
        return (int) (get(slot, OWNER) & MASK_24);
    }

    public final int instrument(final int slot) {
        return (int) (get(slot, OWNER) >>> INSTRUMENT_SHIFT & MASK_20);
    }

    /**
     * The side of an order.
     *
     * @return as a raw schema value.
     */
    public final int side(final int slot) {
        return (int) (get(slot, TRAITS) >>> SIDE_SHIFT) & 3;
    }

    /**
     * The time in force of an order.
     *
     * @return as a raw schema value.
     */
    public final int timeInForce(final int slot) {
        return (int) (get(slot, TRAITS) >>> TIF_SHIFT) & 15;
    }

    /**
     * Returns whether an order is post-only.
     *
     * @return whether it must not trade at entry.
     */
    public final boolean isPostOnly(final int slot) {
        return (get(slot, TRAITS) & POST_ONLY) != 0;
    }

    /** Returns whether an order has no limit. */
    public final boolean isMarket(final int slot) {
        return (get(slot, TRAITS) & MARKET) != 0;
    }

    final int level(final int slot) {
        return (int) (get(slot, TRAITS) >>> LEVEL_SHIFT & MASK_24);
    }

    final void level(final int slot, final int level) {
        put(slot, TRAITS, get(slot, TRAITS) & ~(MASK_24 << LEVEL_SHIFT) | (long) level << LEVEL_SHIFT);
    }

    final int next(final int slot) {
        return links.getInt(slot, NEXT);
    }

    final int previous(final int slot) {
        return links.getInt(slot, PREVIOUS);
    }

    final void links(final int slot, final int next, final int previous) {
        next(slot, next);
        previous(slot, previous);
    }

    final void next(final int slot, final int next) {
        links.putInt(slot, NEXT, next);
    }

    final void previous(final int slot, final int previous) {
        links.putInt(slot, PREVIOUS, previous);
    }
}
