package io.everbook.testkit.bench.cluster;

import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The results of the exchange or the echo in one round.
 *
 * @param throughput commands per second, without journal readers.
 * @param oneByOne the throughput without batching, or 0 for the echo.
 * @param withReaders the throughput with a reader on each journal, or 0 for the echo.
 * @param latency round-trip times at the fixed rate, in nanoseconds.
 * @param cpu CPU microseconds per command, by process.
 * @param stages the leader's CPU microseconds per command, by thread.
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

    /** {@return the results by name, in commands per second and microseconds} */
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
