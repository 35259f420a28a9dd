package io.everbook.history.sql;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Collects rows for a batch of INSERT statements, which is the fastest way into SQLite. */
final class InsertBuffer implements RowBuffer {
    private final List<Object[]> rows = new ArrayList<>();
    private final Sql sql;
    private final String statement;
    private Object[] row;
    private int column;

    InsertBuffer(final Sql sql, final String target, final int columns) {
        this.sql = sql;
        statement = "INSERT INTO " + target + " VALUES (?" + ", ?".repeat(columns - 1) + ")";
        row = new Object[columns];
    }

    @Override
    public RowBuffer int64(final long value) {
        return add(value == NULL ? null : value);
    }

    @Override
    public RowBuffer int32(final int value) {
        return add(value);
    }

    @Override
    public RowBuffer flag(final boolean value) {
        return add(value);
    }

    @Override
    public RowBuffer text(final String value) {
        return add(value);
    }

    @Override
    public RowBuffer decimal(final long units, final int places) {
        return add(units == NULL ? null : BigDecimal.valueOf(units, places));
    }

    @Override
    public RowBuffer decimal(final BigDecimal value) {
        return add(value);
    }

    private RowBuffer add(final Object value) {
        row[column++] = value;
        return this;
    }

    @Override
    public RowBuffer nulls(final int count) {
        column += count;
        return this;
    }

    @Override
    public void endRow() {
        rows.add(row);
        row = new Object[row.length];
        column = 0;
    }

    @Override
    public Runnable take() {
        final List<Object[]> taken = List.copyOf(rows);
        rows.clear();
        return taken.isEmpty() ? () -> { } : () -> sql.call(unused -> sql.writeRows(statement, taken));
    }
}
