package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.testkit.bench.cluster.NetworkCluster.Setup;
import io.everbook.testkit.demo.FailoverRun;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.process.SiteProcess;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures the outage after a kill of the leader and after the silent loss of its host, on a virtual network, and
 * compares it with that of another build. On the map, every event strikes the member beside the clients.
 */
final class OutageComparison {
    /** A further stall within this time of the first response belongs to the same event. */
    private static final long AFTERMATH_MS = 300;

    private final Map<Event, Integer> counts;
    private final long steadyMs;
    private final Report report;
    private final Consumer<String> progress;

    private enum Event {
        KILL("kill", "kill -9"),
        SILENT_LOSS("silentLoss", "silent loss");

        private final String key;
        private final String words;

        Event(final String key, final String words) {
            this.key = key;
            this.words = words;
        }
    }

    OutageComparison(
        final int kills, final int losses, final long steadyMs, final Report report, final Consumer<String> progress) {
        counts = new EnumMap<>(Map.of(Event.KILL, kills, Event.SILENT_LOSS, losses));
        counts.values().removeIf(count -> count == 0);
        this.steadyMs = steadyMs;
        this.report = report;
        this.progress = progress;
    }

    /** Measures this build and, unless it is null, another. Returns the results by kind of event. */
    Map<String, Object> run(final Setup setup, final Path against) {
        final Map<Event, double[]> own = measure(setup);
        final Map<Event, double[]> other = against == null ? null : measure(setup.against(against));
        final Map<String, Object> results = new LinkedHashMap<>();
        for (final Event event : counts.keySet()) {
            final String words = setup.network().label() + ", " + event.words;
            final Map<String, Object> result = new LinkedHashMap<>();
            result.put("outageMs", summary(words, own.get(event)));
            if (other != null) {
                final double ratio = FailoverRun.median(own.get(event)) / FailoverRun.median(other.get(event));
                result.put("otherOutageMs", summary(words + ", other build", other.get(event)));
                result.put("ratio", Math.round(ratio * 1e3) / 1e3);
                report.line("%-36s %.2f", words + ", ratio of medians", ratio);
            }
            results.put(event.key, result);
        }
        return results;
    }

    private Map<String, Object> summary(final String words, final double... outagesMs) {
        final Map<String, Object> summary = FailoverTable.summary("events", outagesMs);
        report.line("%-36s %3d times   min %.0f   median %.0f   max %.0f ms without responses", words,
            outagesMs.length, summary.get("min"), summary.get("median"), summary.get("max"));
        return summary;
    }

    /** The kinds of event take turns, so that both meet the same conditions. */
    private Map<Event, double[]> measure(final Setup setup) {
        final Map<Event, double[]> outagesMs = new EnumMap<>(Event.class);
        counts.forEach((event, count) -> outagesMs.put(event, new double[count]));
        final int turns = counts.values().stream().mapToInt(count -> count).max().orElse(0);
        return NetworkCluster.measure(setup, cluster -> {
            for (int turn = 0; turn < turns; turn++) {
                for (final Event event : counts.keySet()) {
                    if (turn < counts.get(event)) {
                        outagesMs.get(event)[turn] = strike(cluster, setup, event);
                    }
                }
            }
            return outagesMs;
        });
    }

    private double strike(final NetworkCluster cluster, final Setup setup, final Event event) {
        recover(cluster);
        cluster.rig().askStates();
        cluster.trade(steadyMs);
        final SiteProcess leader = cluster.rig().leader();
        final long estimateMs = leader.promisedGapMs();
        final long struckNs = System.nanoTime();
        // The cut comes first, so that the host's kernel cannot report the end of the process.
        final ActiveLinkFault cut = event == Event.SILENT_LOSS ? cluster.links().isolate(leader.name()) : null;
        leader.kill();
        final SiteProcess next = cluster.rig().leader();
        cluster.awaitResponse();
        cluster.trade(AFTERMATH_MS);
        final double outageMs = cluster.takeOutageMs(struckNs);
        progress.accept(setup.label() + ": " + event.words + " of " + leader.name() + " cost " + Math.round(outageMs)
            + " ms, its timers estimated " + estimateMs + " ms, and " + next.name() + " leads");
        if (cut != null) {
            cut.close();
        }
        return outageMs;
    }

    private static void recover(final NetworkCluster cluster) {
        for (final SiteProcess site : cluster.rig().sites()) {
            if (!site.isAlive()) {
                cluster.restart(site);
            }
        }
        cluster.leadFromFirst();
    }
}
