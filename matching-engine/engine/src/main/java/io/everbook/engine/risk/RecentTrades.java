package io.everbook.engine.risk;

import io.everbook.api.SetBustWindow;
import io.everbook.engine.table.Invariant;
import io.everbook.engine.table.RowRing;
import io.everbook.engine.table.Words;
import org.agrona.BitUtil;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The window of trades that can be busted (BST-1, BST-2): 72 bytes for each, and 32 more where money is kept. Trades
 * are numbered from 0 across the partition, and a trade's row is the lowest 31 bits of its number. Side 0 is the buyer
 * and side 1 the seller. Allocates a page at a time until the window is full.
 *
 * <p>Until a window is set, hash and snapshot have the layout of a single array of 65,536 rows that is overwritten in
 * a circle, as logic versions 1 to 6 require.
 */
public final class RecentTrades {
    /** No such trade. */
    public static final int NONE = -1;
    /** Word: the price, as corrected last. */
    public static final int PRICE = 2;
    /** Word: the quantity. */
    public static final int QUANTITY = 3;
    /** Word: the buyer's order; the seller's is next. */
    public static final int BUY_ORDER = 4;
    /** Word: slot of the buyer's session in the upper half, key of the account in the lower; the seller's is next. */
    public static final int BUYER = 6;

    /** Word: the trade's id in its instrument. It is negated once the trade is busted, and then written as 0. */
    private static final int ID = 0;
    /** Word: the instrument's slot, and the flags {@link #UNSETTLED} and {@link #BASE_FEE}. */
    private static final int INSTRUMENT = 1;
    private static final int LINKS = 8;
    private static final long UNSETTLED = 1L << Integer.SIZE;
    /** The buyer's rate in the quote asset is 0, and its word holds the fee in the base asset instead. */
    private static final long BASE_FEE = UNSETTLED << 1;
    private static final int RATE = 2;
    private static final int FEE_WORDS = 4;
    private static final int DEFAULT = SetBustWindow.DEFAULT_TRADES;
    private static final int MIN_FEE_ROWS = 1024;

    private final RowRing rows = new RowRing(LINKS + 1, DEFAULT);
    private final RowRing fees = new RowRing(FEE_WORDS, DEFAULT);
    private final transient TradeLinks links = new TradeLinks();
    private int window = DEFAULT;
    private boolean isWindowSet;
    private long count;
    /** Trades below this number had left the window when it last changed. */
    private long floor;
    /** How many rows of fees the default layout has; 0 until a fee is noted. */
    private int feeRows;

    RecentTrades() {
    }

    /** {@return how many trades were ever added} */
    public long count() {
        return count;
    }

    /** {@return the number of the oldest trade in the window} */
    public long oldest() {
        return Math.max(floor, count - window);
    }

    /** {@return the number of the trade in a row} */
    public long number(final int row) {
        return count - row(count - row);
    }

    private static int row(final long number) {
        return (int) number & Integer.MAX_VALUE;
    }

    /**
     * Sets how many trades are kept.
     *
     * @param trades at least 1.
     */
    public void window(final int trades) {
        floor = oldest();
        window = trades;
        isWindowSet = true;
        rows.resize(trades, oldest(), count);
        fees.resize(trades, oldest(), count);
    }

    /**
     * {@return the row of a new trade, whose id must be the highest of its instrument's slot}
     *
     * @param tradeId the trade's id in its instrument.
     * @param price in price units.
     * @param quantity in quantity units.
     */
    public int add(final int instrument, final long tradeId, final long price, final long quantity) {
        final long[] page = rows.claim(count);
        final int at = rows.offset(count);
        page[at + ID] = tradeId;
        page[at + INSTRUMENT] = instrument;
        page[at + PRICE] = price;
        page[at + QUANTITY] = quantity;
        page[at + LINKS] = links.add(instrument, count);
        return row(count++);
    }

    /** {@return the id of the trade in a row} */
    public long tradeId(final int row) {
        return Math.abs(get(row, ID));
    }

