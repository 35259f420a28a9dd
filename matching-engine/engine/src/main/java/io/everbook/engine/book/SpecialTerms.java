package io.everbook.engine.book;

import io.everbook.api.PositionTie;
import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.LongTable;
import io.everbook.protocol.Side;

/**
 * Stores the additional fields of special orders in one row each, so that plain orders need no space for them. Rows are
 * found by order slot and are reused. The table allocates only when it grows by a page.
 */
public final class SpecialTerms {
    /** Word: the price that triggers it, or, of a trailing stop, from which it follows; {@link #NONE}: none. */
    public static final int STOP_PRICE = 0;
    /** Word: the display quantity, or {@link #NONE} if the whole order is displayed. */
    public static final int DISPLAY = 1;
    /** Word: the current peak of an iceberg. */
    public static final int PEAK = 2;
    /** Word: the filled quantity of the working order, for the exit of a bracket, which is never an iceberg. */
    public static final int FILLED = PEAK;
    /** Word: how much must fill at once. */
    public static final int MIN_QUANTITY = 3;
    /** Word: when it expires, inclusive; 0: never. */
    public static final int EXPIRE_TIME = 4;
    /** Word: the quote amount, or {@link #NONE} if the order was not entered by amount. */
    public static final int QUOTE_AMOUNT = 5;
    /** Word: how far from the touch it may trade; {@link #NONE}: as far as the band. */
    public static final int PROTECTION = 6;
    /** Word: the best price since a trailing stop began to follow; {@link #NONE}: it does not yet. */
    public static final int EXTREME = 7;
    /** Word: the entry number, which orders stops, repricing pegs and reduce-only orders. */
    public static final int ENTRY = 8;
    /** Word: its order type, as a raw schema value. */
    public static final int TYPE = 9;
    /** Word: basis points of a trailing stop. */
    public static final int TRAILING = 10;
    /** Word: its self-trade mode; {@link #NONE}: the session's. */
    public static final int SELF_TRADE = 11;
    /** Word: slot of the next order of its list, in a ring; {@link #NONE}: it is in none. */
    public static final int NEXT_OF_LIST = 12;
    /** Word: the order's role in its list. */
    public static final int ROLE = 13;
    /** Word: 1 if the remainder rests at the protection price, otherwise 0. */
    public static final int RESTS = 14;
    /**
     * The number of words that every special order has in the hash and the snapshot. The others are included only if it
     * has a flag.
     */
    public static final int WORDS = 15;
    /** Word: a combination of the flags below. */
    public static final int FLAGS = 15;
    /** Word: which price it follows, as a raw schema value. */
    public static final int PEG_PRICE = 16;
    /** Word: what is added to that price. */
    public static final int PEG_OFFSET = 17;
    /** Word: the limit of a repricing peg, or {@link #NONE}. */
    public static final int PEG_LIMIT = 18;
    /** How many words there are. */
    public static final int ROW = 19;

    /** Flag: the order is reduce-only (RED-1). */
    public static final int REDUCES = 1;
    /** Flag: its price moves with the market (PEG-2). */
    public static final int FOLLOWS = 2;
    /** Flag: a trailing stop that begins once the price has gone against it (TRL-2). */
    public static final int STOPS_LOSS = 4;
    /** Flag: the order ends with its position (TPS-4). The exit of a bracket gets it when the working order fills. */
    public static final int TIED = 1 << 3;
    /** Flag: its quantity is the whole position (TPS-2). */
    public static final int WHOLE = 1 << 4;
    /** Flag: it is an exit of a bracket, and has not been triggered (TPS-5). */
    public static final int EXIT = 1 << 5;
    /** Flag: the mark price triggers it (EXT-8). The execution instruction has the same bit. */
    public static final int ON_MARK = 1 << 6;
    /** Flag: the same for the index price. */
    public static final int ON_INDEX = 1 << 7;
    /** Flag: a reduce-only stop is a take-profit, which its type no longer shows once it has triggered. */
    public static final int TAKES_PROFIT = 1 << 8;
    /** Flag: the position of a tied order has ended, and the order is about to be cancelled. */
    public static final int ORPHANED = 1 << 9;
    /** Flag: a reduce-only stop has been triggered, and has not rested as a limit order (TPS-6). */
    public static final int TRIGGERED = 1 << 10;
    /** Flag: such a stop has been parked again, and waits for its turn (TPS-7). */
    public static final int WAITS = 1 << 11;
    /** The flags that replace the last trade as the trigger. */
    public static final int TRIGGERS = ON_MARK | ON_INDEX;

    /** No value. */
    public static final long NONE = Long.MIN_VALUE;

