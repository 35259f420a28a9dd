package io.everbook.engine.extension.store;

import io.everbook.api.extension.Table;
import io.everbook.engine.table.LongIndex;
import io.everbook.engine.table.LongTable;
import io.everbook.engine.table.Words;

import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A table of an extension (EXT-3). A free row holds zeros and links to the next free row. Grows by pages. */
final class StoredTable implements Table {
    static final int MAX_COLUMNS = 1_024;

    private static final int KEY = 0;
    private static final int LINK = 1;
    private static final int VALUES = 2;
    private static final int IN_USE = -2;
    /** The undo log holds the index of a word, or one of these with a key. */
    private static final int APPENDED = -1;
    private static final int REUSED = -2;
    private static final int REMOVED = -3;

    private final LongIndex index = new LongIndex();
    private final LongTable words = new LongTable();
    private final ExtensionState owner;
    private final transient UndoLog log;
    private final long id;
    private final int columns;
    private int limit;
    private int firstFree = NONE;

    StoredTable(final ExtensionState owner, final UndoLog log, final long id, final int columns) {
        this.owner = owner;
        this.log = log;
        this.id = id;
        this.columns = columns;
    }

    long id() {
        return id;
    }

    int columns() {
        return columns;
    }

    @Override
    public int find(final long key) {
        return index.find(key);
    }

    @Override
    public int findOrAdd(final long key) {
        int row = index.find(key);
        if (row == NONE) {
            log.beginChange(owner);
            log.add(this, firstFree == NONE ? APPENDED : REUSED, key);
            row = allocate(key);
            log.endChange();
        }
        return row;
    }

    private int allocate(final long key) {
        final int row = firstFree == NONE ? limit++ : firstFree;
        firstFree = firstFree == NONE ? NONE : (int) words.get(at(row) + LINK);
        words.set(at(row) + KEY, key);
        words.set(at(row) + LINK, IN_USE);
        index.put(key, row);
        return row;
    }

    @Override
    public void remove(final int row) {
        final long key = key(row);
        log.beginChange(owner);
        for (int column = 0; column < columns; column++) {
            change(at(row) + VALUES + column, 0);
        }
        log.add(this, REMOVED, key);
        free(key);
        log.endChange();
    }

    private void free(final long key) {
        final int row = index.remove(key);
        words.set(at(row) + LINK, firstFree);
        firstFree = row;
    }

    @Override
    public long key(final int row) {
        return words.get(existing(row) + KEY);
    }

    @Override
    public long get(final int row, final int column) {
        Objects.checkIndex(column, columns);
        return row == NONE ? 0 : words.get(at(Objects.checkIndex(row, limit)) + VALUES + column);
    }

    @Override
    public void set(final int row, final int column, final long value) {
        final long place = existing(row) + VALUES + Objects.checkIndex(column, columns);
        log.beginChange(owner);
        change(place, value);
        log.endChange();
    }

    private void change(final long place, final long value) {
        final long before = words.get(place);
        if (before != value) {
            log.add(this, place, before);
            words.set(place, value);
        }
    }

    void undo(final long place, final long before) {
        if (place >= 0) {
            words.set(place, before);
        } else if (place == REMOVED) {
            allocate(before);
        } else if (place == REUSED) {
            free(before);
        } else {
            limit = index.remove(before);
        }
    }

    @Override
    public boolean exists(final int row) {
        return row >= 0 && row < limit && words.get(at(row) + LINK) == IN_USE;
    }

    @Override
    public int limit() {
        return limit;
    }

    @Override
    public int size() {
        return index.size();
    }

    private long existing(final int row) {
        if (!exists(row)) {
            throw new IllegalArgumentException("table " + id + " has no row " + row);
        }
        return at(row);
    }

    private long at(final int row) {
        return (long) row * (VALUES + columns);
    }

    void write(final LongConsumer out) {
        out.accept(limit);
        out.accept(firstFree);
        for (int row = 0; row < limit; row++) {
            out.accept(words.get(at(row) + LINK));
            if (exists(row)) {
                out.accept(key(row));
                for (int column = 0; column < columns; column++) {
                    out.accept(get(row, column));
                }
            }
        }
    }

    void read(final LongSupplier in) {
        limit = Words.within("the rows of a table", in, 0, Integer.MAX_VALUE);
        firstFree = Words.within("a free row", in, NONE, limit - 1);
        for (int row = 0; row < limit; row++) {
            words.set(at(row) + LINK, Words.within("a row's link", in, IN_USE, limit - 1));
            if (exists(row)) {
                words.set(at(row) + KEY, in.getAsLong());
                index.put(key(row), row);
                for (int column = 0; column < columns; column++) {
                    words.set(at(row) + VALUES + column, in.getAsLong());
                }
            }
        }
    }
}
