package io.everbook.site.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the log's clock at the median of the sites' clocks, so that no single clock moves the log's time (design rule
 * 5). The log's clock jumps to the median while the site does not vote, and is slewed towards it otherwise.
 *
 * <p>An even number of clocks has two medians. Both count as correct. The log follows the one that other
 * sites have confirmed, or else the earlier one, because the log's time can never be taken back.
 */
public final class Clocks {
    /** A site whose clock differs by more is not ready, and is the last to ask for votes. */
    public static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long VALID_NS = TimeUnit.SECONDS.toNanos(5);

    private final SiteView view;
    private final Ports.Clock clock;
    private Beacon.Clock own;
    private boolean isLogConfirmed;
    private boolean isInDoubt;

    /** A clock's offset from this site's monotonic clock. It is a range, so that a delay never looks like an error. */
    private record Reading(long earliestNs, long latestNs, boolean isConfirmed, boolean isMeasured) {
        long leadOf(final long offsetNs) {
            return offsetNs - Math.max(earliestNs, Math.min(latestNs, offsetNs));
        }
    }

    Clocks(final SiteView view) {
        this.view = view;
        clock = view.ports.clock();
        own = new Beacon.Clock(clock.wallOffsetNs(), false);
    }

    /** Says what is wrong with a clock that is so far ahead, or returns an empty string. */
    public static String describe(final long aheadNs) {
        return isWithinLimit(aheadNs) ? "" : "its clock is " + TimeUnit.NANOSECONDS.toMillis(aheadNs)
            + " ms ahead of its peers' median (negative: behind); the limit is "
            + TimeUnit.NANOSECONDS.toMillis(LIMIT_NS) + " ms";
    }

    void update() {
        final long wallNs = clock.wallOffsetNs();
        final long logNs = clock.logOffsetNs();
        own = new Beacon.Clock(wallNs, isLogConfirmed && isWithinLimit(wallNs - logNs));
        final List<Reading> readings = readings();
        final Reading low = readings.get((readings.size() - 1) / 2);
        final Reading high = readings.get(readings.size() / 2);
        final Reading agreed = high.isConfirmed && !low.isConfirmed ? high : low;
        final boolean hasPeers = readings.size() > 1;
        final boolean jumps = hasPeers && !view.shared.state().votes() && !isWithinLimit(agreed.leadOf(logNs));
        follow(agreed, wallNs, jumps);
        isInDoubt = !isWithinLimit(agreed.leadOf(wallNs))
            && readings.stream().noneMatch(reading -> reading.isMeasured && !isWithinLimit(reading.leadOf(wallNs)));
        isLogConfirmed = !jumps && (isLogConfirmed
            || hasPeers && isWithinLimit(low.leadOf(logNs)) && isWithinLimit(high.leadOf(logNs)));
        final long wallAheadNs = lead(wallNs, low, high);
        final long logAheadNs = hasPeers ? lead(clock.logOffsetNs(), low, high) : 0;
        view.shared.clockAheadNs(Math.abs(logAheadNs) > Math.abs(wallAheadNs) ? logAheadNs : wallAheadNs);
    }

    /** Whether a majority of the sites that respond contradicts one of this site's clocks. */
    boolean isWrong() {
        return !isWithinLimit(view.shared.clockAheadNs());
    }

    /**
     * Whether only beacons of unknown delay contradict this site's clock. They may just have waited for a starting
     * process, so the site must not vote yet: the log's clock could then no longer jump back.
     */
    boolean isInDoubt() {
        return isInDoubt;
    }

    Beacon.Clock describe() {
        return own;
    }

    private void follow(final Reading agreed, final long wallNs, final boolean jumps) {
        clock.correct(isWithinLimit(agreed.leadOf(wallNs)) ? 0 : agreed.earliestNs - wallNs, jumps);
    }

    /** The clocks of this site and of those that respond, earliest first. */
    private List<Reading> readings() {
        final long wallNs = own.offsetNs();
        final List<Reading> readings = new ArrayList<>(List.of(new Reading(wallNs, wallNs, own.isConfirmed(), true)));
        for (final Peers.Received each : view.heard) {
            final Beacon.Clock peer = each.beacon().clock();
            if (each.isListed() && view.nowNs - each.atNs() < VALID_NS && !peer.equals(Beacon.Clock.UNKNOWN)) {
                final long earliestNs = peer.offsetNs() + each.sentNs() - each.atNs();
                readings.add(
                    new Reading(earliestNs, earliestNs + each.delayNs(), peer.isConfirmed(), each.isDelayMeasured()));
            }
        }
        readings.sort(Comparator.comparingLong(reading -> -reading.leadOf(wallNs)));
        return readings;
    }

    private static long lead(final long offsetNs, final Reading low, final Reading high) {
        return Math.max(0, high.leadOf(offsetNs)) + Math.min(0, low.leadOf(offsetNs));
    }

    private static boolean isWithinLimit(final long differenceNs) {
        return Math.abs(differenceNs) <= LIMIT_NS;
    }
}
