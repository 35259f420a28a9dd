package io.everbook.history.query;

import io.everbook.gateway.history.Page;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads pages from a mutable table and its appended rows, in one snapshot. It asks PostgreSQL for one partition at a
 * time until the page is full, because planning a query over the view takes time for each partition.
 */
final class Sources {
    static final String BY_ORDER_ID = "order_id + 0";

    private final ReadConnection sql;
    private final boolean hasAppended;
    private final List<Partition> partitions;

    private record Keyed<T>(long[] key, T value) {
    }

    /** The rows of a table that satisfy a condition. They are in the given partitions, unless they are mutable. */
    record Selection(Table table, Predicate<Partition> partitions, String condition, Object... values) {
    }

    Sources(final ReadConnection sql) {
        this.sql = sql;
        hasAppended = sql.schemaVersion() > Schema.OLDEST_READABLE;
        partitions = hasAppended ? sql.rows(Partition.ALL, Partition::read) : List.of();
    }

    /** Returns the source of a table's mutable rows, which include all order lists and requested orders. */
    String mutable(final Table table) {
        return hasAppended ? table.mutable()
            : table == Table.ORDERS ? "(SELECT *, NULL AS position_tie FROM orders) o" : table.toString();
    }

    /** Returns the time up to which retention has dropped rows, or 0. */
    long droppedNs() {
        return partitions.stream().filter(each -> !each.isRetained()).mapToLong(Partition::untilNs).max().orElse(0);
    }

    Predicate<Partition> during(final long startNs, final long endNs) {
        final long last = partitions.stream().filter(each -> each.untilNs() > endNs)
            .mapToLong(Partition::firstSequence).findFirst().orElse(Long.MAX_VALUE);
        return each -> each.untilNs() >= startNs && each.firstSequence() <= last;
    }

    /** Returns a condition that limits a view to the partitions of a period. */
    String inPeriod(final long startNs, final long endNs) {
        final List<Partition> some = partitions.stream().filter(during(startNs, endNs)).toList();
        return some.isEmpty() || sql.isSqlite() ? ""
            : inPartitions("sequence", some.get(0).firstSequence(), some.get(some.size() - 1).lastSequence());
    }

    /** The OR selects partitions without offering their index by sequence to the planner. */
    private static String inPartitions(final String column, final Object first, final Object last) {
        return " AND (" + column + " BETWEEN " + first + " AND " + last + " OR " + column + " < 0)";
    }

    static Predicate<Partition> withOrders(final long firstId, final long lastId) {
        return each -> each.lastOrderId() >= firstId && each.firstOrderId() <= lastId;
    }

    Predicate<Partition> withTrades(final int instrument, final Page page) {
        final long first = !page.isById() || partitions.size() < 2 ? 0 : sql.number(0, "SELECT first_sequence"
            + " FROM history_first_trades WHERE instrument = ? AND trade_id <= ? ORDER BY first_sequence DESC",
            instrument, page.fromId());
        return during(page.startNs(), page.endNs()).and(each -> each.firstSequence() >= first);
    }

    /** Returns the first or the last row by some columns, or null. */
    <T> T one(
        final Selection selection, final String columns, final boolean isFirst, final ReadConnection.Mapper<T> mapper) {
        return page(selection, columns, isFirst, 1, mapper).stream().findAny().orElse(null);
    }

    /** Returns the first or last rows in ascending order. Except for order ids, the columns must rise with time. */
    <T> List<T> page(
        final Selection selection, final String columns, final boolean isForward, final int limit,
        final ReadConnection.Mapper<T> mapper) {
        final Table table = selection.table();
        final ReadConnection.Mapper<Keyed<T>> keyed = keyed(columns, mapper);
        final List<Keyed<T>> rows = new ArrayList<>();
        final BiConsumer<String, List<Long>> read = (select, more) -> rows.addAll(sql.page(select, columns, isForward,
            keyed, Stream.concat(Stream.of(selection.values()), more.stream()).toArray()));
        final String appended =
            "SELECT * FROM " + table.appended() + " WHERE ordinal IS NOT NULL AND " + selection.condition();
        if (sql.isSqlite() && hasAppended) {
            read.accept(appended, List.of((long) limit));
        }
        for (int i = 0; i < partitions.size() && !sql.isSqlite(); i++) {
            final Partition each = partitions.get(isForward ? i : partitions.size() - 1 - i);
            final long missing = !each.isRetained() || !selection.partitions().test(each) ? 0
                : limit - (BY_ORDER_ID.equals(columns) ? below(rows, each.firstOrderId()) : rows.size());
            if (missing > 0) {
                read.accept(appended + inPartitions(table.partitionKey(), "?", "?"),
                    List.of(each.firstSequence(), each.lastSequence(), missing));
            }
        }
        if (table == Table.ORDERS && hasAppended) {
            read.accept("SELECT * FROM open_orders WHERE " + selection.condition(), List.of((long) limit));
        }
        read.accept("SELECT * FROM " + mutable(table) + " WHERE " + selection.condition(), List.of((long) limit));
        return rows.stream().sorted((one, other) -> Arrays.compare(one.key(), other.key()))
            .skip(isForward ? 0 : Math.max(0, rows.size() - limit)).limit(limit).map(Keyed::value).toList();
    }

    private static <T> long below(final List<Keyed<T>> rows, final long key) {
        return rows.stream().filter(row -> row.key()[0] < key).count();
    }

    private static <T> ReadConnection.Mapper<Keyed<T>> keyed(
        final String columns, final ReadConnection.Mapper<T> mapper) {
        final String[] names = columns.replace(" + 0", "").split(", ");
        return row -> {
            final long[] key = new long[names.length];
            for (int i = 0; i < key.length; i++) {
                key[i] = row.getLong(names[i]);
            }
            return new Keyed<>(key, mapper.map(row));
        };
    }
}
