package io.everbook.gateway.state;

import org.agrona.collections.Hashing;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

/**
 * A session's most recent closed orders, oldest first, in a ring. Most are never looked up, so they have no index that
 * each record would have to maintain. A look-up scans their hashes instead.
 */
final class ClosedOrders extends AbstractList<Order> {
    private static final Order[] NO_ORDERS = {};
    private static final int[] NO_HASHES = {};
    private static final int ID = 0;
    private static final int NAME = 1;
    private static final int WIDTH = 2;
    /** In place of the hash of a client order id that has passed to another order. Real hashes are odd. */
    private static final int UNNAMED = 0;

    private Order[] orders = NO_ORDERS;
    private int[] hashes = NO_HASHES;
    private int head;
    private int size;

    /** Returns whether the oldest order was evicted. Only a named order is found by its client order id. */
    boolean append(final Order order, final boolean isNamed) {
        final boolean isFull = size == SessionOrderCache.KEPT;
        if (isFull) {
            head = slot(1);
        } else if (size++ == orders.length) {
            orders = Arrays.copyOf(orders, Math.max(1, 2 * orders.length));
            hashes = Arrays.copyOf(hashes, WIDTH * orders.length);
        }
        put(size - 1, order, isNamed);
        return isFull;
    }

    void put(final int index, final Order order, final boolean isNamed) {
        final int slot = slot(index);
        orders[slot] = order;
        hashes[WIDTH * slot + ID] = Long.hashCode(order.id());
        hashes[WIDTH * slot + NAME] = isNamed ? hash(order.terms().clientId()) : UNNAMED;
    }

    /** Returns -1 if the order is not kept. */
    int indexOfId(final long id) {
        int index = size;
        do {
            index = previous(index, ID, Long.hashCode(id));
        } while (index >= 0 && get(index).id() != id);
        return index;
    }

    /** Returns the index of the last named order with this client order id before another index, or -1. */
    int indexOfName(final UUID clientId, final int before) {
        int index = before;
        do {
            index = previous(index, NAME, hash(clientId));
        } while (index >= 0 && !get(index).terms().clientId().equals(clientId));
        return index;
    }

    void removeName(final UUID clientId) {
        for (int index = indexOfName(clientId, size); index >= 0; index = indexOfName(clientId, index)) {
            hashes[WIDTH * slot(index) + NAME] = UNNAMED;
        }
    }

    boolean isNamed(final int index) {
        return hashes[WIDTH * slot(index) + NAME] != UNNAMED;
    }

    private int previous(final int before, final int field, final int hash) {
        int index = before - 1;
        while (index >= 0 && hashes[WIDTH * slot(index) + field] != hash) {
            index--;
        }
        return index;
    }

    private static int hash(final UUID clientId) {
        return Hashing.hash(31 * clientId.getMostSignificantBits() + clientId.getLeastSignificantBits()) | 1;
    }

    /** The capacity is a power of two. */
    private int slot(final int index) {
        return (head + index) & (orders.length - 1);
    }

    @Override
    public Order get(final int index) {
        return orders[slot(Objects.checkIndex(index, size))];
    }

    @Override
    public Order set(final int index, final Order order) {
        final Order before = get(index);
        put(index, order, isNamed(index));
        return before;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void clear() {
        orders = NO_ORDERS;
        hashes = NO_HASHES;
        head = 0;
        size = 0;
    }
}
