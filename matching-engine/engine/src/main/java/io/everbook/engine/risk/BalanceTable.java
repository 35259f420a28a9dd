package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.WideSums;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Stores the balance and the reserved amount per account and asset, in creation order. From logic version 7 on, a
 * change that would overflow is not made (AST-3); earlier versions wrap around. It allocates only when it grows.
 */
public final class BalanceTable implements Balances {
    /** The row of a balance that has never changed. */
    public static final int NO_ROW = AccountRows.NONE;

    private static final long SMALL = 1L << 60;
    private static final int WORDS = 2;
    private static final int BALANCE = 0;
    private static final int RESERVED = 1;
    private static final int UNWATCHED = -1;
    /** Stands in the undo log in place of a word, for a change that created its row. */
    private static final int NEW_ROW = -1;

    private final AccountRows rows = new AccountRows(WORDS);
    /** Per watched change: the row, the word and its previous value. */
    private final transient LongTable before = new LongTable();
    private final Assets assets = new Assets();
    private transient BalanceObserver observer;
    private int changes = UNWATCHED;
    private boolean checked;
    private boolean overflowed;

    BalanceTable() {
    }

    @Override
    public long balance(final int account, final int asset) {
        return value(account, asset, BALANCE);
    }

    @Override
    public long reserved(final int account, final int asset) {
        return value(account, asset, RESERVED);
    }

    @Override
    public long available(final int account, final int asset) {
        return availableIn(row(account, asset));
    }

    /**
     * {@return the row of a balance, which stays the same until its account is closed, or {@link #NO_ROW}}
     *
     * @param account the account's id.
     * @param asset   the asset's id.
     */
    public int row(final int account, final int asset) {
        return rows.find(AccountRows.key(account, asset));
    }

    /**
     * {@return the part of a balance that is not reserved}
     *
     * @param row the balance's row, or {@link #NO_ROW}.
     */
    public long availableIn(final int row) {
        final long balance = rows.get(row, BALANCE);
        final long rest = balance - rows.get(row, RESERVED);
        return rest <= balance ? rest : -Long.MAX_VALUE;
    }

    /** {@return the number of balances} */
    public int count() {
        return rows.count();
    }

    private long value(final int account, final int asset, final int word) {
        return rows.get(row(account, asset), word);
    }

    @Override
    public void add(final int account, final int asset, final long amount) {
        if (amount != 0) {
            change(account, asset, BALANCE, amount);
        }
    }

    @Override
    public void reserve(final int account, final int asset, final long amount) {
        if (amount != 0) {
            change(account, asset, RESERVED, amount);
        }
    }

    private void change(final int account, final int asset, final int word, final long amount) {
        if (!tryChange(account, asset, word, amount)) {
            if (changes == UNWATCHED) {
                throw new ArithmeticException(
                    "adding " + amount + " of asset " + asset + " to account " + account + " overflows");
            }
            overflowed = true;
        }
    }

    /**
     * {@return false, with nothing changed, if the reserved sum would overflow}
     *
     * @param account the account's id.
     * @param asset   the asset's id.
     * @param amount  signed, in units of the asset.
     */
    public boolean tryReserve(final int account, final int asset, final long amount) {
        return amount == 0 || tryChange(account, asset, RESERVED, amount);
    }

    /**
     * {@return false, with nothing changed, if the reserved sum would overflow}
     *
     * @param row    the row of an existing balance.
     * @param amount signed, in units of the asset.
     */
    public boolean tryReserveIn(final int row, final long amount) {
        return tryChangeIn(row, RESERVED, amount);
    }

    /**
     * {@return whether an amount is so small that a sum of seven such amounts cannot overflow}
     *
     * @param amount signed.
     */
    public static boolean isSmall(final long amount) {
        return amount + SMALL >>> 1 < SMALL;
    }

    /**
     * {@return whether a balance exists and {@link #isSmall is small}}
     *
     * @param row its row, or {@link #NO_ROW}.
     */
    public boolean isSmallIn(final int row) {
        return row != NO_ROW && isSmall(rows.get(row, BALANCE));
    }

    /**
     * Changes a balance without a check, an undo log or a call of the observer, from logic version 7 on.
     *
     * @param row    the row of an existing balance.
     * @param amount signed, in units of the asset.
     */
    public void addIn(final int row, final long amount) {
        rows.addTo(row, BALANCE, amount);
    }

    /** Reserves an amount that is available, or releases a negative one, outside a {@linkplain #watch rollback}. */
    public void reserveIn(final int row, final long amount) {
        rows.addTo(row, RESERVED, amount);
    }

