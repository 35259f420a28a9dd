package io.everbook.engine.book;

import java.util.Arrays;

/**
 * Orders by the price at which they fire, those that fire first last, as {@link BookSide} has its levels.
 */
final class PriceTriggers {
    private long[] keys = new long[8];
    private int[] orders = new int[8];
    private int count;

    void add(final long key, final int order) {
        if (count == keys.length) {
            keys = Arrays.copyOf(keys, count * 2);
            orders = Arrays.copyOf(orders, count * 2);
        }
        int at = firstAtLeast(key);
        while (at < count && keys[at] == key && orders[at] > order) {
            at++;
        }
        System.arraycopy(keys, at, keys, at + 1, count - at);
        System.arraycopy(orders, at, orders, at + 1, count - at);
        keys[at] = key;
        orders[at] = order;
        count++;
    }

    /** Takes an order out; quiet if it isn't there. */
    void remove(final long key, final int order) {
        for (int at = firstAtLeast(key); at < count && keys[at] == key; at++) {
            if (orders[at] == order) {
                count--;
                System.arraycopy(keys, at + 1, keys, at, count - at);
                System.arraycopy(orders, at + 1, orders, at, count - at);
                return;
            }
        }
    }

    boolean isReachedBy(final long key) {
        return count > 0 && keys[count - 1] >= key;
    }

    int takeFirst() {
        return orders[--count];
    }

    private int firstAtLeast(final long key) {
        int low = 0;
        int high = count;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (keys[middle] < key) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
