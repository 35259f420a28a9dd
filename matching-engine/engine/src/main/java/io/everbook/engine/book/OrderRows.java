package io.everbook.engine.book;

import org.agrona.UnsafeApi;

import java.nio.ByteOrder;

import static io.everbook.engine.book.OrderRow.ENTRY;
import static io.everbook.engine.book.OrderRow.MASK_24;
import static io.everbook.engine.book.OrderRow.SIDE_SHIFT;
import static io.everbook.engine.book.OrderRow.TIF_SHIFT;
import static io.everbook.engine.book.OrderRow.TRAITS;

/**
 * Stores orders by slot, each as an {@link OrderRow}. The additional fields of special orders are in
 * {@link SpecialTerms}. {@link OrderSlab} tracks which rows are in use.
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

    /** These bits say which indexes have a live order. They lie in its generation, and are not part of the state. */
    static final long HASHED = 1;
    static final long LEFT_BACKLOG = 1 << 1;
    static final long IN_SESSION_INDEX = 1 << 2;
    static final long IN_ACCOUNT_INDEX = 1 << 3;

    static final long LIVE = 1L << 56;

    private static final int ROW_SHIFT = Integer.numberOfTrailingZeros(OrderRow.LENGTH);
    private static final int NEXT = 0;
    private static final int PREVIOUS = 4;
    private static final int HIGHEST_BYTE = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? Long.BYTES - 1 : 0;

    private final Links links;
    /** Keeps the compiler from removing the loads of {@link #loadAhead}. */
    private long loaded;

    OrderRows(final int rows) {
        super(rows, OrderRow.LENGTH);
        links = new Links(rows);
    }

    @Override
    final int rowShift() {
        return ROW_SHIFT;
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
     * @param word from 0 to 6.
     * @return the value that was last written for this slot, or 0.
     */
    public final long funds(final int slot, final int word) {
        return OrderRow.funds(at(slot), word);
    }

    /**
     * Writes a word of an order's funds.
     *
     * @param word from 0 to 6.
     */
    public final void funds(final int slot, final int word, final long value) {
        OrderRow.funds(edit(slot), word, value);
    }

    /**
     * Starts to load all that closing an order reads, so that the cache misses overlap. It changes nothing.
     *
     * @param slot below {@link OrderSlab#used()}.
     */
    public final void loadAhead(final int slot) {
        final long row = at(slot);
        loaded += OrderRow.price(row) + OrderRow.funds(row, 0) + next(slot);
    }

    /**
     * Starts to fetch both lines of a row without waiting for them, as {@link ClientOrderSegment#touch} does. It writes
     * the highest bytes of the two numbers, which are always 0, so a snapshot need not save the row first.
     */
    public final void touch(final int slot) {
        final long row = at(slot);
        UnsafeApi.putByte(row + OrderRow.NUMBER + HIGHEST_BYTE, (byte) 0);
        UnsafeApi.putByte(row + ENTRY + HIGHEST_BYTE, (byte) 0);
    }

    /** {@return the number of a slot's current or last order} */
    public final long number(final int slot) {
        return OrderRow.number(at(slot));
    }

    /** {@return the address of an order's row for reading} It is valid until an order is allocated. */
    public final long row(final int slot) {
        return at(slot);
    }

    /** {@return the same address for writing} It is valid until an order is allocated or the command ends. */
    public final long editRow(final int slot) {
        return edit(slot);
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
        OrderRow.terms(edit(slot), price, quantity, leaves);
    }

    /**
     * Sets the session, instrument and account of an order.
     *
     * @param account the account's slot plus one; 0: none.
     */
    public final void owner(final int slot, final int session, final int instrument, final int account) {
        OrderRow.owner(edit(slot), session, instrument, account);
    }

    /**
     * Sets the client order id.
     *
     * @param high the first eight bytes.
     * @param low the last eight bytes.
     */
    public final void clientId(final int slot, final long high, final long low) {
        OrderRow.clientId(edit(slot), high, low);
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
        return OrderRow.isAnyOf(at(slot), traits);
    }

    /**
     * Gives an order traits.
     *
     * @param traits a combination of the constants of this class.
     */
    public final void set(final int slot, final long traits) {
        OrderRow.set(edit(slot), traits);
    }

    /**
     * Takes traits from an order.
     *
     * @param traits a combination of the constants of this class.
     */
    public final void clear(final int slot, final long traits) {
        OrderRow.clear(edit(slot), traits);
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
        return OrderRow.price(at(slot));
    }

    /**
     * The open quantity of an order.
     *
     * @return in quantity units.
     */
    public final long leaves(final int slot) {
        return OrderRow.leaves(at(slot));
    }

    /**
     * Returns the total quantity of an order, including the executed quantity.
     *
     * @return in quantity units.
     */
    public final long quantity(final int slot) {
        return OrderRow.quantity(at(slot));
    }

    /**
     * The quantity of an order that has filled.
     *
     * @return in quantity units.
     */
    public final long executed(final int slot) {
        return OrderRow.executed(at(slot));
    }

    /** Takes a fill off the open quantity. */
    public final void fill(final int slot, final long quantity) {
        OrderRow.fill(edit(slot), quantity);
    }

    /**
     * The first half of the client order id.
     *
     * @return eight bytes.
     */
    public final long clientIdHigh(final int slot) {
        return OrderRow.clientIdHigh(at(slot));
    }

    /**
     * The second half of the client order id.
     *
     * @return eight bytes.
     */
    public final long clientIdLow(final int slot) {
        return OrderRow.clientIdLow(at(slot));
    }

    /** The slot of the session that owns an order. */
    public final int session(final int slot) {
        return OrderRow.session(at(slot));
    }

    /**
     * The account that an order is for.
     *
     * @return the account's slot plus one; 0: none.
     */
    public final int account(final int slot) {
        return OrderRow.account(at(slot));
    }

    public final int instrument(final int slot) {
        return OrderRow.instrument(at(slot));
    }

    /**
     * The side of an order.
     *
     * @return as a raw schema value.
     */
    public final int side(final int slot) {
        return OrderRow.side(at(slot));
    }

    /**
     * The time in force of an order.
     *
     * @return as a raw schema value.
     */
    public final int timeInForce(final int slot) {
        return OrderRow.timeInForce(at(slot));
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
        return OrderRow.level(at(slot));
    }

    final void level(final int slot, final int level) {
        OrderRow.level(edit(slot), level);
    }

    final int next(final int slot) {
        return links.getInt(slot, NEXT);
    }

    final int previous(final int slot) {
        return links.getInt(slot, PREVIOUS);
    }

    final void links(final int slot, final int next, final int previous) {
        links.put(slot, 0, (long) previous << Integer.SIZE | Integer.toUnsignedLong(next));
    }

    final void next(final int slot, final int next) {
        links.putInt(slot, NEXT, next);
    }

    final void previous(final int slot, final int previous) {
        links.putInt(slot, PREVIOUS, previous);
    }

    private static final class Links extends OffHeapTable {
        private static final int SHIFT = 3;

        Links(final int rows) {
            super(rows, 1 << SHIFT);
        }

        @Override
        int rowShift() {
            return SHIFT;
        }
    }
}
