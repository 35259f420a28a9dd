package io.everbook.testkit.bench;

import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What was measured of one side in one round.
 *
 * @param throughput  commands answered a second, with nothing beside the sites.
 * @param oneByOne    the same with one message a command where the first is measured with several; 0 of the echo.
 * @param withReaders the first with a reader of each journal; 0 of the echo.
 * @param latency     round trips at the steady rate, nanoseconds.
 * @param cpu         microseconds of processor time a command, by process.
 * @param stages      the leader's share of that, by thread.
 */
record RoundResult(
    double throughput,
    double oneByOne,
    double withReaders,
    Histogram latency,
    Map<String, Double> cpu,
    Map<String, Double> stages) {
    double p50Us() {
        return us(50);
    }

    double p99Us() {
        return us(99);
    }

    double p999Us() {
        return us(99.9);
    }

    /**
     * The figures by name.
     *
     * @return commands a second, and microseconds.
     */
    Map<String, Object> described() {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("throughput", Math.round(throughput));
        if (withReaders > 0) {
            figures.put("throughputOneByOne", Math.round(oneByOne));
            figures.put("throughputWithReaders", Math.round(withReaders));
        }
        figures.put("p50Us", p50Us());
        figures.put("p99Us", p99Us());
        figures.put("p999Us", p999Us());
        figures.put("maxUs", us(100));
        figures.put("timed", latency.getTotalCount());
        figures.put("cpuUsPerCommand", cpu);
        figures.put("leaderUsPerCommand", stages);
        return figures;
    }

    private double us(final double percentile) {
        return latency.getValueAtPercentile(percentile) / (double) TimeUnit.MICROSECONDS.toNanos(1);
    }
}
