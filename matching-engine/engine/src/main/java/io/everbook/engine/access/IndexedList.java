package io.everbook.engine.access;

import io.everbook.engine.freeze.Freeze;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * An immutable list whose elements can also be found by a unique key. Each element has a rank, which orders the list.
 * A change returns a new list in logarithmic time, so the engine can publish its participants, sessions and keys to
 * other threads after every command without copying them.
 *
 * @param <T> the type of the elements.
 */
public final class IndexedList<T> extends AbstractList<T> implements Freeze.Shared {
    private final ToLongFunction<T> keyOf;
    private final Tree<T> byRank;
    private final Tree<T> byKey;

    private IndexedList(final ToLongFunction<T> keyOf, final Tree<T> byRank, final Tree<T> byKey) {
        this.keyOf = keyOf;
        this.byRank = byRank;
        this.byKey = byKey;
    }

    /** Indexes a list. A list that is already indexed is returned as it is and must use the same key. */
    public static <T> IndexedList<T> from(final List<T> elements, final ToLongFunction<T> keyOf) {
        if (elements instanceof IndexedList<T> indexed) {
            return indexed;
        }
        IndexedList<T> list = new IndexedList<>(keyOf, null, null);
        for (final T element : elements) {
            list = list.with(list.size(), element);
        }
        return list;
    }

    /** {@return a list with a new element, or with a replacement of the same rank and key} */
    public IndexedList<T> with(final int rank, final T element) {
        return new IndexedList<>(
            keyOf, Tree.put(byRank, rank, element), Tree.put(byKey, keyOf.applyAsLong(element), element));
    }

    /** {@return a list without the element of a rank, which must be present} */
    public IndexedList<T> without(final int rank) {
        return new IndexedList<>(keyOf, Tree.remove(byRank, rank), Tree.remove(byKey, keyOf.applyAsLong(ofRank(rank))));
    }

    T ofRank(final int rank) {
        return Tree.find(byRank, rank);
    }

    /** {@return the element with a key, or null} Allocates nothing. */
    public T find(final long key) {
        return Tree.find(byKey, key);
    }

    /** The elements whose keys are in a closed range, by ascending key. */
    List<T> between(final long from, final long to) {
        final List<T> found = new ArrayList<>();
        Tree.forEach(byKey, from, to, found::add);
        return found;
    }

    /** Visits the elements that are not, by identity, in another list. Between versions, it costs only the changes. */
    public void forEachNotIn(final IndexedList<T> other, final Consumer<T> action) {
        Tree.forEachNotIn(byKey, other.byKey, action);
    }

    @Override
    public T get(final int index) {
        return Tree.at(byRank, Objects.checkIndex(index, size()));
    }

    @Override
    public int size() {
        return Tree.size(byRank);
    }
}
