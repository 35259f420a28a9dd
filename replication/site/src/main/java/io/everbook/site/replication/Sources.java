package io.everbook.site.replication;

import io.everbook.site.generation.Generation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the site that a standby copies from: one that it was told to prefer, else the nearest member that is well, a
 * follower rather than the leader, else a standby. Where nothing new reaches any, the one that holds most. One thread.
 */
public final class Sources {
    /** Standbys that follow each other in a circle count up to it, and find that they follow nobody. */
    private static final int HOPS_MAX = 8;
    /** A change costs two round trips without records, and a busy machine seems that much farther. */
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

    /** The preferred ones come best first. */
    public Sources(final Peers peers, final int self, final long agreement, final List<Integer> preferred) {
        this.peers = peers;
        this.self = self;
        this.agreement = agreement;
        this.preferred = preferred;
    }

    /** Passes over one that doesn't deliver. */
    public void avoid(final int site, final long untilNs) {
        avoidedUntilNs.put(site, untilNs);
    }

    /** {@return a site that answers, and would make other records than this one; null: there is none} */
    public Beacon differing(final long nowNs) {
        return peers.answering(nowNs).filter(each -> !each.decidesAs(agreement)).findFirst().orElse(null);
    }

    /** {@return the present source, unless another is clearly better; null: there is none} */
    public Beacon choose(final int present, final Generation generation, final long sequence, final long nowNs) {
        avoidedUntilNs.values().removeIf(untilNs -> nowNs - untilNs >= 0);
        final List<Beacon> able = peers.answering(nowNs)
            .filter(each -> each.isOf(generation) && each.decidesAs(agreement))
            .filter(each -> !avoidedUntilNs.containsKey(each.site())).toList();
        final long most = able.stream().mapToLong(Beacon::sequence).max().orElse(0);
        note(most, nowNs);
        final Comparator<Beacon> nearest = Comparator.comparingLong(each -> costNs(each, present));
        final List<Beacon> well = able.stream().filter(each -> each.sequence() >= Math.min(most, mostBefore)).toList();
        return well.stream().filter(each -> each.site() == present && hasLastRecords(each, sequence)).findFirst()
            .or(() -> well.stream().filter(this::isLive).min(nearest))
            .or(() -> able.stream().filter(each -> each.site() == present)
                .filter(each -> each.sequence() > sequence || most <= sequence).findFirst())
            .or(() -> able.stream().filter(each -> each.sequence() == most && most > sequence).min(nearest))
            .orElse(null);
    }

    /** Whether what the leader decides reaches a site, and not by way of this one. */
    public boolean isLive(final Beacon site) {
        return site.hops() != Beacon.NONE && site.hops() < HOPS_MAX && site.want().source() != self;
    }

    /**
     * When members hand over or lose their leader, standbys seem live a moment longer. A change to one of them would
     * drop the last records, which are under way.
     */
    private boolean hasLastRecords(final Beacon site, final long sequence) {
        return !isLive(site) && site.sequence() > sequence;
    }

    /** Who lacks what another had a second or two ago isn't well. */
    private void note(final long most, final long nowNs) {
        if (mostNoted == 0 || nowNs - notedNs > SECOND_NS) {
            mostBefore = mostNoted;
            mostNoted = most;
            notedNs = nowNs;
        }
    }

    private long costNs(final Beacon site, final int present) {
        final int rank = preferred.contains(site.site()) ? preferred.indexOf(site.site()) : preferred.size();
        final long roundTripNs = peers.of(site.site()).roundTripNs();
        return rank * RANK_NS + site.hops() * HOP_NS + (site.leads() ? LEADER_NS : 0)
            + (site.site() == present ? roundTripNs * 3 / 4 - MARGIN_NS : roundTripNs);
    }
}
