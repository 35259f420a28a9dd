package io.everbook.history.write;

import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import java.util.List;
import org.agrona.collections.LongArrayList;

/** Maintains {@code open_orders}, where orders wait until their closing execution is appended. */
final class OpenOrders {
    /** Autovacuum runs once a minute, which would let a busy exchange's table grow to many times its rows. */
    private static final int DEAD_ROWS_MIN = 100_000;

    private final LongArrayList outdated = new LongArrayList();
    private final Sql sql;
    private final OrderEncoder encoder;
    private long deadRows;

    OpenOrders(final Sql sql) {
        this.sql = sql;
        encoder = new OrderEncoder(sql.buffer("open_orders", String.join(", ", "order_id, updated_ns",
            Table.ORDER_STATE, OrderEncoder.OWNER, "sequence, ordinal, time_ns", OrderEncoder.INSTRUCTIONS)), false);
    }

    /** Gives up appending these orders. Must be called in a transaction. */
    static void moveToMutable(final Sql sql) {
        sql.update("INSERT INTO mutable_orders SELECT * FROM open_orders");
        sql.update("DELETE FROM open_orders");
    }

    void put(final OrderRow row) {
        remove(row);
        row.isWritten = true;
        encoder.out().int64(row.id).int64(row.updatedNs);
        row.encodeState(encoder);
        encoder.owner(row, row.entered);
        encoder.entry(row);
        encoder.out().endRow();
    }

    void remove(final OrderRow row) {
        if (row.isWritten) {
            outdated.addLong(row.id);
        }
    }

    void flush(final List<Runnable> writes) {
        final List<Long> ids = List.copyOf(outdated);
        writes.add(() -> sql.executeFor("DELETE FROM open_orders WHERE order_id IN (?)", ids));
        deadRows += outdated.size();
        outdated.clear();
        writes.add(encoder.out().take());
    }

    /** Returns work that must be run outside a transaction. */
    Runnable vacuumIfDue(final int liveRows) {
        if (deadRows <= Math.max(DEAD_ROWS_MIN, liveRows) || sql.isSqlite()) {
            return () -> { };
        }
        deadRows = 0;
        return () -> sql.execute("VACUUM (SKIP_LOCKED, TRUNCATE false, PARALLEL 0) open_orders");
    }
}
