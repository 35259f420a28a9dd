package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.cluster.NetworkCluster.Setup;
import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.fault.network.VirtualNetwork;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Measures on the {@link RealisticMap} how long an order takes, and how long a record takes to become safe for a
 * withdrawal. The limit of an order is the round trip from the leader beside the clients to its nearest member. A safe
 * record also needs the round trip to the standby, which receives only committed records.
 */
final class MapLatency {
    private static final String KEY = "map";
    /** These sites run without the optimising compiler, so they are warm sooner. */
    private static final double LONGEST_WARM_UP_SECONDS = 10;

    private final double warmUpSeconds;
    private final double seconds;
    private final Report report;

    MapLatency(final double warmUpSeconds, final double seconds, final Report report) {
        this.warmUpSeconds = Math.min(warmUpSeconds, LONGEST_WARM_UP_SECONDS);
        this.seconds = seconds;
        this.report = report;
    }

    /** Measures this build and, unless it is null, another. Returns false if this host cannot create the map. */
    boolean run(final Setup setup, final Path against) {
        final String unavailable = VirtualNetwork.unavailable();
        if (unavailable != null) {
            report.field(KEY, Map.of("skipped", unavailable)).line("the map was skipped: %s", unavailable);
            return false;
        }
        final Map<String, Object> results = measure(setup, "on the map");
        if (against != null) {
            results.put("other", measure(setup.against(against), "on the map, other build"));
        }
        report.field(KEY, results);
        return true;
    }

    private Map<String, Object> measure(final Setup setup, final String words) {
        final Map<String, String> latencies = NetworkCluster.measure(setup, cluster -> {
            cluster.awaitSafeRepeatedly();
            cluster.trade(Math.round(warmUpSeconds * 1e3));
            cluster.leadFromFirst();
            cluster.takeLatencies();
            cluster.trade(Math.round(seconds * 1e3));
            return cluster.takeLatencies();
        });
        final Map<String, Object> results = new LinkedHashMap<>();
        results.put("order", row(words + ", order", latencies, "orders", RealisticMap.NEAR_MS));
        results.put("safe",
            row(words + ", until safe", latencies, TimedClients.SAFE, RealisticMap.NEAR_MS + RealisticMap.STANDBY_MS));
        return results;
    }

    private Map<String, Object> row(
        final String words, final Map<String, String> latencies, final String name, final int limitMs) {
        final long count = Long.parseLong(latencies.get(name));
        final Map<String, Object> row = new LinkedHashMap<>();
        row.put("timed", count);
        row.put("p50Ms", Long.parseLong(latencies.get(name + "50")) / 1e3);
        row.put("p99Ms", Long.parseLong(latencies.get(name + "99")) / 1e3);
        row.put("limitMs", limitMs);
        report.line("%-36s median %.1f ms   p99 %.1f ms   physical limit %d ms   (%,d timed)", words, row.get("p50Ms"),
            row.get("p99Ms"), limitMs, count);
        return row;
    }
}
