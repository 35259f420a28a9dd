package io.everbook.gateway.state;

import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * An unplanned promotion, after which reports that customers have received may be void. The range of ids is the same
 * at every gateway. The lists hold only what this gateway had read before the promotion.
 *
 * @param generation the generation that the promotion began.
 * @param timeNs the time of the promotion. It is known only from the generation's second record on.
 * @param lastVoidId the last void execution id. Below logic version 7 ids are used again, and the range is empty.
 * @param trades the void fills of all sessions.
 * @param orders the orders whose last report is void, as they were reported.
 */
public record LostRecords(
    int generation, long keptNs, long timeNs, long firstVoidId, long lastVoidId, List<Execution> trades,
    List<Order> orders) {

    /** Returns the number of generations in which void reports can have been sent; 0 below logic version 7. */
    public long generations() {
        return lastVoidId < firstVoidId ? 0 : 1 + Promotions.generationsOf(lastVoidId - firstVoidId);
    }

    LostRecords at(final long promotedNs) {
        return new LostRecords(generation, keptNs, promotedNs, firstVoidId, lastVoidId, trades, orders);
    }

    /** Returns a session's void trades. */
    public Stream<Execution> tradesOf(final int session) {
        return ofSession(trades, trade -> trade.order().session(), session);
    }

    /** Returns a session's orders that have a void report. */
    public Stream<Order> ordersOf(final int session) {
        return ofSession(orders, Order::session, session);
    }

    /** The rows are sorted by session. Every subscriber asks, and lost liquidations can leave a row for each. */
    private static <T> Stream<T> ofSession(final List<T> rows, final ToIntFunction<T> sessionOf, final int session) {
        int low = 0;
        for (int high = rows.size(); low < high;) {
            final int middle = (low + high) / 2;
            if (sessionOf.applyAsInt(rows.get(middle)) < session) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return rows.subList(low, rows.size()).stream().takeWhile(row -> sessionOf.applyAsInt(row) == session);
    }

    /** Whether an execution id belongs to a lost record. */
    public boolean isVoid(final long executionId) {
        return executionId >= firstVoidId && executionId <= lastVoidId;
    }
}
