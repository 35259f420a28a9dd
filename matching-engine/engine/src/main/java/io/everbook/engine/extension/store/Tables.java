package io.everbook.engine.extension.store;

import io.everbook.api.extension.Table;
import io.everbook.engine.table.Words;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The tables of one extension, sorted by id and width. Opening a table is not a change: a table that has never had a
 * row is not part of the state, and no result depends on whether it was opened before.
 */
public final class Tables {
    private final List<StoredTable> sorted = new ArrayList<>();
    private final ExtensionState owner;
    private final transient UndoLog log;

    Tables(final ExtensionState owner, final UndoLog log) {
        this.owner = owner;
        this.log = log;
    }

    /** Finds or creates a table. Throws if its rows are stored with another width. */
    public Table open(final long id, final int columns) {
        if (columns < 1 || columns > StoredTable.MAX_COLUMNS) {
            throw new IllegalArgumentException("table " + id + " must have 1 to 1024 columns, but has " + columns);
        }
        final StoredTable table = findOrAdd(id, columns);
        if (table.limit() == 0) {
            requireUnused(id, columns);
        }
        return table;
    }

    private void requireUnused(final long id, final int columns) {
        for (int at = placeOf(id, 0); at < sorted.size() && sorted.get(at).id() == id; at++) {
            if (sorted.get(at).limit() > 0) {
                throw new IllegalArgumentException("table " + id + " has " + sorted.get(at).columns()
                    + " columns, but was opened with " + columns + ". Use a new id for a new layout");
            }
        }
    }

    private StoredTable findOrAdd(final long id, final int columns) {
        final int at = placeOf(id, columns);
        if (at == sorted.size() || sorted.get(at).id() != id || sorted.get(at).columns() != columns) {
            sorted.add(at, new StoredTable(owner, log, id, columns));
        }
        return sorted.get(at);
    }

    private int placeOf(final long id, final int columns) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            final int middle = low + high >>> 1;
            final StoredTable table = sorted.get(middle);
            if (table.id() < id || table.id() == id && table.columns() < columns) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    void write(final LongConsumer out) {
        for (int at = 0; at < sorted.size(); at++) {
            final StoredTable table = sorted.get(at);
            if (table.limit() > 0) {
                out.accept(table.columns());
                out.accept(table.id());
                table.write(out);
            }
        }
        out.accept(0);
    }

    void read(final LongSupplier in) {
        for (int columns = columns(in); columns > 0; columns = columns(in)) {
            findOrAdd(in.getAsLong(), columns).read(in);
        }
    }

    private static int columns(final LongSupplier in) {
        return Words.within("the columns of a table", in, 0, StoredTable.MAX_COLUMNS);
    }
}
