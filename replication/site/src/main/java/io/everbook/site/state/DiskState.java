package io.everbook.site.state;

import io.everbook.engine.OutageView;
import io.everbook.site.metrics.StatusMetrics;

import java.util.List;

/** What this site has measured on its disk, and what the log says about the members' disks (DSK-1). Thread safe. */
public final class DiskState {
    /** The status figure that is 1 while the site is short of space. */
    public static final String SHORT = "diskShort";
    /** The status figure that is 1 while the exchange rejects new orders with NO_SPACE. */
    public static final String ORDERS_REFUSED = "ordersRefused";
    /** The status figure of the space that must be freed to end the site's shortage. */
    public static final String MISSING_BYTES = "diskMissingBytes";

    private volatile long freeBytes;
    private volatile long missingBytes;
    private volatile List<Integer> reported = List.of();
    private volatile boolean refusesOrders;

    DiskState(final StatusMetrics metrics) {
        metrics.add("diskFreeBytes", () -> freeBytes);
        metrics.add(MISSING_BYTES, () -> missingBytes);
        metrics.add(SHORT, () -> missingBytes > 0 ? 1 : 0);
        metrics.add(ORDERS_REFUSED, () -> refusesOrders ? 1 : 0);
    }

    void measured(final long free, final long missing) {
        freeBytes = free;
        missingBytes = missing;
    }

    /** The space that must be freed, or 0 if the site has enough. */
    public long missingBytes() {
        return missingBytes;
    }

    /** Publishes the engine's state. Call it on the engine's thread. */
    public void onEngine(final OutageView view) {
        reported = view.membersShortOfSpace();
        refusesOrders = view.refusesOrders();
    }

    /** Whether the log's entry for this site differs from its measurement. */
    public boolean needsReport(final int self) {
        return reported.contains(self) != missingBytes > 0;
    }
}
