package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Checks invariant I28: the failure of one site, route, neighbour or sender may cost no more than a failover. An outage
 * counts only while there is a healthy {@link Majority} and the test machine itself is not stalled.
 */
final class OutageCheck {
    private static final long SHORTEST_LIMIT_MS = 1_500;
    private static final Outage NONE = new Outage(0, SHORTEST_LIMIT_MS);
    private final Map<String, Long> longestMs = new TreeMap<>();
    private final List<TimeSpan> outages;
    private final Majority majority;
    private final OutageBounds promised;
    private final ToLongFunction<TimeSpan> runningNs;

    /**
     * Creates the check.
     *
     * @param outages the outages across all clients.
     * @param majority the periods with a healthy majority.
     * @param promised the failover times that the sites reported.
     * @param runningNs returns how long the machine was not stalled within a period.
     */
    OutageCheck(
        final List<TimeSpan> outages,
        final Majority majority,
        final OutageBounds promised,
        final ToLongFunction<TimeSpan> runningNs) {
        this.outages = outages;
        this.majority = majority;
        this.promised = promised;
        this.runningNs = runningNs;
    }

    /**
     * Checks the time of each fault, its recovery included, and the times without one.
     *
     * @param faults the injected faults.
     * @param tally counts checks and violations.
     */
    void check(final List<FaultRecord> faults, final Tally tally) {
        faults.stream().filter(fault -> majority.during(fault.time()).findAny().isPresent()).forEach(fault -> {
            final List<Outage> during = outages.stream()
                .filter(silence -> silence.sharedNs(fault.time()) > 0).map(silence -> measure(silence, faults))
                .toList();
            longestMs.merge(fault.kind().label(), during.stream().mapToLong(Outage::ms).max().orElse(0), Math::max);
            check(during, fault.kind().label() + " on " + fault.target(), tally);
        });
        check(outages.stream().filter(silence ->
            faults.stream().allMatch(fault -> silence.sharedNs(fault.time()) == 0)).map(this::measure).toList(),
            "no fault", tally);
    }

    /** {@return the longest counted outage in milliseconds by fault label, omitting faults that left no majority} */
    Map<String, Long> longestMsByKind() {
        return longestMs;
    }

    /** Returns the longest counted outage, with or without a fault, in milliseconds. */
    long longestMs() {
        return outages.stream().map(this::measure).mapToLong(Outage::ms).max().orElse(0);
    }

    private void check(final List<Outage> these, final String when, final Tally tally) {
        final Outage worst = these.stream().max(Comparator.comparingLong(Outage::excessMs)).orElse(NONE);
        tally.checkTiming(Invariant.I28, worst.excessMs() <= 0, () -> "outage of " + worst.ms() + " ms with " + when
            + ", although a majority of sites was healthy; the limit is " + worst.limitMs() + " ms");
    }

    /** A partial fault has a limit of its own, which starts at its injection even if an election is under way. */
    private Outage measure(final TimeSpan silence, final List<FaultRecord> faults) {
        final Outage outage = measure(silence);
        return new Outage(outage.ms(), faults.stream()
            .filter(fault -> fault.kind().isPartial() && silence.sharedNs(fault.time()) > 0)
            .mapToLong(fault -> TimeUnit.NANOSECONDS.toMillis(Math.max(0, fault.struckNs() - silence.fromNs())))
            .map(beforeMs -> Math.min(beforeMs, outage.limitMs()) + Disruption.LIMIT_MS)
            .reduce(outage.limitMs(), Math::max));
    }

    private Outage measure(final TimeSpan silence) {
        final long countsNs = majority.during(silence).mapToLong(runningNs).max().orElse(0);
        return new Outage(TimeUnit.NANOSECONDS.toMillis(countsNs),
            Math.max(SHORTEST_LIMIT_MS, promised.longestMs(silence) * 3 / 2));
    }

    private record Outage(long ms, long limitMs) {
        long excessMs() {
            return ms - limitMs;
        }
    }
}
