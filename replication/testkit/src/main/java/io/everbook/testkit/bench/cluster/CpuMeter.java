package io.everbook.testkit.bench.cluster;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Measures the CPU time that processes, or the threads of a site, use during an interval.
 */
final class CpuMeter {
    private static final double NS_PER_US = 1_000;
    private static final double HUNDREDTHS = 100;
    /** In a second. */
    private static final double US_A_PERCENT = 10_000;
    private final Supplier<Map<String, Long>> readings;
    private Map<String, Long> before;

    /**
     * Starts to measure.
     *
     * @param pids by the process's name.
     */
    CpuMeter(final Map<String, Long> pids) {
        this(() -> read(pids));
    }

    private CpuMeter(final Supplier<Map<String, Long>> readings) {
        this.readings = readings;
        before = readings.get();
    }

    /** Starts to measure a site by its stages. */
    static CpuMeter ofStages(final long pid) {
        return new CpuMeter(() -> ThreadTimes.of(pid));
    }

    /**
     * What was used since the last call, or the start.
     *
     * @param commands that it was used for.
     * @return microseconds a command, by the process's name.
     */
    Map<String, Double> perCommand(final double commands) {
        final Map<String, Long> now = readings.get();
        final Map<String, Double> used = new LinkedHashMap<>();
        now.forEach((name, ns) ->
            used.put(name, Math.round((ns - before.get(name)) / NS_PER_US / commands * HUNDREDTHS) / HUNDREDTHS));
        before = now;
        return used;
    }

    /**
     * What was used since the last call, or the start.
     *
     * @param seconds since then.
     * @return percent of one core, by the process's name.
     */
    Map<String, Double> percent(final double seconds) {
        return perCommand(seconds * US_A_PERCENT);
    }

    private static Map<String, Long> read(final Map<String, Long> pids) {
        final Map<String, Long> read = new LinkedHashMap<>();
        pids.forEach((name, pid) -> read.put(name, ProcessHandle.of(pid)
            .flatMap(process -> process.info().totalCpuDuration()).orElse(Duration.ZERO).toNanos()));
        return read;
    }
}
