package io.everbook.gateway.state;

import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Mutable values by id, which a checkpoint copies without stopping the gateway's thread. After {@link #capture}, a
 * value is copied by the thread that needs it first. A caller may keep a value for reading, but must fetch it from the
 * table again to change it.
 *
 * @param <V> the value, which reading must not change.
 */
public final class StateTable<V, S> {
    private final Int2ObjectHashMap<Row> byId = new Int2ObjectHashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final IntFunction<V> create;
    private final BiFunction<Integer, V, S> save;
    private int captures;

    /** Creates an empty table. Any thread may call the function that saves a value. */
    public StateTable(final IntFunction<V> create, final BiFunction<Integer, V, S> save) {
        this.create = create;
        this.save = save;
    }

    /** {@return the value with this id, which is created if necessary} */
    public V of(final int id) {
        Row row = byId.get(id);
        if (row == null) {
            row = new Row(id);
            byId.put(id, row);
            rows.add(row);
        }
        return row.value();
    }

    /** {@return the value with this id, or null} */
    public V find(final int id) {
        return byId.containsKey(id) ? of(id) : null;
    }

    /** {@return the ids in ascending order} */
    public List<Integer> ids() {
        return rows.stream().map(row -> row.id).sorted().toList();
    }

    /** Visits every value. The action must not add one. */
    public void forEach(final BiConsumer<Integer, V> action) {
        rows.forEach(row -> action.accept(row.id, row.value()));
    }

    /** Returns the present state by ascending id. Any thread may fetch it, once, and before the next capture. */
    public Supplier<Map<Integer, S>> capture() {
        final int capture = ++captures;
        final List<Row> captured = new ArrayList<>(rows);
        return () -> {
            final Map<Integer, S> saved = new TreeMap<>();
            captured.forEach(row -> saved.put(row.id, row.take(capture)));
            return saved;
        };
    }

    private final class Row {
        private final int id;
        private final V value;
        private volatile int copiedFor = captures;
        private S copy;

        private Row(final int id) {
            this.id = id;
            value = create.apply(id);
        }

        private V value() {
            if (copiedFor != captures) {
                copy(captures);
            }
            return value;
        }

        private synchronized void copy(final int capture) {
            if (copiedFor != capture) {
                copy = save.apply(id, value);
                copiedFor = capture;
            }
        }

        private synchronized S take(final int capture) {
            copy(capture);
            final S taken = copy;
            copy = null;
            return taken;
        }
    }
}
