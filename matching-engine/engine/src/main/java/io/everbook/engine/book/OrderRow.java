package io.everbook.engine.book;

import static org.agrona.UnsafeApi.getLong;
import static org.agrona.UnsafeApi.putLong;

/**
 * The layout of an order's row, which is two adjacent cache lines. The first has everything that matching needs:
 * <pre>
 *   word 0  price            word 4  client order id, low
 *   word 1  open quantity    word 5  slots of session (20 bits), instrument (20) and account (24)
 *   word 2  total quantity   word 6  order number
 *   word 3  client id, high  word 7  generation 24, level 24, side 2, time in force 4, one bit for each trait
 * </pre>
 * The second has seven words of funds, and the entry number. Each method takes the address that {@link OrderRows#row}
 * or {@link OrderRows#editRow} returns, so that a step that needs several fields finds the row only once.
 */
public final class OrderRow {
    static final int PRICE = 0;
    static final int LEAVES = 8;
    static final int QUANTITY = 16;
    static final int CLIENT_HIGH = 24;
    static final int CLIENT_LOW = 32;
    static final int OWNER = 40;
    static final int NUMBER = 48;
    static final int TRAITS = 56;
    static final int FUNDS = 64;
    static final int ENTRY = 120;
    static final int LENGTH = 128;
    static final long MASK_24 = (1 << 24) - 1;
    static final int LEVEL_SHIFT = 24;
    static final int SIDE_SHIFT = 48;
    static final int TIF_SHIFT = 50;

    private static final int MASK_20 = (1 << 20) - 1;
    private static final int SESSION_SHIFT = 44;
    private static final int INSTRUMENT_SHIFT = 24;

    private OrderRow() {
    }

    public static long price(final long row) {
        return getLong(row + PRICE);
    }

    /** {@return the open quantity} */
    public static long leaves(final long row) {
        return getLong(row + LEAVES);
    }

    /** {@return the total quantity, including the executed quantity} */
    public static long quantity(final long row) {
        return getLong(row + QUANTITY);
    }

    public static long executed(final long row) {
        return getLong(row + QUANTITY) - getLong(row + LEAVES);
    }

    public static long clientIdHigh(final long row) {
        return getLong(row + CLIENT_HIGH);
    }

    public static long clientIdLow(final long row) {
        return getLong(row + CLIENT_LOW);
    }

    /** {@return the slot of the order's session} */
    public static int session(final long row) {
        return (int) (getLong(row + OWNER) >>> SESSION_SHIFT);
    }

    /** {@return the slot of the order's instrument} */
    public static int instrument(final long row) {
        return (int) (getLong(row + OWNER) >>> INSTRUMENT_SHIFT) & MASK_20;
    }

    /** {@return the key of the order's account, or 0} */
    public static int account(final long row) {
        return (int) (getLong(row + OWNER) & MASK_24);
    }

    /** {@return the number of the row's current or last order} */
    public static long number(final long row) {
        return getLong(row + NUMBER);
    }

    public static int side(final long row) {
        return (int) (getLong(row + TRAITS) >>> SIDE_SHIFT) & 3;
    }

    public static int timeInForce(final long row) {
        return (int) (getLong(row + TRAITS) >>> TIF_SHIFT) & 15;
    }

    /** {@return whether the order has at least one of some traits} */
    public static boolean isAnyOf(final long row, final long traits) {
        return (getLong(row + TRAITS) & traits) != 0;
    }

    /** {@return a word of the funds, from 0 to 6} */
    public static long funds(final long row, final int word) {
        return getLong(row + FUNDS + word * Long.BYTES);
    }

    /** Writes a word of the funds. */
    public static void funds(final long row, final int word, final long value) {
        putLong(row + FUNDS + word * Long.BYTES, value);
    }

    /** Sets the price, which is the null value for a market order, and the total and open quantities. */
    public static void terms(final long row, final long price, final long quantity, final long leaves) {
        putLong(row + PRICE, price);
        putLong(row + QUANTITY, quantity);
        putLong(row + LEAVES, leaves);
    }

    /** Sets the slots of the session and the instrument, and the account's key. */
    public static void owner(final long row, final int session, final int instrument, final int account) {
        putLong(row + OWNER, (long) session << SESSION_SHIFT | (long) instrument << INSTRUMENT_SHIFT | account);
    }

    /** Sets the client order id. */
    public static void clientId(final long row, final long high, final long low) {
        putLong(row + CLIENT_HIGH, high);
        putLong(row + CLIENT_LOW, low);
    }

    /** Sets the side, time in force and traits of an order that has just been allocated. */
    public static void traits(final long row, final int side, final int timeInForce, final long traits) {
        putLong(row + TRAITS, OrderRows.LIVE | (long) side << SIDE_SHIFT | (long) timeInForce << TIF_SHIFT | traits);
    }

    static void set(final long row, final long traits) {
        putLong(row + TRAITS, getLong(row + TRAITS) | traits);
    }

    static void clear(final long row, final long traits) {
        putLong(row + TRAITS, getLong(row + TRAITS) & ~traits);
    }

    static void fill(final long row, final long quantity) {
        putLong(row + LEAVES, getLong(row + LEAVES) - quantity);
    }

    static int level(final long row) {
        return (int) (getLong(row + TRAITS) >>> LEVEL_SHIFT & MASK_24);
    }

    static void level(final long row, final int level) {
        putLong(row + TRAITS, getLong(row + TRAITS) & ~(MASK_24 << LEVEL_SHIFT) | (long) level << LEVEL_SHIFT);
    }
}