    /** Notes the order and the owner of both sides, beginning with the given side. */
    public void parties(
        final int row, final int side, final long orderId, final long owner, final long otherOrderId,
        final long otherOwner) {
        final long[] page = rows.edit(row);
        final int at = rows.offset(row);
        page[at + BUY_ORDER + side] = orderId;
        page[at + BUYER + side] = owner;
        page[at + BUY_ORDER + 1 - side] = otherOrderId;
        page[at + BUYER + 1 - side] = otherOwner;
    }

    /**
     * {@return the row of a trade, or {@link #NONE} if it is busted or outside the window}
     *
     * @param instrument the instrument's slot.
     * @param tradeId    the trade's id in its instrument.
     */
    public int find(final int instrument, final long tradeId) {
        long number = links.latest(instrument);
        while (isAtLeast(number, tradeId)) {
            final int row = row(number);
            if (Math.abs(get(row, ID)) == tradeId) {
                return get(row, ID) > 0 ? row : NONE;
            }
            final long earlier = number - TradeLinks.toEarlier(get(row, LINKS));
            number = isAtLeast(earlier, tradeId) ? earlier : number - TradeLinks.toPrevious(get(row, LINKS));
        }
        return NONE;
    }

    private boolean isAtLeast(final long number, final long tradeId) {
        return number >= oldest() && Math.abs(get(row(number), ID)) >= tradeId;
    }

    /**
     * {@return a word of a trade}
     *
     * @param word one of the constants.
     */
    public long get(final int row, final int word) {
        return rows.page(row)[rows.offset(row) + word];
    }

    /**
     * Writes a word of a trade.
     *
     * @param word one of the constants.
     */
    public void set(final int row, final int word, final long value) {
        rows.edit(row)[rows.offset(row) + word] = value;
    }

    /** Marks a trade as busted. It keeps its place in the window. */
    public void bust(final int row) {
        set(row, ID, -get(row, ID));
    }

    /** {@return false if the trade's postings were taken back (AST-3)} */
    public boolean isSettled(final int row) {
        return (get(row, INSTRUMENT) & UNSETTLED) == 0;
    }

    /**
     * Notes whether the trade's postings stand.
     *
     * @param settled false if they were taken back.
     */
    public void settled(final int row, final boolean settled) {
        set(row, INSTRUMENT, get(row, INSTRUMENT) & ~UNSETTLED | (settled ? 0 : UNSETTLED));
    }

    /**
     * {@return the fee of one side}
     *
     * @param side 0 for the buyer, 1 for the seller.
     */
    public long fee(final int row, final int side) {
        return feeWord(row, side);
    }

    /**
     * {@return the rate at which one side was charged}
     *
     * @param side 0 for the buyer, 1 for the seller.
     */
    public int rate(final int row, final int side) {
        return side == 0 && hasBaseFee(row) ? 0 : (int) feeWord(row, RATE + side);
    }

    /** {@return the buyer's fee in the base asset (FEE-2), which is posted for as long as the trade is} */
    public long baseFee(final int row) {
        return hasBaseFee(row) ? feeWord(row, RATE) : 0;
    }

    /**
     * Notes the buyer's fee in the base asset, after {@link #charge}.
     *
     * @param fee in units of the base asset.
     */
    public void chargeBase(final int row, final long fee) {
        set(row, INSTRUMENT, get(row, INSTRUMENT) | BASE_FEE);
        fees.edit(row)[fees.offset(row) + RATE] = fee;
    }

    private boolean hasBaseFee(final int row) {
        return (get(row, INSTRUMENT) & BASE_FEE) != 0;
    }

    private long feeWord(final long number, final int word) {
        final long[] page = fees.page(number);
        return page == null ? 0 : page[fees.offset(number) + word];
    }

    /**
     * Notes the fee of one side. Once any trade is charged, both sides of every later trade must be.
     *
     * @param side 0 for the buyer, 1 for the seller.
     * @param fee negative for a rebate.
     * @param rate in millionths.
     */
    public void charge(final int row, final int side, final long fee, final int rate) {
        final long[] page = row == row(count - 1) ? fees.claim(row) : fees.edit(row);
        page[fees.offset(row) + side] = fee;
        if (side != 0 || !hasBaseFee(row)) {
            page[fees.offset(row) + RATE + side] = rate;
        }
        if (feeRows < DEFAULT && row % DEFAULT >= feeRows) {
            feeRows = maxFeeRows();
        }
    }

