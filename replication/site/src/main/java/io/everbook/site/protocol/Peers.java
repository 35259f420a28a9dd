package io.everbook.site.protocol;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The state machine's inbox: the latest beacon of each other site. Thread safe. */
public final class Peers {
    /** A site is silent after four missing beacons. */
    private static final long SILENT_NS = TimeUnit.MILLISECONDS.toNanos(400);
    /** A round trip shrinks at once, but grows only by this fraction of a sample, so that queues count little. */
    private static final int SMOOTHING = 32;
    private static final long FAR_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, Long> commands = new ConcurrentHashMap<>();
    private final Map<Integer, Distance> distances = new ConcurrentHashMap<>();
    private volatile Received[] heard = {};

    /**
     * A beacon with the time of sending by the sender's clock, and the time of arrival by this site's.
     *
     * @param isListed whether both sites had the same list of sites. Otherwise the id may mean another site, so the
     *                 beacon is evidence of a history but counts towards no majority.
     * @param delayNs  an upper bound for the time that this beacon took.
     */
    public record Received(Beacon beacon, boolean isListed, long sentNs, long atNs, long roundTripNs, long delayNs) {
        /** Whether the delay is measured. It is only assumed until the site has received a beacon of this one. */
        boolean isDelayMeasured() {
            return delayNs != FAR_NS;
        }

        /** Whether the site has not fallen silent since. */
        public boolean isRecent(final long nowNs) {
            return nowNs - atNs < SILENT_NS;
        }
    }

    /** The shortest round trips of the current and the previous period. */
    private record Distance(long periodNs, long currentNs, long previousNs) {
        private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(15);

        Distance with(final Distance sample) {
            return sample.periodNs - periodNs < PERIOD_NS
                ? new Distance(periodNs, Math.min(currentNs, sample.currentNs), previousNs)
                : new Distance(sample.periodNs, sample.currentNs, currentNs);
        }
    }

    /** Takes a beacon. The echo is a time of this site's clock that gives the round trip, or 0. */
    public synchronized void put(
        final Beacon beacon, final boolean isListed, final long sentNs, final long echoNs, final long nowNs) {
        final Received before = of(beacon.site());
        final long knownNs = before == null ? FAR_NS : before.roundTripNs;
        final boolean hasEcho = echoNs != 0 && nowNs - echoNs >= 0;
        final long sampleNs = hasEcho ? Math.min(nowNs - echoNs, 2 * FAR_NS) : knownNs;
        final Received[] all = heard;
        int place = 0;
        while (place < all.length && (all[place].beacon.site() != beacon.site() || all[place].isListed != isListed)) {
            place++;
        }
        final Received[] next = Arrays.copyOf(all, Math.max(all.length, place + 1));
        next[place] = new Received(beacon, isListed, sentNs, nowNs,
            Math.min(sampleNs, knownNs + (sampleNs - knownNs) / SMOOTHING), hasEcho ? nowNs - echoNs : FAR_NS);
        heard = next;
        if (hasEcho && isListed) {
            distances.merge(beacon.site(), new Distance(nowNs, sampleNs, sampleNs), Distance::with);
        }
    }

    /** The latest beacon that a site sent under the same list of sites, or null. */
    public Received of(final int site) {
        for (final Received each : heard) {
            if (each.isListed && each.beacon.site() == site) {
                return each;
            }
        }
        return null;
    }

    /**
     * The round trip to a site, or 0 if it is unknown. It is the shortest of the last 15 to 30 s, so a busy or starting
     * site does not look distant. It stays known while the site is down.
     */
    public long roundTripNs(final int site) {
        final Distance distance = distances.get(site);
        return distance == null ? 0 : Math.min(distance.currentNs, distance.previousNs);
    }

    /** The last command of each session, as far as members of this generation have announced it. */
    public Map<Integer, Long> commands() {
        return commands;
    }

    /** A snapshot, which the caller must not change. */
    Received[] all() {
        return heard;
    }
}
