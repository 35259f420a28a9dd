package io.everbook.testkit.bench.cluster;

import io.everbook.cli.support.Report;
import io.everbook.testkit.demo.FailoverRun;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Measures and reports the failover time with the sites' timers and with Aeron Cluster's default timers, and the
 * switchover time.
 */
final class FailoverTable {
    private static final int MILLISECOND_DIGITS = 10;

    /** The default trading time before each kill. */
    static final long STEADY_MS = 1_000;

    private final Report report;
    private final int rate;
    private final long steadyMs;
    private final Map<String, String> settings;
    private final Path directory;

    /**
     * Prepares the measurement.
     *
     * @param rate commands per second.
     * @param steadyMs the trading time before each kill.
     * @param settings additional configuration properties for every site.
     * @param directory where to keep the sites' files, or null for a temporary directory.
     */
    FailoverTable(
        final Report report,
        final int rate,
        final long steadyMs,
        final Map<String, String> settings,
        final Path directory) {
        this.report = report;
        this.rate = rate;
        this.steadyMs = steadyMs;
        this.settings = settings;
        this.directory = directory;
    }

    /**
     * Runs the measurements.
     *
     * @param kills the number of kills with the sites' timers.
     * @param moves the number of switchovers.
     * @param defaultKills the number of kills with Aeron's default timers.
     */
    void measure(final int kills, final int moves, final int defaultKills) {
        measure("failoverMs", "kill -9 of the leader", kills, settings);
        if (moves > 0) {
            final FailoverRun trial = new FailoverRun(rate, steadyMs, settings, directory);
            final double[] gaps = trial.move(moves);
            report("switchoverMs", "moves", "planned switchover", trial.inDoubt(), gaps);
        }
        measure("failoverDefaultsMs", "kill -9 with Aeron's default timers", defaultKills, aeronDefaults());
    }

    private void measure(final String key, final String words, final int count, final Map<String, String> with) {
        if (count > 0) {
            final FailoverRun trial = new FailoverRun(rate, steadyMs, with, directory);
            final double[] gaps = trial.run(count);
            report(key, "kills", words, trial.inDoubt(), gaps);
        }
    }

    private void report(
        final String key, final String counted, final String words, final long inDoubt, final double... gaps) {
        final Map<String, Object> fields = summary(counted, gaps);
        fields.put("inDoubt", inDoubt);
        report.field(key, fields);
        report.line("%-36s %3d times   min %.0f   median %.0f   max %.0f ms without responses   in doubt %d", words,
            gaps.length, fields.get("min"), fields.get("median"), fields.get("max"), inDoubt);
    }

    /** Returns the statistics of at least one time, with their number under the given key. */
    static Map<String, Object> summary(final String counted, final double... gaps) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(counted, gaps.length);
        fields.put("min", rounded(Arrays.stream(gaps).min().orElseThrow()));
        fields.put("median", rounded(FailoverRun.median(gaps)));
        fields.put("max", rounded(Arrays.stream(gaps).max().orElseThrow()));
        fields.put("inTurn", Arrays.stream(gaps).mapToObj(FailoverTable::rounded).toList());
        return fields;
    }

    private static double rounded(final double milliseconds) {
        return (double) Math.round(milliseconds * MILLISECOND_DIGITS) / MILLISECOND_DIGITS;
    }

    private Map<String, String> aeronDefaults() {
        final Map<String, String> timers = new HashMap<>(settings);
        timers.remove("timers.profile");
        timers.putAll(Map.of(
            "timers.heartbeatInterval", "200",
            "timers.heartbeatTimeout", "10000",
            "timers.electionTimeout", "1000",
            "timers.statusInterval", "100",
            "timers.canvassTimeout", "60000",
            "timers.driverInterval", "1000",
            "timers.imageLiveness", "10000",
            "timers.publicationConnection", "5000"));
        return timers;
    }
}
