package io.everbook.testkit.bench.cluster;

import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The results of the exchange or the echo in one round.
 *
 * @param throughput commands per second, without journal readers.
 * @param oneByOne the throughput without batching, or 0 if it was not measured.
 * @param withReaders the throughput with a reader on each journal, or 0 if it was not measured.
 * @param latency round-trip times at the fixed rate, in nanoseconds.
 * @param cpu CPU microseconds per command, by process.
 * @param threads CPU microseconds per command, by process and thread.
 * @param workload the exchange's logic version and its clients' counters.
 */
record RoundResult(
    double throughput,
    double oneByOne,
    double withReaders,
    Histogram latency,
    Map<String, Double> cpu,
    Map<String, Map<String, Double>> threads,
    Map<String, Object> workload) {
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
        if (oneByOne > 0) {
            figures.put("throughputOneByOne", Math.round(oneByOne));
        }
        if (withReaders > 0) {
            figures.put("throughputWithReaders", Math.round(withReaders));
        }
        if (latency.getTotalCount() > 0) {
            figures.put("p50Us", p50Us());
            figures.put("p99Us", p99Us());
            figures.put("p999Us", p999Us());
            figures.put("maxUs", us(100));
        }
        figures.put("timed", latency.getTotalCount());
        figures.put("cpuUsPerCommand", cpu);
        figures.put("leaderUsPerCommand", threads.getOrDefault("leader", Map.of()));
        figures.put("threadUsPerCommand", threads);
        figures.putAll(workload);
        return figures;
    }

    private double us(final double percentile) {
        return latency.getValueAtPercentile(percentile) / (double) TimeUnit.MICROSECONDS.toNanos(1);
    }
}
