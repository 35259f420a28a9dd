package io.everbook.engine.risk;

import io.everbook.engine.state.DueTimes;
import io.everbook.engine.state.IdIndex;
import io.everbook.engine.state.IntTable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * All positions, in the order in which they came to be. Their quantities are state; which orders they have is made from
 * the orders. Allocates for an account's first order in an instrument, and where it grows.
 */
public final class Positions {
    private final IdIndex index = new IdIndex();
    private final List<Position> all = new ArrayList<>();
    /** The rows of changed positions: the lowest account first, and within an account the last noted first. */
    private final DueTimes changed = new DueTimes();
    private final IntTable places = new IntTable();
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
        final int at = index.find(key(account, instrument));
        return at == IdIndex.MISSING ? null : all.get(at);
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
        if (find(account, instrument) == null) {
            index.put(key(account, instrument), all.size());
            all.add(new Position(account, instrument, all.size()));
        }
        return find(account, instrument);
    }

    private static long key(final int account, final int instrument) {
        return (long) account << 32 | instrument;
    }

    /**
     * Counts an order among those of a position.
     *
     * @param position of the account in the instrument.
     * @param order    its slot.
     * @param reduces  whether the order may only reduce.
     */
    public void enter(final Position position, final int order, final boolean reduces) {
        places.set(order, position.add(order, reduces));
    }

    /**
     * Counts it no more.
     *
     * @param position of the account in the instrument.
     * @param order    its slot.
     * @param reduces  whether the order may only reduce.
     */
    public void leave(final Position position, final int order, final boolean reduces) {
        places.set(position.remove(places.get(order), reduces), places.get(order));
    }

    /**
     * Notes that a position or one of its orders has changed, if that can concern an order that may only reduce.
     *
     * @param position of the account in the instrument.
     */
    public void changed(final Position position) {
        if (position.reducing() > 0 && !position.isChanged()) {
            position.changed(true);
            changed.set(position.row(), ((long) position.account() << Integer.SIZE) - noted++);
        }
    }

    /** {@return of those that were noted the one of the lowest account, which is so no more; null: there is none} */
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

    void write(final LongConsumer out) {
        out.accept(all.size());
        for (int i = 0; i < all.size(); i++) {
            out.accept(all.get(i).account());
            out.accept(all.get(i).instrument());
            out.accept(all.get(i).quantity());
        }
    }

    void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            of((int) in.getAsLong(), (int) in.getAsLong()).quantity(in.getAsLong());
        }
    }
}
