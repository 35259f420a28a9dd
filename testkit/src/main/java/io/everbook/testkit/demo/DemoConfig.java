package io.everbook.testkit.demo;

import io.everbook.testkit.demo.RecordedOrders.Row;
import io.everbook.testkit.flow.GeneratedFlow;
import io.everbook.testkit.verify.client.Market;

import java.nio.file.Path;
import java.util.List;

/**
 * The settings of a demo run.
 *
 * @param seed the seed of the generated flow.
 * @param rate commands per second across all sessions.
 * @param kills the cause of each leader change, in order.
 * @param steadyMs the time of undisturbed trading before each kill and after the last.
 * @param orders a file of recorded orders, or null for generated orders.
 * @param directory the directory for the run's files, or null for a temporary one.
 * @param keep whether to keep the sites' files after a successful run.
 */
record DemoConfig(
    long seed, int rate, List<Failover.Cause> kills, long steadyMs, Path orders, Path directory, boolean keep) {
    /** The minimum number of commands in flight for a kill to count. */
    static final int MIN_IN_FLIGHT = 64;
    /** The minimum number of commands per second. */
    static final int MIN_RATE = 1_000;
    /** Sites, by provider. */
    static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");

    /** Returns the market, in which each session sends generated orders or its share of the recorded ones. */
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

    /** {@return a description of the order flow's seed or file} */
    String flow() {
        return orders == null ? "generated flow with seed " + seed : "recorded orders from " + orders;
    }
}
