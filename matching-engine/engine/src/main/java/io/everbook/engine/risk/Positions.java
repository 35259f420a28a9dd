package io.everbook.engine.risk;

import io.everbook.engine.table.DueTimes;
import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.IntTable;
import io.everbook.engine.table.ObjectTable;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * All positions, in creation order. Their quantities are part of the state, and their order lists are derived. It
 * allocates for an account's first order in an instrument, and when it grows.
 */
public final class Positions {
    /** The maximum number of orders of a position wherever one step may have to read them all (WRK-3). */
    public static final int MAX_ORDERS = 10_000;

    private final AccountRows rows = new AccountRows(0);
    private final ObjectTable<Position> all = new ObjectTable<>();
    /** The rows of changed positions: the lowest account first, and within an account the last noted first. */
    private final transient DueTimes changed = new DueTimes();
    private final transient IntTable places = new IntTable();
    /** By instrument id, how many positions are not zero. */
    private final transient IdIndex openCounts = new IdIndex();
    private int noted;

    Positions() {
    }

    /**
     * {@return an account's position in an instrument; null before its first order there}
     *
     * @param account    the account's id.
     * @param instrument the instrument's id.
     */
    public Position find(final int account, final int instrument) {
        return at(rows.find(AccountRows.key(account, instrument)));
    }

    /**
     * Starts listing an account's positions.
     *
     * @param account the account id.
     * @return the oldest, or null.
     */
    public Position firstOf(final int account) {
        return at(rows.firstOfAccount(account));
    }

    /**
     * Continues that list.
     *
     * @return the next of the same account, or null.
     */
    public Position nextOf(final Position position) {
        return at(rows.nextOfAccount(position.row()));
    }

    private Position at(final int row) {
        return row == AccountRows.NONE ? null : all.get(row);
    }

    /**
     * Checks the number of a position's orders.
     *
     * @param account the account id.
     * @param instrument the instrument id.
     * @return whether it has reached {@link #MAX_ORDERS}.
     */
    public boolean isFull(final int account, final int instrument) {
        final Position position = find(account, instrument);
        return position != null && position.count() >= MAX_ORDERS;
    }

    /**
     * {@return what an account holds of an instrument}
     *
     * @param account    the account's id.
     * @param instrument the instrument's id.
     */
    public long quantity(final int account, final int instrument) {
        final Position found = find(account, instrument);
        return found == null ? 0 : found.quantity();
    }

    /**
     * {@return the position, which is begun if there is none}
     *
     * @param account    the account's id.
     * @param instrument the instrument's id.
     */
    public Position of(final int account, final int instrument) {
        final Position found = find(account, instrument);
        if (found != null) {
            return found;
        }
        final int row = rows.add(AccountRows.key(account, instrument));
        all.set(row, new Position(account, instrument, row));
        return all.get(row);
    }

    /**
     * Sets the quantity of a position.
     *
     * @param quantity positive for long, negative for short.
     */
    public void set(final Position position, final long quantity) {
        final int opened = Boolean.compare(quantity != 0, position.quantity() != 0);
        if (opened != 0) {
            openCounts.put(position.instrument(), openIn(position.instrument()) + opened);
        }
        position.quantity(quantity);
    }

    /**
     * {@return how many accounts are long or short in an instrument}
     *
     * @param instrument the instrument's id.
     */
    public int openIn(final int instrument) {
        return Math.max(0, openCounts.find(instrument));
    }

    /**
     * Counts an order among those of a position.
     *
     * @param position the position of the account in the instrument.
     * @param order    the order's slot.
     * @param reduces  whether the order may only reduce.
     */
    public void enter(final Position position, final int order, final boolean reduces) {
        position.add(order, reduces, places);
    }

    /**
     * Removes an order from those of a position.
     *
     * @param position the position of the account in the instrument.
     * @param order the order's slot.
     * @param reduces whether the order may only reduce.
     */
    public void leave(final Position position, final int order, final boolean reduces) {
        position.remove(order, reduces, places);
    }

    /**
     * Notes that a position or one of its orders has changed, if that can concern an order that may only reduce.
     *
     * @param position the position of the account in the instrument.
     */
    public void changed(final Position position) {
        if (position.reducing() > 0 && !position.isChanged()) {
            position.changed(true);
            changed.set(position.row(), ((long) position.account() << Integer.SIZE) - noted++);
        }
    }

    /** {@return whether any position has been noted as changed since {@link #takeChanged} last returned null} */
    public boolean hasNoted() {
        return noted != 0;
    }

    /** {@return the changed position with the lowest account, or null} Its mark is cleared. */
    public Position takeChanged() {
        if (changed.firstNs() == DueTimes.NEVER) {
            noted = 0;
            return null;
        }
        final Position first = all.get((int) changed.firstKey());
        changed.remove(first.row());
        first.changed(false);
        return first;
    }

    /** Whether an account is long or short in any instrument. */
    boolean holdsAny(final int account) {
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            if (all.get(row).quantity() != 0) {
                return true;
            }
        }
        return false;
    }

    void removeAccount(final int account) {
        for (int row = rows.firstOfAccount(account); row != AccountRows.NONE; row = rows.nextOfAccount(row)) {
            changed.remove(row);
            all.set(row, null);
        }
        rows.removeAccount(account);
    }

    /**
     * Writes the quantities.
     *
     * @param out the hash or the snapshot.
     */
    public void write(final LongConsumer out) {
        out.accept(rows.count());
        for (int row = rows.first(); row != AccountRows.NONE; row = rows.next(row)) {
            out.accept(all.get(row).account());
            out.accept(all.get(row).instrument());
            out.accept(all.get(row).quantity());
        }
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @param in the snapshot.
     */
    public void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            set(of((int) in.getAsLong(), (int) in.getAsLong()), in.getAsLong());
        }
    }
}
