package io.everbook.gateway.transport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Holds one deadline for each item, so that a timer visits only the items that are due. All times must come from one
 * clock. It is not thread-safe.
 *
 * @param <T> the type of the items.
 */
public final class Deadlines<T> {
    private final Map<T, Entry<T>> byItem = new HashMap<>();
    private final NavigableSet<Entry<T>> byTime = new TreeSet<>(
        (a, b) -> Long.signum(a.dueNs() == b.dueNs() ? a.serial() - b.serial() : a.dueNs() - b.dueNs()));
    private long serial;

    private record Entry<T>(T item, long dueNs, long serial) {
    }

    /** Sets or replaces an item's deadline. */
    public void set(final T item, final long dueNs) {
        remove(item);
        final Entry<T> entry = new Entry<>(item, dueNs, serial++);
        byItem.put(item, entry);
        byTime.add(entry);
    }

    /** Removes an item's deadline, if it has one. */
    public void remove(final T item) {
        final Entry<T> entry = byItem.remove(item);
        if (entry != null) {
            byTime.remove(entry);
        }
    }

    /** Removes and returns the items that are due at or before a time, the earliest first. */
    public List<T> takeDue(final long nowNs) {
        final List<T> due = new ArrayList<>();
        while (!byTime.isEmpty() && nowNs - byTime.first().dueNs() >= 0) {
            final T item = byTime.pollFirst().item();
            byItem.remove(item);
            due.add(item);
        }
        return due;
    }
}
