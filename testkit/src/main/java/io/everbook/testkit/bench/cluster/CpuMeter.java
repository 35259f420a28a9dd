package io.everbook.testkit.bench.cluster;

import io.everbook.journal.Platform;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures the CPU time that processes, or the threads of a site, use during an interval. */
final class CpuMeter {
    private static final double NS_PER_US = 1_000;
    private static final double HUNDREDTHS = 100;
    /** The CPU microseconds per second that equal one percent of a core. */
    private static final double US_A_PERCENT = 10_000;
    private static final long NS_PER_TICK = 10_000_000;
    /** The position of cutime, which cstime follows, after the name in a process's stat file. */
    private static final int CHILDREN_FIELD = 13;
    private final Supplier<Map<String, Long>> readings;
    private Map<String, Long> before;

    /**
     * Starts to measure.
     *
     * @param pids the process ids, by name.
     */
    CpuMeter(final Map<String, Long> pids) {
        this(() -> read(pids));
    }

    private CpuMeter(final Supplier<Map<String, Long>> readings) {
        this.readings = readings;
        before = readings.get();
    }

    /** Starts to measure processes together with their children. On Linux, that includes those that end meanwhile. */
    static CpuMeter withChildren(final Map<String, Long> pids) {
        return new CpuMeter(() -> {
            final Map<String, Long> read = read(pids);
            read.replaceAll((name, ns) -> ns + childrenNs(pids.get(name)));
            return read;
        });
    }

    private static long childrenNs(final long pid) {
        final long endedTicks = Platform.lines(Platform.proc(pid + "/stat")).stream()
            .flatMap(line -> Stream.of(line.substring(line.lastIndexOf(')') + 2).split(" ")))
            .skip(CHILDREN_FIELD).limit(2).mapToLong(Long::parseLong).sum();
        return endedTicks * NS_PER_TICK
            + ProcessHandle.of(pid).stream().flatMap(ProcessHandle::children).mapToLong(CpuMeter::usedNs).sum();
    }

    private static long usedNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** Starts to measure a site by its stages. */
    static CpuMeter ofStages(final long pid) {
        return new CpuMeter(new ThreadTimes(pid)::read);
    }

    /** {@return the CPU microseconds per command since the last call or the start, by process name} */
    Map<String, Double> perCommand(final double commands) {
        final Map<String, Long> now = readings.get();
        final Map<String, Double> used = new LinkedHashMap<>();
        now.forEach((name, ns) ->
            used.put(name, Math.round((ns - before.get(name)) / NS_PER_US / commands * HUNDREDTHS) / HUNDREDTHS));
        before = now;
        return used;
    }

    /**
     * {@return the CPU usage in percent of one core since the last call or the start, by process name}
     *
     * @param seconds the elapsed time.
     */
    Map<String, Double> percent(final double seconds) {
        return perCommand(seconds * US_A_PERCENT);
    }

    private static Map<String, Long> read(final Map<String, Long> pids) {
        final Map<String, Long> read = new LinkedHashMap<>();
        pids.forEach((name, pid) -> read.put(name, ProcessHandle.of(pid).map(CpuMeter::usedNs).orElse(0L)));
        return read;
    }
}
