package io.everbook.engine.state;

import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.LongTable;
import io.everbook.protocol.EndReason;

/**
 * A first-in, first-out queue of orders that a bulk cancellation has removed from their books and whose events are
 * still to be published. Each entry holds the order id and the reason.
 */
public final class WithdrawnOrders {
    private static final EndReason[] REASONS = EndReason.values();

    /** Two words per order. The front is read while the back is written, then they swap, so nothing is ever copied. */
    private LongTable front = new LongTable();
    private LongTable back = new LongTable();
    private int frontEnd;
    private int head;
    private int count;

    /** Appends an order by its id; the reason as a raw schema value. */
    public void add(final long orderId, final int reason) {
        if (head == 0) {
            frontEnd++;
        }
        table(count).set(index(count), orderId);
        table(count).set(index(count) + 1, reason);
        count++;
    }

    /** {@return the number of orders whose owners have not been notified} */
    public int count() {
        return count;
    }

    /** {@return the id of the oldest entry, whose order may already be closed} */
    public long firstOrder() {
        return orderAt(0);
    }

    /** {@return why that one ends} */
    public EndReason firstReason() {
        return reasonOf(reasonAt(0));
    }

    /** Removes the oldest entry. */
    public void removeFirst() {
        count--;
        if (++head == frontEnd) {
            head = 0;
            frontEnd = count;
            if (count > 0) {
                final LongTable drained = front;
                front = back;
                back = drained;
            }
        }
    }

    /** {@return the order id at a place, from 0, the first} */
    public long orderAt(final int place) {
        return table(place).get(index(place));
    }

    /** {@return the reason at a place, as a raw schema value} */
    public int reasonAt(final int place) {
        return (int) table(place).get(index(place) + 1);
    }

    private LongTable table(final int place) {
        return head + place < frontEnd ? front : back;
    }

    private long index(final int place) {
        return 2L * (head + place < frontEnd ? head + place : head + place - frontEnd);
    }

    /** Adds their count, then each one's id and reason, first to last. */
    public void addTo(final Hasher hasher) {
        hasher.add(count);
        for (int i = 0; i < count; i++) {
            hasher.add(orderAt(i)).add(reasonAt(i));
        }
    }

    /** Whether the schema has such an end reason, the null value aside. */
    public static boolean isReason(final int value) {
        for (final EndReason reason : REASONS) {
            if (reason.value() == value && reason != EndReason.NULL_VAL) {
                return true;
            }
        }
        return false;
    }

    private static EndReason reasonOf(final int value) {
        for (final EndReason reason : REASONS) {
            if (reason.value() == value) {
                return reason;
            }
        }
        throw new IllegalStateException("unknown end reason " + value);
    }
}
