package io.everbook.engine.risk;

import io.everbook.api.Balances;
import io.everbook.engine.state.LongTable;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Balances in rows of account and asset, balance, and what is reserved, in the order in which they came to be. Sums
 * wrap around, so that whatever is added up and taken away again leaves no trace. Allocates only when it grows.
 */
public final class BalanceTable implements Balances {
    private static final int WORDS = 2;
    private static final int BALANCE = 0;
    private static final int RESERVED = 1;
    private static final int UNWATCHED = -1;

    private final AccountRows rows = new AccountRows(WORDS);
    /** Per watched change: the row, the word and its previous value. */
    private final LongTable before = new LongTable();
    private int changes = UNWATCHED;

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

    private long value(final int account, final int asset, final int word) {
        return rows.get(rows.find(AccountRows.key(account, asset)), word);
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
        final int row = rows.findOrAdd(AccountRows.key(account, asset));
        final long value = rows.get(row, word);
        if (changes != UNWATCHED) {
            before.set(changes++, row);
            before.set(changes++, word);
            before.set(changes++, value);
        }
        rows.set(row, word, value + amount);
    }

    /** Changes can be taken back from now on. */
    public void watch() {
        changes = 0;
    }

    /** Changes stay. */
    public void keep() {
        changes = UNWATCHED;
    }

    /** Takes back what was changed since {@link #watch()}. A row that came to be stays, empty. */
    public void takeBack() {
        while (changes > 0) {
            changes -= 3;
            rows.set((int) before.get(changes), (int) before.get(changes + 1), before.get(changes + 2));
        }
        changes = UNWATCHED;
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
        rows.read(in, "a balance is there twice");
    }
}
