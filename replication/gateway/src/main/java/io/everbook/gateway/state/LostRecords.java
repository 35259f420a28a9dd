package io.everbook.gateway.state;

import java.util.List;

/**
 * An unplanned promotion, after which reports that customers have received may be void. The range of ids is the same
 * at every gateway. The lists hold only what this gateway had read before the promotion.
 *
 * @param generation  the generation that the promotion began.
 * @param keptNs      the time of the last record that was kept.
 * @param timeNs      the time of the promotion. It is known only from the generation's second record on.
 * @param firstVoidId the first void execution id.
 * @param lastVoidId  the last void execution id. Below logic version 7 ids are used again, and the range is empty.
 * @param trades      the void fills of all sessions.
 * @param orders      the orders whose last report is void, as they were reported.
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

    /** Whether an execution id belongs to a lost record. */
    public boolean isVoid(final long executionId) {
        return executionId >= firstVoidId && executionId <= lastVoidId;
    }
}
