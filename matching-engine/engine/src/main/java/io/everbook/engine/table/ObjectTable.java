package io.everbook.engine.table;

import java.util.ArrayList;
import java.util.List;

/**
 * An array of references that grows by pages, like {@link LongTable}, but without gaps. Not thread-safe.
 *
 * @param <T> the type of the entries.
 */
public final class ObjectTable<T> {
    private static final int PAGE_LENGTH = 1 << 13;

    private final List<List<T>> pages = new ArrayList<>();
    private int size;

    /** Creates an empty table. */
    public ObjectTable() {
    }

    /** {@return the number of entries} */
    public int size() {
        return size;
    }

    /**
     * {@return the entry at an index below the size}
     *
     * @param index 0 or above.
     */
    public T get(final int index) {
        return pages.get(index / PAGE_LENGTH).get(index % PAGE_LENGTH);
    }

    /**
     * Replaces an entry, or appends one if the index equals the size. The entry may be null.
     *
     * @param index 0 or above.
     */
    public void set(final int index, final T entry) {
        if (index == size) {
            if (size % PAGE_LENGTH == 0) {
                pages.add(new ArrayList<>());
            }
            pages.get(size++ / PAGE_LENGTH).add(entry);
        } else {
            pages.get(index / PAGE_LENGTH).set(index % PAGE_LENGTH, entry);
        }
    }
}
