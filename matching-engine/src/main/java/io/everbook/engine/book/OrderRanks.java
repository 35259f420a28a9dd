package io.everbook.engine.book;

/**
 * An increasing number for each indexed order, in the first two fields of its row. It determines which of a session's
 * orders is older. Its 48 bits cannot run out, because order ids have no more.
 */
final class OrderRanks {
    static final int FIELDS = 2;

    private static final long UNRANKED = 0;

    private final SlotRows rows;
    private long last;
    private int ranked;

    OrderRanks(final SlotRows rows) {
        this.rows = rows;
    }

    void assign(final int order) {
        ranked++;
        set(order, ++last);
    }

    void clear(final int order) {
        ranked--;
        set(order, UNRANKED);
    }

    boolean has(final int order) {
        return ranked > 0 && of(order) != UNRANKED;
    }

    private long of(final int order) {
        return (long) rows.get(order, 1) << SlotRows.FIELD_BITS | rows.get(order, 0);
    }

    /** Returns the older of two orders of one session. Either may be NONE. */
    int older(final int order, final int other) {
        return other == OrderSlab.NONE || order != OrderSlab.NONE && of(order) < of(other) ? order : other;
    }

    private void set(final int order, final long rank) {
        rows.set(order, 0, (int) rank);
        rows.set(order, 1, (int) (rank >>> SlotRows.FIELD_BITS));
    }
}