    private boolean tryChange(final int account, final int asset, final int word, final long amount) {
        final int found = row(account, asset);
        if (found == NO_ROW && checked && !WideSums.fits(0, amount)) {
            return false;
        }
        final int row = found == NO_ROW ? addRow(account, asset) : found;
        final boolean fits = tryChangeIn(row, word, amount);
        if (fits && observer != null && word == BALANCE) {
            observer.changed(account, asset, amount, rows.get(row, BALANCE));
        }
        return fits;
    }

    private int addRow(final int account, final int asset) {
        final int row = rows.add(AccountRows.key(account, asset));
        if (checked && isWatched()) {
            log(row, NEW_ROW, 0);
        }
        return row;
    }

    private boolean tryChangeIn(final int row, final int word, final long amount) {
        final long value = rows.get(row, word);
        if (checked && !WideSums.fits(value, amount)) {
            return false;
        }
        if (isWatched()) {
            log(row, word, value);
        }
        set(row, word, value + amount);
        return true;
    }

    private void log(final int row, final int word, final long value) {
        before.set(changes++, row);
        before.set(changes++, word);
        before.set(changes++, value);
    }

    private void set(final int row, final int word, final long value) {
        if (!checked && word == BALANCE) {
            assets.follow((int) rows.keyOf(row), rows.get(row, BALANCE), value);
        }
        rows.set(row, word, value);
    }

    /** Sets the only observer. It is not part of the state. */
    public void observe(final BalanceObserver next) {
        observer = next;
    }

    /** {@return the observer, to which callers name the cause of their changes, or null} */
    public BalanceObserver observer() {
        return observer;
    }

    /** Unlike {@link #observer()}, the JIT compiler inlines this while no observer class is loaded. */
    public boolean isObserved() {
        return observer != null;
    }

    /** Tells the observer, if there is one, that the cause that was named has ended. */
    public void endCause() {
        if (observer != null) {
            observer.end();
        }
    }

    /** Receives one row of the table. */
    public interface Visitor {
        /**
         * Receives a balance and its reserved part.
         *
         * @param account the account's id.
         * @param asset the asset's id.
         * @param balance including the reserved part.
         */
        void accept(int account, int asset, long balance, long reserved);
    }

    /** Visits all rows in creation order. */
    public void forEach(final Visitor visitor) {
        for (int row = rows.first(); row != AccountRows.NONE; row = rows.next(row)) {
            final long key = rows.keyOf(row);
            visitor.accept((int) (key >> Integer.SIZE), (int) key, rows.get(row, BALANCE), rows.get(row, RESERVED));
        }
    }

    /**
     * Lists the assets that an account has ever held.
     *
     * @param account the account's id.
     * @return the assets, in the order in which the account first held them.
     */
    public List<Integer> assetsOf(final int account) {
        final List<Integer> held = new ArrayList<>();
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            held.add((int) rows.keyOf(row));
        }
        return held;
    }

    Assets assets() {
        return assets;
    }

    void check(final boolean checksSums) {
        checked = checksSums;
    }

    /** Starts recording changes for a rollback. From now on an overflow is noted instead of thrown. */
    public void watch() {
        changes = 0;
        overflowed = false;
        if (observer != null) {
            observer.savepoint();
        }
    }

    /** {@return whether changes are being recorded for a rollback} */
    public boolean isWatched() {
        return changes != UNWATCHED;
    }

    /** {@return whether a change since {@link #watch()} did not fit} */
    public boolean hasOverflowed() {
        return overflowed;
    }

    /** Commits the changes since {@link #watch()}. */
    public void keep() {
        changes = UNWATCHED;
    }

    /** Rolls back the changes since {@link #watch()}. Before logic version 7, a new row remains and is empty. */
    public void takeBack() {
        if (observer != null) {
            observer.rollBack();
        }
        while (changes > 0) {
            changes -= 3;
            if (before.get(changes + 1) == NEW_ROW) {
                rows.remove((int) before.get(changes));
            } else {
                set((int) before.get(changes), (int) before.get(changes + 1), before.get(changes + 2));
            }
        }
        changes = UNWATCHED;
    }

    /**
     * {@return whether an account's available balance is negative in any asset}
     *
     * @param account the account's id.
     */
    public boolean isOverdrawn(final int account) {
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            if (rows.get(row, BALANCE) < rows.get(row, RESERVED)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an account owns, owes or has reserved anything. */
    boolean holdsAny(final int account) {
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            if (rows.get(row, BALANCE) != 0 || rows.get(row, RESERVED) != 0) {
                return true;
            }
        }
        return false;
    }

    void removeAccount(final int account) {
        rows.removeAccount(account);
    }

    void write(final LongConsumer out) {
        rows.write(out);
    }

    void read(final LongSupplier in) {
        rows.read(in, "duplicate balance");
        for (int row = rows.first(); !checked && row != AccountRows.NONE; row = rows.next(row)) {
            assets.add((int) rows.keyOf(row), rows.get(row, BALANCE));
        }
    }
}