    private final OrderSlab orders;
    private final SlotRows rowOf = new SlotRows(1);
    private final LongTable rows = new LongTable();
    private final transient IntTable freeRows = new IntTable();
    private final transient IntTable icebergs = new IntTable();
    private final StopNodes stopNodes = new StopNodes();
    private final TrailingStops trailingBuys = new TrailingStops(this, stopNodes, false);
    private final TrailingStops trailingSells = new TrailingStops(this, stopNodes, true);
    private int free;
    private int used;

    SpecialTerms(final OrderSlab orders) {
        this.orders = orders;
    }

    /**
     * Makes an order special, without a flag, all its other words {@link #NONE}.
     *
     * @param order the order's slot.
     */
    public void attach(final int order) {
        reserve(order);
        final int row = free > 0 ? freeRows.get(--free) : used++;
        rowOf.set(order, 0, row);
        stopNodes.assign(row, order);
        for (int word = 0; word < ROW; word++) {
            setOfRow(row, word, NONE);
        }
        set(order, FLAGS, 0);
        orders.set(order, OrderSlab.SPECIAL);
    }

    void detach(final int order) {
        set(order, DISPLAY, NONE);
        freeRows.set(free++, row(order));
    }

    void reserve(final int order) {
        rowOf.reserve(order);
    }

    int row(final int order) {
        return rowOf.get(order, 0);
    }

    long getOfRow(final int row, final int word) {
        return rows.get(row * ROW + word);
    }

    void setOfRow(final int row, final int word, final long value) {
        rows.set(row * ROW + word, value);
    }

    StopNodes stopNodes() {
        return stopNodes;
    }

    TrailingStops trailing(final boolean sells) {
        return sells ? trailingSells : trailingBuys;
    }

    /**
     * Reads a word of a special order.
     *
     * @param order the order's slot.
     * @param word one of the constants of this class.
     */
    public long get(final int order, final int word) {
        final int row = row(order);
        return word == EXTREME && stopNodes.trails(row)
            ? trailing(orders.side(order) == Side.SELL.value()).extreme(row)
            : getOfRow(row, word);
    }

    /**
     * Writes a word of a special order. A stop must leave {@link Stops} before the terms that trigger it change.
     *
     * @param order the order's slot.
     * @param word one of the constants of this class.
     */
    public void set(final int order, final int word, final long value) {
        if (word == DISPLAY && value > 0 != get(order, DISPLAY) > 0) {
            icebergs.add(orders.account(order), value > 0 ? 1 : -1);
        }
        setOfRow(row(order), word, value);
    }

    /** {@return how many orders of an account have a display quantity above 0} */
    public int icebergsOf(final int accountKey) {
        return icebergs.get(accountKey);
    }

    /**
     * Adds a special order's words to a hash.
     *
     * @param order the order's slot.
     */
    public void addTo(final int order, final Hasher hasher) {
        for (int word = 0; word < WORDS; word++) {
            hasher.add(get(order, word));
        }
    }

    /**
     * {@return whether an order, special or not, has one of some flags}
     *
     * @param order the order's slot.
     * @param flags of this class, combined.
     */
    public boolean has(final int order, final int flags) {
        return orders.isAnyOf(order, OrderSlab.SPECIAL) && (get(order, FLAGS) & flags) != 0;
    }

    /**
     * Gives a special order a flag.
     *
     * @param order the order's slot.
     * @param flag  one of the constants of this class.
     */
    public void flag(final int order, final int flag) {
        set(order, FLAGS, get(order, FLAGS) | flag);
    }

    /**
     * Takes a flag from a special order.
     *
     * @param order the order's slot.
     * @param flag  one of the constants of this class.
     */
    public void unflag(final int order, final int flag) {
        set(order, FLAGS, get(order, FLAGS) & ~flag);
    }

    /**
     * {@return how an order, special or not, depends on its position}
     *
     * @param order the order's slot.
     */
    public PositionTie tie(final int order) {
        return has(order, WHOLE) ? PositionTie.WHOLE
            : has(order, TIED | EXIT) ? PositionTie.QUANTITY : PositionTie.NONE;
    }

    /**
     * Returns what triggers a stop.
     *
     * @param order the slot of a special order.
     * @return one of {@link #TRIGGERS}, or 0 for the last trade.
     */
    public int trigger(final int order) {
        return (int) get(order, FLAGS) & TRIGGERS;
    }

    /**
     * {@return whether an order has a lower entry number than another}
     *
     * @param order the order's slot.
     * @param other to compare with.
     */
    public boolean isEnteredBefore(final int order, final int other) {
        return get(order, ENTRY) < get(other, ENTRY);
    }
}
