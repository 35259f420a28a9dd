package io.everbook.testkit.bench.cluster;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of an open loop at one rate.
 *
 * @param rate the offered commands per second.
 * @param throughput the responses per second.
 * @param unsent the number of commands that were given up because of overload.
 * @param latency the round trips in nanoseconds, from the intended send times.
 */
record RateResult(int rate, long throughput, long unsent, Histogram latency) {
    private static final double SUSTAINED = 0.95;

    static RateResult measure(final LoadClient client, final double seconds, final int rate) {
        final long before = client.answered();
        final long startMs = System.currentTimeMillis();
        final long startNs = System.nanoTime();
        final Histogram latency = client.paced(seconds, rate);
        // The last response needs one round trip even without a backlog.
        final double elapsed = Math.max(seconds, (System.nanoTime() - startNs - latency.getMinValue()) / 1e9);
        latency.setStartTimeStamp(startMs);
        latency.setEndTimeStamp(System.currentTimeMillis());
        final long answered = client.answered() - before;
        return new RateResult(rate, Math.round(answered / elapsed), latency.getTotalCount() - answered, latency);
    }

    boolean isSustained() {
        return unsent == 0 && throughput >= SUSTAINED * rate;
    }

    double us(final double percentile) {
        return latency.getValueAtPercentile(percentile) / 1e3;
    }

    Map<String, Object> described() {
        return new TreeMap<>(Map.of("rate", rate, "throughput", throughput, "sustained", isSustained(),
            "timed", latency.getTotalCount(), "unsent", unsent,
            "p50Us", us(50), "p99Us", us(99), "p999Us", us(99.9), "maxUs", us(100)));
    }

    /** Writes the histogram as a log with one interval. */
    void write(final Path directory) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final HistogramLogWriter log = new HistogramLogWriter(bytes);
        log.outputLogFormatVersion();
        log.outputComment("Round trips in nanoseconds at " + rate + " commands/s");
        log.outputStartTime(latency.getStartTimeStamp());
        log.setBaseTime(latency.getStartTimeStamp());
        log.outputLegend();
        log.outputIntervalHistogram(latency);
        Files.write(directory.resolve("rate-" + rate + ".hlog"), bytes.toByteArray());
    }
}
