package io.everbook.testkit.bench.support;

import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The timing of a repeated operation.
 *
 * @param latency the time of each operation, in nanoseconds.
 * @param tookNs the time from the start of the first operation to the end of the last.
 */
public record Timed(Histogram latency, long tookNs) {
    private static final double THOUSANDTHS = 1_000;

    /**
     * {@return the rate per second and the latencies in microseconds, by name}
     *
     * @param rate the key of the rate.
     */
    public Map<String, Object> described(final String rate) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put(rate, Math.round(perSecond(latency.getTotalCount(), tookNs)));
        figures.putAll(described(latency));
        return figures;
    }

    /**
     * {@return the sample count and the latencies in microseconds, by name}
     *
     * @param latency the latencies in nanoseconds.
     */
    public static Map<String, Object> described(final Histogram latency) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("p50Us", us(latency, 50));
        figures.put("p99Us", us(latency, 99));
        figures.put("maxUs", us(latency, 100));
        figures.put("count", latency.getTotalCount());
        return figures;
    }

    /**
     * {@return a rate per second}
     *
     * @param count the number of operations.
     * @param tookNs their total duration.
     */
    public static double perSecond(final long count, final long tookNs) {
        return count * (double) TimeUnit.SECONDS.toNanos(1) / tookNs;
    }

    /** {@return a value rounded to three decimal places} */
    public static double rounded(final double value) {
        return Math.round(value * THOUSANDTHS) / THOUSANDTHS;
    }

    private static double us(final Histogram histogram, final double percentile) {
        return rounded(histogram.getValueAtPercentile(percentile) / (double) TimeUnit.MICROSECONDS.toNanos(1));
    }
}
