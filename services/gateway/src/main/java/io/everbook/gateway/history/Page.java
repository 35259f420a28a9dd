package io.everbook.gateway.history;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Selects one page of a list. With an id or a start time it is the first rows from there on, and otherwise the last
 * rows. All bounds are inclusive, and the rows of a page are in ascending order.
 *
 * @param fromId the lowest id, or {@link #NONE}.
 * @param startNs the earliest time, or {@link #NONE}.
 * @param endNs the latest time.
 * @param limit the number of rows, at least 1.
 * @param sinceNs rows that are missing before this time do not make the page incomplete.
 * @param skip the number of rows on earlier pages. Only lists that cannot be paged by id have any.
 */
public record Page(long fromId, long startNs, long endNs, int limit, long sinceNs, long skip) {
    public static final long NONE = -1;

    /** Selects the first page within the bounds. */
    public Page(final long fromId, final long startNs, final long endNs, final int limit, final long sinceNs) {
        this(fromId, startNs, endNs, limit, sinceNs, 0);
    }

    /** Selects the last rows of a list, whether or not any are missing. */
    public static Page latest(final int limit) {
        return new Page(NONE, NONE, Long.MAX_VALUE, limit, Long.MAX_VALUE);
    }

    /** Whether the page begins at an id. */
    public boolean isById() {
        return fromId != NONE;
    }

    /** Whether the page has the first rows within its bounds, and not the last. */
    public boolean isForward() {
        return isById() || startNs != NONE;
    }

    /** {@return the first whole millisecond within the bounds} */
    public long firstMs() {
        return startNs <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(startNs - 1) + 1;
    }

    /** {@return the last millisecond within the bounds} */
    public long lastMs() {
        return TimeUnit.NANOSECONDS.toMillis(endNs);
    }

    /** Returns the page of a list in ascending order. */
    public <T> List<T> of(final Stream<T> rows, final ToLongFunction<T> id, final ToLongFunction<T> timeNs) {
        return cut(rows.filter(row -> id.applyAsLong(row) >= fromId && timeNs.applyAsLong(row) >= startNs
            && timeNs.applyAsLong(row) <= endNs).toList(), id);
    }

    /**
     * Applies the limit. The two rows of a self-trade have one id, and the next page begins at the next id, so they
     * stay together even if that exceeds the limit.
     */
    public <T> List<T> cut(final List<T> rows, final ToLongFunction<T> id) {
        if (rows.size() <= limit || skip > 0) {
            return slice(rows);
        }
        final int at = isForward() ? limit : rows.size() - limit;
        final int twin = id.applyAsLong(rows.get(at - 1)) == id.applyAsLong(rows.get(at)) ? 1 : 0;
        return isForward() ? rows.subList(0, at + twin) : rows.subList(at - twin, rows.size());
    }

    /** Returns this page of all rows within the bounds. */
    public <T> List<T> slice(final List<T> rows) {
        final int near = (int) Math.min(rows.size(), skip);
        final int far = (int) Math.min(rows.size(), skip + limit);
        return isForward() ? rows.subList(near, far) : rows.subList(rows.size() - far, rows.size() - near);
    }

    /** {@return the earliest time of a row that would belong on a page with these rows} */
    public <T> long reachNs(final List<T> rows, final ToLongFunction<T> timeNs) {
        return isForward() || rows.size() < limit ? startNs : timeNs.applyAsLong(rows.get(0));
    }
}
