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
 * The times in which the machine stood still for everybody: its host had other work, or its processors were asked for
 * far more than they have. Told by a process with a share of its own, which asks for a moment's work every two
 * milliseconds. All processes of a machine read the same {@link System#nanoTime()}.
 */
public final class HostStalls implements AutoCloseable {
    private static final String NAME = "standstills";
    /** Whoever listens for a member counts it as lost after that, and so elects anew. */
    private static final long LONG_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private final List<TimeSpan> spans = new CopyOnWriteArrayList<>();
    private final ChildProcess process;

    /**
     * Starts to watch.
     *
     * @param shares of the machine's processors.
     * @param logs   directory for the process's output.
     */
    public HostStalls(final CpuShares shares, final Path logs) {
        process = ChildProcess.start(NAME, shares.inside(NAME, new JavaCommand()
            .flag("-Xmx16m").flag("-XX:+UseSerialGC").flag("-XX:TieredStopAtLevel=1")
            .of(StallProbe.class.getName())), logs, this::onLine);
    }

    /**
     * For how long the machine ran in a time: the longest part between standstills after which sites have to begin
     * again, less the short ones in it.
     *
     * @param time asked about.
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

    /**
     * What to tell of them.
     *
     * @return how many there were, and how long the longest and all together were, in milliseconds.
     */
    public Map<String, Long> told() {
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
