package io.everbook.testkit.measure;

import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.CpuShares;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.SiteState;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Records the periods in which the whole test machine stalled, for example because its hypervisor or its CPUs were
 * overloaded. A {@link StallProbe} with its own CPU share detects them by waking every two milliseconds. All processes
 * on a machine share the same {@link System#nanoTime()}.
 */
public final class HostStalls implements AutoCloseable {
    private static final String NAME = "standstills";
    /** A stall of this length makes members miss heartbeats and start an election. */
    private static final long LONG_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private final List<TimeSpan> spans = new CopyOnWriteArrayList<>();
    private final ChildProcess process;

    /**
     * Starts the probe.
     *
     * @param shares the shares of the machine's processors.
     * @param logs directory for the process's output.
     */
    public HostStalls(final CpuShares shares, final Path logs) {
        process = ChildProcess.start(NAME, shares.inside(NAME, new JavaCommand()
            .flag("-Xmx16m").flag("-XX:+UseSerialGC").flag("-XX:TieredStopAtLevel=1")
            .of(StallProbe.class.getName())), logs, this::onLine);
    }

    /**
     * Returns how long the machine was running within a period: the longest interval between long stalls, minus the
     * short stalls in that interval.
     *
     * @return nanoseconds.
     */
    public long runningNs(final TimeSpan time) {
        return runningNs(spans, time);
    }

    static long runningNs(final List<TimeSpan> standstills, final TimeSpan time) {
        long longestNs = 0;
        long sinceNs = time.fromNs();
        long shortNs = 0;
        for (final TimeSpan each : standstills) {
            final long sharedNs = time.sharedNs(each);
            if (sharedNs > 0 && each.lengthNs() >= LONG_NS) {
                longestNs = Math.max(longestNs, each.fromNs() - sinceNs - shortNs);
                sinceNs = Math.min(each.toNs(), time.toNs());
                shortNs = 0;
            } else {
                shortNs += sharedNs;
            }
        }
        return Math.max(longestNs, time.toNs() - sinceNs - shortNs);
    }

    /** {@return the number of stalls, and their longest and total durations in milliseconds} */
    public Map<String, Long> summary() {
        return Map.of("count", (long) spans.size(),
            "longestMs", ms(spans.stream().mapToLong(TimeSpan::lengthNs).max().orElse(0)),
            "totalMs", ms(spans.stream().mapToLong(TimeSpan::lengthNs).sum()));
    }

    @Override
    public void close() {
        process.close();
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    private void onLine(final String line) {
        if (line.startsWith(StallProbe.STOOD)) {
            final Map<String, String> fields = SiteState.fields(line);
            spans.add(new TimeSpan(Long.parseLong(fields.get(StallProbe.FROM)),
                Long.parseLong(fields.get(StallProbe.TO))));
        }
    }
}
