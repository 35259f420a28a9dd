package io.everbook.testkit.demo;

import io.everbook.testkit.demo.RecordedOrders.Row;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.verify.client.Market;

import java.nio.file.Path;
import java.util.List;

/**
 * What a run of the demo is to do.
 *
 * @param seed      of the generated flow.
 * @param rate      commands a second, over all sessions.
 * @param kills     one after the other, each told by how the leader dies.
 * @param steadyMs  of plain flow before every kill and after the last.
 * @param orders    recorded orders to send in place of generated ones; null for those.
 * @param directory for the run's files; null for a temporary one.
 * @param keep      keep the sites' files even if all is well.
 */
record DemoConfig(
    long seed, int rate, List<Failover.Cause> kills, long steadyMs, Path orders, Path directory, boolean keep) {
    /** Fewest commands in flight at a kill, for the kill to count. */
    static final int MIN_IN_FLIGHT = 64;
    /** The slowest flow that is order flow. */
    static final int MIN_RATE = 1_000;
    /** Sites, by provider. */
    static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");

    /** Who trades, and what: generated orders, or a share of the recorded ones each. */
    Market market() {
        final List<Row> rows = rows();
        final List<Integer> sessions = Market.sessions();
        return Market.orderly(seed, session -> rows.isEmpty()
            ? new GeneratedFlow(seed, session)
            : new RecordedFlow(rows, session, sessions.indexOf(session), sessions.size()));
    }

    private List<Row> rows() {
        return orders == null ? List.of() : RecordedOrders.read(orders);
    }

    /**
     * Where the order flow comes from, in words.
     *
     * @return the seed or the file.
     */
    String flow() {
        return orders == null ? "generated flow of seed " + seed : "recorded orders of " + orders;
    }
}
