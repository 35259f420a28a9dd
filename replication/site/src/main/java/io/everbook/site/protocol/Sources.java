package io.everbook.site.protocol;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the site to copy from: a preferred one, else the nearest healthy member, a follower rather than the leader,
 * else a standby. If none of them receives new records, it chooses the one that holds the most.
 */
final class Sources {
    /** Standbys that follow each other in a cycle count up to this limit, and then find that they have no source. */
    private static final int HOPS_MAX = 8;
    /** A change costs two round trips without records, and a busy machine seems this much farther away. */
    private static final long MARGIN_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LEADER_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long RANK_NS = TimeUnit.SECONDS.toNanos(100);
    private static final long HOP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<Integer, Long> avoidedUntilNs = new HashMap<>();
    private final Peers peers;
    private final int self;
    private final long agreement;
    private final List<Integer> preferred;
    private long mostBefore;
    private long mostNoted;
    private long notedNs;

    /** The reasons to choose a site, best first. */
    private enum Merit {
        /** During a hand-over, standbys seem live for another moment. A change would drop the last records. */
        HAS_LAST_RECORDS, IS_LIVE, IS_PRESENT, HOLDS_MOST, NONE
    }

    Sources(final Peers peers, final int self, final long agreement, final List<Integer> preferred) {
        this.peers = peers;
        this.self = self;
        this.agreement = agreement;
        this.preferred = preferred;
    }

    void avoid(final int site, final long untilNs) {
        avoidedUntilNs.put(site, untilNs);
    }

    /** Returns the present source unless another is clearly better, or null if there is none. */
    Beacon choose(final int present, final List<Beacon> candidates, final long sequence, final long nowNs) {
        long most = 0;
        for (final Beacon site : candidates) {
            most = isUsable(site, nowNs) ? Math.max(most, site.sequence()) : most;
        }
        if (mostNoted == 0 || nowNs - notedNs > SECOND_NS) {
            mostBefore = mostNoted;
            mostNoted = most;
            notedNs = nowNs;
        }
        Beacon best = null;
        Merit bestMerit = Merit.NONE;
        for (final Beacon site : candidates) {
            final Merit merit = isUsable(site, nowNs) ? merit(site, present, sequence, most) : Merit.NONE;
            if (merit.compareTo(bestMerit) < 0
                || merit == bestMerit && best != null && costNs(site, present) < costNs(best, present)) {
                best = site;
                bestMerit = merit;
            }
        }
        return best;
    }

    /** Whether the leader's records reach a site, and not by way of this one. */
    boolean isLive(final Beacon site) {
        return site.hops() != Beacon.NONE && site.hops() < HOPS_MAX && site.want().source() != self;
    }

    private boolean isUsable(final Beacon site, final long nowNs) {
        final Long untilNs = avoidedUntilNs.get(site.site());
        return site.decidesAs(agreement) && (untilNs == null || nowNs - untilNs >= 0);
    }

    /** A site is not healthy if it lacks what another had a second or two ago. */
    private Merit merit(final Beacon site, final int present, final long sequence, final long most) {
        final boolean isHealthy = site.sequence() >= Math.min(most, mostBefore);
        final boolean hasMore = site.sequence() > sequence;
        if (isHealthy && isLive(site)) {
            return Merit.IS_LIVE;
        }
        if (site.site() == present && (hasMore || most <= sequence)) {
            return isHealthy && hasMore ? Merit.HAS_LAST_RECORDS : Merit.IS_PRESENT;
        }
        return hasMore && site.sequence() == most ? Merit.HOLDS_MOST : Merit.NONE;
    }

    private long costNs(final Beacon site, final int present) {
        final int rank = preferred.contains(site.site()) ? preferred.indexOf(site.site()) : preferred.size();
        final long roundTripNs = peers.of(site.site()).roundTripNs();
        return rank * RANK_NS + site.hops() * HOP_NS + (site.leads() ? LEADER_NS : 0)
            + (site.site() == present ? roundTripNs * 3 / 4 - MARGIN_NS : roundTripNs);
    }
}
