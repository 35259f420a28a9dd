package io.everbook.jmh.pipeline;

import org.HdrHistogram.Histogram;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that a round measures. */
enum Figure {
    CPU("perCpuSecond", "cpuRatio", "Commands per CPU second", 0),
    WALL("perSecond", "wallRatio", "Commands per second", 0),
    BYTES("bytesPerCommand", "bytesRatio", "Journal bytes per command", 0),
    P50("p50Ns", "p50Ratio", "Latency p50, ns", 50),
    P99("p99Ns", "p99Ratio", "Latency p99, ns", 99),
    P999("p999Ns", "p999Ratio", "Latency p99.9, ns", 99.9);

    final String key;
    final String ratioKey;
    final String label;
    /** The percentile of the latencies, or 0 for a figure of a throughput round. */
    final double percentile;

    Figure(final String key, final String ratioKey, final String label, final double percentile) {
        this.key = key;
        this.ratioKey = ratioKey;
        this.label = label;
        this.percentile = percentile;
    }

    static Map<Figure, Double> of(final Histogram latenciesNs) {
        return Stream.of(P50, P99, P999).collect(Collectors.toMap(
            figure -> figure, figure -> (double) latenciesNs.getValueAtPercentile(figure.percentile)));
    }

    /** Returns a value that is higher for a better result. */
    double merit(final double value) {
        return this == CPU || this == WALL ? value : -value;
    }
}
