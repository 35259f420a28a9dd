package io.everbook.engine.risk;

import io.everbook.engine.table.Invariant;

import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Stores fee rates per account and instrument (FEE-1), in creation order. The maker rate is in the upper half of a word
 * and the taker rate in the lower half.
 */
public final class FeeRates {
    /** The maximum rate, which is the whole notional. The minimum is its negative. */
    public static final int WHOLE = 1_000_000;
    private static final long LOW_32 = 0xFFFF_FFFFL;

    private final AccountRows rows = new AccountRows(1);
    /** One bit for each kind of key that has ever had rates, so that a search can skip the other kinds. */
    private int kinds;
    private long ofAll;

    FeeRates() {
    }

    /**
     * Returns whether rates make sense.
     *
     * @param maker rate in millionths.
     * @param taker rate in millionths.
     * @return whether each is in its range and both together are not a rebate.
     */
    public static boolean isValid(final int maker, final int taker) {
        return Math.abs((long) maker) <= WHOLE && Math.abs((long) taker) <= WHOLE && maker + taker >= 0;
    }

    /**
     * Extracts the maker rate from packed rates.
     *
     * @param rates both.
     * @return in millionths of the notional.
     */
    public static int maker(final long rates) {
        return (int) (rates >> 32);
    }

    /**
     * Extracts the taker rate from packed rates.
     *
     * @param rates both.
     * @return in millionths of the notional.
     */
    public static int taker(final long rates) {
        return (int) rates;
    }

    /** {@return the higher of the maker and taker rates, and at least 0} */
    public static int highest(final long rates) {
        return Math.max(Math.max(maker(rates), taker(rates)), 0);
    }

    boolean areSet() {
        return rows.count() > 0;
    }

    /**
     * Finds the rates of a new order: those of its account in its instrument, of the account, of the instrument, or
     * those of all.
     *
     * @param account    the account's id; 0: none.
     * @param instrument the instrument's id.
     * @return both rates; 0: it pays nothing.
     */
    public long of(final int account, final int instrument) {
        return kinds <= kind(0, 0) ? ofAll : search(account, instrument);
    }

    private long search(final int account, final int instrument) {
        int at = find(account, instrument);
        at = at == AccountRows.NONE ? find(account, 0) : at;
        at = at == AccountRows.NONE ? find(0, instrument) : at;
        at = at == AccountRows.NONE ? find(0, 0) : at;
        return rows.get(at, 0);
    }

    /**
     * Visits the instruments, including 0, for which an account has rates, in the order in which they were first set.
     *
     * @param visitor returns false to stop
     * @return false if the visitor stopped
     */
    public boolean forEachInstrument(final int account, final int skip, final IntPredicate visitor) {
        int place = 0;
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            if (place++ >= skip && !visitor.test((int) rows.keyOf(row))) {
                return false;
            }
        }
        return true;
    }

    private int find(final int account, final int instrument) {
        return (kinds & kind(account, instrument)) == 0
            ? AccountRows.NONE
            : rows.find(AccountRows.key(account, instrument));
    }

    private static int kind(final int account, final int instrument) {
        return (account == 0 ? 1 : 2) << (instrument == 0 ? 0 : 2);
    }

    void set(final int account, final int instrument, final int maker, final int taker) {
        kinds |= kind(account, instrument);
        rows.set(rows.findOrAdd(AccountRows.key(account, instrument)), 0, (long) maker << 32 | taker & LOW_32);
        ofAll = rows.get(find(0, 0), 0);
    }

    /** Leaves a default rate of 0 instead of an empty table: a snapshot has order funds only if a rate is set. */
    void removeAccount(final int account) {
        final boolean wereSet = areSet();
        rows.removeAccount(account);
        ofAll = rows.get(find(0, 0), 0);
        if (wereSet && !areSet()) {
            set(0, 0, 0, 0);
        }
    }

    void write(final LongConsumer out) {
        rows.write(out);
    }

    void read(final LongSupplier in) {
        rows.read(in, "duplicate fee rates");
        for (int row = rows.first(); row != AccountRows.NONE; row = rows.next(row)) {
            final long rates = rows.get(row, 0);
            Invariant.that(isValid(maker(rates), taker(rates)), "fee rates are out of range", rates);
            kinds |= kind((int) (rows.keyOf(row) >> Integer.SIZE), (int) rows.keyOf(row));
        }
        ofAll = rows.get(find(0, 0), 0);
    }
}
