package io.everbook.site.health;

import io.everbook.site.PeerStatus;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Estimates the offset of this site's clock from the median of its peers, using their status responses (design rule 5).
 *
 * <p>A response is in flight for at most the time since its request. The estimate is the smallest offset consistent
 * with that, so a slow network never looks like a wrong clock. The median includes this site, and with an even count it
 * is the value nearer to this site's. One wrong clock among three is therefore detected, and neither of two is blamed.
 * Both the site clocks, which timestamp the log, and the machine clocks, toward which they are slewed, are compared,
 * and the larger offset counts. Not thread safe.
 */
public final class ClockSkew {
    /** A site that differs by more is not ready. */
    public static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<Integer, Difference> peers = new HashMap<>();

    /**
     * Records a peer's clocks.
     *
     * @param status the peer's response.
     * @param clockNs this site's clock when the response arrived.
     * @param wallNs this machine's clock at the same time.
     * @param askedNs the time between the request and the response.
     */
    void onAnswer(final PeerStatus status, final long clockNs, final long wallNs, final long askedNs) {
        peers.put(status.member(), new Difference(
            smallest(status.clockNs() - clockNs, askedNs), smallest(status.wallNs() - wallNs, askedNs)));
    }

    /** Forgets a peer that does not answer any more. */
    void forget(final int member) {
        peers.remove(member);
    }

    /**
     * How far this site is from the median.
     *
     * @return nanoseconds; positive if its clock is ahead.
     */
    long ns() {
        final long site = ahead(peers.values().stream().mapToLong(Difference::clockNs).toArray());
        final long machine = ahead(peers.values().stream().mapToLong(Difference::wallNs).toArray());
        return Math.abs(site) > Math.abs(machine) ? site : machine;
    }

    boolean isTooLarge() {
        return Math.abs(ns()) > LIMIT_NS;
    }

    private static long smallest(final long difference, final long askedNs) {
        return difference >= 0 ? difference : Math.min(0, difference + askedNs);
    }

    private static long ahead(final long[] peersAhead) {
        final long[] all = Arrays.copyOf(peersAhead, peersAhead.length + 1);
        Arrays.sort(all);
        final long low = all[(all.length - 1) / 2];
        final long high = all[all.length / 2];
        return Math.abs(low) < Math.abs(high) ? -low : -high;
    }

    private record Difference(long clockNs, long wallNs) {
    }
}
