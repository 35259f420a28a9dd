package io.everbook.history.query;

import io.everbook.gateway.history.Page;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a numbered page of the merged rows of some queries. Each query reads an index by time, sequence and ordinal in
 * batches, so the database sorts nothing, and a late page needs no more memory than the first. The connection's
 * deadline bounds the work. It is used by one thread.
 */
final class PageScan<T> {
    private static final int BATCH = 1_000;

    private final List<Source> sources = new ArrayList<>();
    private final ReadConnection sql;
    private final Page page;
    private final String timeColumn;

    private record Row<T>(T value, long timeNs, long sequence, long ordinal) {
    }

    PageScan(final ReadConnection sql, final Page page, final String timeColumn) {
        this.sql = sql;
        this.page = page;
        this.timeColumn = timeColumn;
    }

    /** Adds a query that ends in a WHERE clause. */
    PageScan<T> add(final String select, final ReadConnection.Mapper<T> mapper, final Object... values) {
        sources.add(new Source(select, mapper, List.of(values)));
        return this;
    }

    /** Returns the page in an order that must agree with that of the indexes. */
    List<T> read(final Comparator<T> order) {
        final Comparator<Source> nearest =
            Comparator.comparing(Source::peek, page.isForward() ? order : order.reversed());
        final Deque<T> rows = new ArrayDeque<>();
        final Consumer<T> keep = page.isForward() ? rows::addLast : rows::addFirst;
        for (long index = 0; rows.size() < page.limit(); index++) {
            final Source next = sources.stream().filter(Source::hasNext).min(nearest).orElse(null);
            if (next == null) {
                break;
            }
            final T row = next.next();
            if (index >= page.skip()) {
                keep.accept(row);
            }
        }
        return List.copyOf(rows);
    }

    private final class Source {
        private final Deque<Row<T>> batch = new ArrayDeque<>();
        private final String select;
        private final ReadConnection.Mapper<T> mapper;
        private final List<Object> values;
        private Row<T> last = page.isForward() ? new Row<>(null, page.startNs(), -1, 0)
            : new Row<>(null, page.endNs(), Long.MAX_VALUE, 0);
        private boolean isExhausted;

        private Source(final String select, final ReadConnection.Mapper<T> mapper, final List<Object> values) {
            this.select = select;
            this.mapper = mapper;
            this.values = values;
        }

        private boolean hasNext() {
            if (batch.isEmpty() && !isExhausted) {
                fetch();
            }
            return !batch.isEmpty();
        }

        private T peek() {
            return batch.getFirst().value();
        }

        private T next() {
            last = batch.removeFirst();
            return last.value();
        }

        private void fetch() {
            final boolean isForward = page.isForward();
            final int size = (int) Math.min(BATCH, page.skip() + page.limit());
            final String key = timeColumn + ", sequence, ordinal";
            final String range = " AND (" + key + (isForward ? ") >" : ") <") + " (?, ?, ?) AND " + timeColumn
                + (isForward ? " <= ?" : " >= ?");
            final List<Object> bounds = List.of(
                last.timeNs(), last.sequence(), last.ordinal(), isForward ? page.endNs() : page.startNs(), size);
            final List<Row<T>> rows = sql.page(select + range, key, isForward, row ->
                new Row<>(mapper.map(row), row.getLong(timeColumn), row.getLong("sequence"), row.getLong("ordinal")),
                Stream.concat(values.stream(), bounds.stream()).toArray());
            rows.forEach(isForward ? batch::addLast : batch::addFirst);
            isExhausted = rows.size() < size;
        }
    }
}
