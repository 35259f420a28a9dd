package io.everbook.jmh.engine;

import org.HdrHistogram.Histogram;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the service time of each message, and the response time at a fixed arrival rate. The load is open loop:
 * response time is measured from the intended arrival time and includes queueing. Both include the cost of reading the
 * clock, which is reported as {@code timerNs}.
 */
final class Latency {
    private static final int[] RATES = {500_000, 1_000_000, 2_000_000};
    private static final int WARM_UPS = 2;
    private static final long MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private final Flow flow;
    private final BenchmarkedEngine engine;

    Latency(final Flow flow, final BenchmarkedEngine engine) {
        this.flow = flow;
        this.engine = engine;
    }

    /** Runs the measurements and adds them to a result. */
    void addTo(final Map<String, Object> result) {
        final Histogram timer = new Histogram(MAX_NS, 3);
        result.putAll(percentiles(service(timer)));
        result.put("timerNs", timer.getValueAtPercentile(50));
        final Map<String, Object> responses = new LinkedHashMap<>();
        for (final int rate : RATES) {
            responses.put(Integer.toString(rate), percentiles(response(rate)));
        }
        result.put("responseNs", responses);
    }

    private static Map<String, Long> percentiles(final Histogram histogram) {
        final Map<String, Long> percentiles = new LinkedHashMap<>();
        percentiles.put("p50Ns", histogram.getValueAtPercentile(50));
        percentiles.put("p99Ns", histogram.getValueAtPercentile(99));
        percentiles.put("p999Ns", histogram.getValueAtPercentile(99.9));
        return percentiles;
    }

    private Histogram service(final Histogram timer) {
        final Histogram service = new Histogram(MAX_NS, 3);
        for (int round = 0; round < WARM_UPS; round++) {
            service.reset();
            final int end = begin();
            for (int message = flow.unmeasured(); message < end; message++) {
                final long start = System.nanoTime();
                engine.apply(message);
                final long done = System.nanoTime();
                service.recordValue(Math.min(done - start, MAX_NS));
                timer.recordValue(Math.min(System.nanoTime() - done, MAX_NS));
            }
        }
        return service;
    }

    private Histogram response(final int rate) {
        final Histogram response = new Histogram(MAX_NS, 3);
        final int end = begin();
        final double gapNs = 1e9 / rate;
        final long start = System.nanoTime();
        for (int message = flow.unmeasured(); message < end; message++) {
            final long due = start + (long) ((message - flow.unmeasured()) * gapNs);
            while (System.nanoTime() < due) {
                Thread.onSpinWait();
            }
            engine.apply(message);
            response.recordValue(Math.min(System.nanoTime() - due, MAX_NS));
        }
        return response;
    }

    /** Fills the book and returns the index at which to stop, after at most 500,000 messages. */
    private int begin() {
        engine.begin();
        for (int message = 0; message < flow.unmeasured(); message++) {
            engine.apply(message);
        }
        return Math.min(flow.size(), flow.unmeasured() + BenchmarkFork.ROUND);
    }
}
