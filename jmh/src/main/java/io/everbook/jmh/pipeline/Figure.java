package io.everbook.jmh.pipeline;

/**
 * The values that a round measures.
 */
enum Figure {
    CPU("perCpuSecond", "cpuRatio", "Commands per CPU second"),
    WALL("perSecond", "wallRatio", "Commands per second"),
    BYTES("bytesPerCommand", "bytesRatio", "Journal bytes per command"),
    P50("p50Ns", "p50Ratio", "Latency p50, ns"),
    P99("p99Ns", "p99Ratio", "Latency p99, ns");

    final String key;
    final String ratioKey;
    final String label;

    Figure(final String key, final String ratioKey, final String label) {
        this.key = key;
        this.ratioKey = ratioKey;
        this.label = label;
    }

    /** Returns a value that is higher for a better result. */
    double merit(final double value) {
        return this == CPU || this == WALL ? value : -value;
    }
}
