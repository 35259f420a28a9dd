package io.everbook.feed;

import io.everbook.protocol.ExecutionReportEncoder;
import io.everbook.protocol.ReportedOrderEncoder;
import io.everbook.protocol.Side;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;

/**
 * The order states that drop copy has derived from events, one row per order. An undo log of recent changes allows a
 * short rewind when a subscriber requests missed reports. A closed order is kept until so many others have closed that
 * its trades are unlikely to be in the bust window. It is not thread-safe. It allocates only when it grows.
 */
final class KnownOrders {
    /** Stands for an order that is not known, or not any more. */
    static final int NONE = -1;
    /** Word: the account's id, 0 for none; {@link #NO_ACCOUNT} where it is not known. */
    static final int ACCOUNT = 0;
    /** Word: the side, as a raw schema value. */
    static final int SIDE = 1;
    /** Word: the open quantity. */
    static final int LEAVES = 2;
    /** Word: the quantity that has executed. */
    static final int EXECUTED = 3;
    /** Word: the first record after which the two quantities are true. */
    static final int SINCE = 4;

    /** Word: the participant of the account if an extension requested the order, otherwise 0. */
    static final int HOLDER = 5;

    static final int NO_ACCOUNT = ExecutionReportEncoder.accountNullValue();
    static final long NO_QUANTITY = ReportedOrderEncoder.leavesQuantityNullValue();
    static final int NO_SIDE = Side.NULL_VAL.value();

    private static final int PLACE = 6;
    private static final int WORDS = 7;
    private static final int ENDED_KEPT = 1 << 17;
    private static final int CHANGES_KEPT = 1 << 15;
    private static final int CHANGE_WORDS = WORDS + 3;
    private static final int INITIAL = 1024;

    private final Long2LongHashMap rowOf = new Long2LongHashMap(NONE);
    private final long[] ended = new long[ENDED_KEPT + CHANGES_KEPT];
    private long[] rows = new long[INITIAL * WORDS];
    private long[] changes = new long[INITIAL * CHANGE_WORDS];
    private int rowsUsed;
    private int freeRow = NONE;
    private long endedCount;
    private long changeCount;
    private long firstChange;
    private long forgottenSequence;

    int find(final long orderId) {
        final int row = (int) rowOf.get(orderId);
        return row == NONE || isForgotten(row) ? NONE : row;
    }

    private boolean isForgotten(final int row) {
        final long place = get(row, PLACE);
        return place > 0 && endedCount - place >= ENDED_KEPT;
    }

    long get(final int row, final int word) {
        return rows[row * WORDS + word];
    }

    void set(final int row, final int word, final long value) {
        rows[row * WORDS + word] = value;
    }

    /** Returns an order's row for a record to change, and adds an empty row if there is none. */
    int change(final long orderId, final long sequence) {
        final int known = (int) rowOf.get(orderId);
        note(orderId, sequence, known);
        return known == NONE ? add(orderId) : known;
    }

    /** An order of which nothing is known yet. */
    int add(final long orderId) {
        final int row = takeRow();
        rowOf.put(orderId, row);
        set(row, ACCOUNT, NO_ACCOUNT);
        set(row, SIDE, NO_SIDE);
        set(row, LEAVES, NO_QUANTITY);
        set(row, EXECUTED, NO_QUANTITY);
        set(row, SINCE, 0);
        set(row, HOLDER, 0);
        set(row, PLACE, 0);
        return row;
    }

    private int takeRow() {
        final int row = freeRow == NONE ? rowsUsed++ : freeRow;
        if (row == freeRow) {
            freeRow = (int) get(row, 0);
        } else if (rowsUsed * WORDS > rows.length) {
            rows = Arrays.copyOf(rows, 2 * rows.length);
        }
        return row;
    }

    private void remove(final long orderId) {
        final int row = (int) rowOf.remove(orderId);
        if (row != NONE) {
            set(row, 0, freeRow);
            freeRow = row;
        }
    }

    /** Marks an order as closed, and evicts the orders that closed too long ago for a rewind to reach. */
    void end(final long orderId, final int row) {
        if (get(row, PLACE) == 0) {
            set(row, PLACE, ++endedCount);
            final int at = (int) (endedCount % ended.length);
            if (ended[at] != orderId) {
                remove(ended[at]);
                ended[at] = orderId;
            }
        }
    }

    private void note(final long orderId, final long sequence, final int row) {
        if (changeCount - firstChange == CHANGES_KEPT) {
            forgottenSequence = changes[at(firstChange++) + 1];
        }
        final int at = at(changeCount++);
        if (at == changes.length) {
            changes = Arrays.copyOf(changes, 2 * changes.length);
        }
        changes[at] = orderId;
        changes[at + 1] = sequence;
        changes[at + 2] = row;
        if (row != NONE) {
            System.arraycopy(rows, row * WORDS, changes, at + 3, WORDS);
        }
    }

    private static int at(final long change) {
        return (int) (change % CHANGES_KEPT) * CHANGE_WORDS;
    }

    /**
     * Undoes the changes of a record and all later ones.
     *
     * @return false if they are no longer known, so that the table must be rebuilt.
     */
    boolean goBackBefore(final long sequence) {
        if (sequence <= forgottenSequence) {
            return false;
        }
        while (changeCount > firstChange && changes[at(changeCount - 1) + 1] >= sequence) {
            undo(at(--changeCount));
        }
        return true;
    }

    private void undo(final int at) {
        final int row = (int) rowOf.get(changes[at]);
        final long place = get(row, PLACE);
        if (changes[at + 2] == NONE) {
            remove(changes[at]);
            endedCount -= place > 0 ? 1 : 0;
        } else {
            System.arraycopy(changes, at + 3, rows, row * WORDS, WORDS);
            endedCount -= place > get(row, PLACE) ? 1 : 0;
        }
    }

    void clear() {
        rowOf.clear();
        Arrays.fill(ended, 0);
        rowsUsed = 0;
        freeRow = NONE;
        endedCount = 0;
        changeCount = 0;
        firstChange = 0;
        forgottenSequence = 0;
    }
}
