package io.everbook.engine.book;

import io.everbook.engine.table.LongIndex;

/**
 * Counts the parked orders by instrument and owner (STP-5). The owner is the account, or the session for orders without
 * an account. The counts are derived from the books, so neither the snapshot nor the hash contains them.
 */
public final class ParkedCounts {
    private final OrderSlab slab;
    private final LongIndex counts = new LongIndex();

    ParkedCounts(final OrderSlab slab) {
        this.slab = slab;
    }

    /**
     * {@return the number of an owner's parked orders in an instrument}
     *
     * @param session the session's slot.
     * @param accountKey the account's key, or 0.
     * @param instrument the instrument's slot.
     */
    public int of(final int session, final int accountKey, final int instrument) {
        return count(key(session, accountKey, instrument));
    }

    void add(final int order, final int change) {
        final long key = key(slab.session(order), slab.account(order), slab.instrument(order));
        final int count = count(key) + change;
        if (count == 0) {
            counts.remove(key);
        } else {
            counts.put(key, count);
        }
    }

    private int count(final long key) {
        final int count = counts.find(key);
        return count == LongIndex.MISSING ? 0 : count;
    }

    private static long key(final int session, final int accountKey, final int instrument) {
        return (long) (accountKey == 0 ? ~session : accountKey) << Integer.SIZE | instrument;
    }
}
