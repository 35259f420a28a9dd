package io.everbook.site.health;

import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.Roster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects {@link LeaderRanking} and {@link LeaderReturn} to the members' statuses.
 *
 * <p>Each member publishes the order in which the others should succeed it. When a leader is lost, all members
 * therefore use the same order, although their own measurements differ. While members have different preferences, or
 * one runs an older release, no order is published and the leadership is not returned. The preferences are not part of
 * the settings that sites compare, because an older release refuses a key that it does not know.
 *
 * <p>Used by the thread of {@link SiteWatch}.
 */
final class LeaderPlacement {
    /** Metric: a fingerprint of {@code cluster.leaders}. */
    static final String PREFERENCE = "leadersFingerprint";
    /** Metric, followed by a member's id: its rank in the election after the loss of this site as the leader. */
    static final String RANK = "successorRank";

    private final int self;
    private final List<Integer> members;
    private final long fingerprint;
    private final boolean isEnabled;
    private final StatusMetrics metrics;
    private final Nomination nomination;
    private final LeaderRanking ranking;
    private final LeaderReturn decision;

    LeaderPlacement(
        final SiteConfig config, final Roster roster, final StatusMetrics metrics, final Nomination nomination,
        final long nowNs) {
        this.metrics = metrics;
        this.nomination = nomination;
        self = roster.self();
        members = roster.members().stream().map(SiteMember::id).toList();
        fingerprint = Integer.toUnsignedLong(config.leaders().hashCode());
        isEnabled = !config.leaders().equals(List.of(SiteConfig.ANY_LEADER));
        ranking = new LeaderRanking(members, config.leaders().stream()
            .flatMap(name -> roster.members().stream().filter(member -> member.name().equals(name)))
            .map(SiteMember::id).toList(), nowNs);
        decision = new LeaderReturn(self, ranking, TimeUnit.MILLISECONDS.toNanos(config.gray().intervalMs()));
        metrics.add(PREFERENCE, () -> fingerprint);
    }

    void onMove(final MoveCause cause, final long nowNs) {
        decision.onMove(cause, nowNs);
    }

    void onLeader(final int member, final long nowNs) {
        decision.onLeader(member, nowNs);
    }

    /** Takes a peer's round trips and its order of successors. */
    void onStatus(final PeerStatus peer, final long nowNs) {
        final Map<String, Long> figures = peer.figures();
        // An older release underestimates short round trips.
        if (figures.containsKey(PREFERENCE)) {
            members.stream().filter(to -> figures.containsKey(PeerViews.ROUND_TRIP + to)).forEach(to -> ranking
                .onRoundTrip(peer.member(), to, TimeUnit.MICROSECONDS.toNanos(figures.get(PeerViews.ROUND_TRIP + to)),
                    nowNs));
        }
        nomination.successors(peer.member(), members.stream().filter(id -> figures.containsKey(RANK + id))
            .sorted(Comparator.comparing(id -> figures.get(RANK + id))).toList());
    }

    /**
     * Publishes this member's successors, and decides on a return.
     *
     * @param mayHandOver whether this member leads and is ready.
     * @return the member to hand over to now, or {@link LeaderReturn#NONE}.
     */
    int evaluate(
        final PeerViews views, final boolean mayHandOver, final Predicate<PeerStatus> isAdmitted, final long nowNs) {
        views.roundTripsNs().forEach((to, roundTripNs) -> ranking.onRoundTrip(self, to, roundTripNs, nowNs));
        final List<PeerStatus> peers = views.responding().stream().filter(PeerStatus::keepsUp).toList();
        final boolean isAgreed =
            isEnabled && peers.stream().allMatch(peer -> peer.figures().getOrDefault(PREFERENCE, -1L) == fingerprint);
        // The order ignores which members are up, so that it does not change just when the next one may fail.
        final List<Integer> order = isAgreed ? ranking.successors(self, members) : List.of();
        metrics.replace(
            RANK, order.stream().collect(Collectors.toMap(String::valueOf, id -> (long) order.indexOf(id))));
        return decision.target(isAgreed && mayHandOver ? candidates(peers, isAdmitted) : List.of(), nowNs);
    }

    private List<LeaderReturn.Member> candidates(
        final List<PeerStatus> peers, final Predicate<PeerStatus> isAdmitted) {
        final List<LeaderReturn.Member> all = new ArrayList<>();
        all.add(new LeaderReturn.Member(self, true));
        peers.forEach(peer -> all.add(new LeaderReturn.Member(peer.member(),
            peer.notReady().isEmpty() && peer.figures().getOrDefault(GrayWatch.PAUSING, 0L) == 0
            && isAdmitted.test(peer))));
        return all;
    }
}
