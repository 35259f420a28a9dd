package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * What a fault has cost the clients. Some faults take effect only after a while, so the disruption begins with the
 * first outage that is longer than an ordinary failover. It ends with the last such outage, so a service that returns
 * and fails again has not returned.
 *
 * @param ms the length of the disruption, or of the longest outage if all were short, without the machine's stalls.
 * @param wallMs the same including the machine's stalls.
 * @param isServing whether every client is being served, and no long outage has ended recently.
 */
public record Disruption(long ms, long wallMs, boolean isServing) {
    /** The longest disruption that a partial fault may cause. */
    public static final long LIMIT_MS = 3_000;
    private static final long LONG_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long STAYS_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /**
     * Measures a period.
     *
     * @param outages the outages of each client, which include those in progress.
     * @param period the time from the injection until now.
     * @param runningNs returns how long the machine was not stalled within a period.
     */
    static Disruption of(
        final List<TimeSpan> outages, final TimeSpan period, final ToLongFunction<TimeSpan> runningNs) {
        final List<TimeSpan> within = outages.stream().filter(outage -> outage.sharedNs(period) > 0)
            .map(outage -> new TimeSpan(Math.max(outage.fromNs(), period.fromNs()), outage.toNs())).toList();
        final List<TimeSpan> lasting = within.stream().filter(each -> runningNs.applyAsLong(each) >= LONG_NS).toList();
        final boolean isServing = within.stream().noneMatch(outage ->
            outage.lengthNs() >= LONG_NS && period.toNs() - outage.toNs() < STAYS_NS
                || outage.lengthNs() >= LONG_NS / 5 && period.toNs() - outage.toNs() < LONG_NS / 5);
        final List<TimeSpan> counted = lasting.isEmpty() ? within : List.of(new TimeSpan(
            lasting.stream().mapToLong(TimeSpan::fromNs).min().orElseThrow(),
            lasting.stream().mapToLong(TimeSpan::toNs).max().orElseThrow()));
        return new Disruption(longestMs(counted, runningNs), longestMs(counted, TimeSpan::lengthNs), isServing);
    }

    private static long longestMs(final List<TimeSpan> spans, final ToLongFunction<TimeSpan> lengthNs) {
        return TimeUnit.NANOSECONDS.toMillis(spans.stream().mapToLong(lengthNs).max().orElse(0));
    }
}