    private int maxFeeRows() {
        return Math.max(MIN_FEE_ROWS, BitUtil.findNextPositivePowerOfTwo((int) Math.min(count, DEFAULT)));
    }

    private int size() {
        return (int) (count - oldest());
    }

    /** Returns the number of the trade that is written at a place. */
    private long numberAt(final int place) {
        return oldest() + (isWindowSet ? place : Math.floorMod(place - oldest(), DEFAULT));
    }

    /** Writes the window for hash and snapshot. A negative first word marks a window that was set. */
    public void write(final LongConsumer out) {
        if (isWindowSet) {
            out.accept(-window);
            out.accept(oldest());
        }
        out.accept(count);
        for (int place = 0; place < size(); place++) {
            writeTrade(numberAt(place), out);
        }
        final int charged = isWindowSet && feeRows > 0 ? size() : feeRows;
        out.accept(charged * FEE_WORDS);
        for (int place = 0; place < charged; place++) {
            final long number = numberAt(place);
            for (int word = 0; word < FEE_WORDS; word++) {
                out.accept(feeWord(number, word));
            }
        }
    }

    private void writeTrade(final long number, final LongConsumer out) {
        final long[] page = rows.page(number);
        final int at = rows.offset(number);
        out.accept(Math.max(0, page[at + ID]));
        for (int word = INSTRUMENT; word < LINKS; word++) {
            out.accept(page[at + word]);
        }
    }

    /**
     * Reads what was written into an empty window, given how many instruments, sessions and accounts there are.
     *
     * @param instruments the bound of instrument slots.
     * @param sessions the bound of session slots.
     * @param accounts the highest account key.
     */
    public void read(final LongSupplier in, final int instruments, final int sessions, final int accounts) {
        readCounts(in);
        for (int place = 0; place < size(); place++) {
            final int row = row(numberAt(place));
            readWords(rows, row, LINKS, in);
            final long instrument = get(row, INSTRUMENT) & ~(UNSETTLED | BASE_FEE);
            Invariant.atLeast("a trade's id", 0, get(row, ID));
            Invariant.that(instrument >= 0 && instrument < instruments, "a trade's instrument", instrument);
            checkParty(get(row, BUYER), sessions, accounts);
            checkParty(get(row, BUYER + 1), sessions, accounts);
        }
        readFees(in);
        for (long number = oldest(); number < count; number++) {
            if (get(row(number), ID) != 0) {
                set(row(number), LINKS, links.add((int) get(row(number), INSTRUMENT), number));
            }
        }
    }

    private void readCounts(final LongSupplier in) {
        final long first = Words.atLeast("the count of trades", in, -SetBustWindow.MAX_TRADES);
        if (first < 0) {
            window((int) -first);
            floor = Words.atLeast("the oldest trade", in, 0);
        }
        count = first < 0 ? Words.atLeast("the count of trades", in, floor) : first;
    }

    private void readFees(final LongSupplier in) {
        final int words = Words.within("the count of fees", in, 0, (isWindowSet ? size() : maxFeeRows()) * FEE_WORDS);
        Invariant.that(words % FEE_WORDS == 0, "the count of fees", words);
        feeRows = words / FEE_WORDS;
        for (int place = 0; place < feeRows; place++) {
            readWords(fees, numberAt(place), FEE_WORDS, in);
        }
    }

    private static void readWords(final RowRing ring, final long number, final int words, final LongSupplier in) {
        final long[] page = ring.edit(number);
        for (int word = 0; word < words; word++) {
            page[ring.offset(number) + word] = in.getAsLong();
        }
    }

    private static void checkParty(final long party, final int sessions, final int accounts) {
        Invariant.that(party >>> Integer.SIZE < sessions, "a trade's session", party);
        Invariant.that((int) party >= 0 && (int) party <= accounts, "a trade's account", party);
    }
}
