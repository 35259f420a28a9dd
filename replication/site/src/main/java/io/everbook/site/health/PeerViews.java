package io.everbook.site.health;

import io.everbook.site.PeerStatus;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Keeps the latest status of each peer. Not thread safe. */
final class PeerViews {
    /** Metric, followed by a member's id: the round trip to it in microseconds. */
    static final String ROUND_TRIP = "roundTripUsTo";

    static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);
    /** A peer's measurement stays valid while the peer is unreachable, because that is when it is needed. */
    private static final long MEASURED_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Integer, View> views = new HashMap<>();
    private final IntToLongFunction roundTripNs;

    private record View(PeerStatus status, long atNs) {
    }

    /** Takes the source of the round trip to a site, which returns 0 while that is unknown. */
    PeerViews(final IntToLongFunction roundTripNs) {
        this.roundTripNs = roundTripNs;
    }

    void onAnswer(final PeerStatus status, final long nowNs) {
        views.put(status.member(), new View(status, nowNs));
    }

    /** Whether the latest status of a peer lacks a record. False if the peer has never responded. */
    boolean isBefore(final int member, final long sequence) {
        return views.containsKey(member) && views.get(member).status().sequence() < sequence;
    }

    /**
     * Why a peer should not lead.
     *
     * @return empty if it may.
     */
    String unfit(final int member) {
        final PeerStatus status = current(member);
        if (status == null) {
            return "it does not respond";
        }
        return status.caughtUp() ? status.notReady() : "it has not caught up";
    }

    /** The latest status of a peer that responds, or null. */
    PeerStatus current(final int member) {
        final View view = views.get(member);
        return view == null || System.nanoTime() - view.atNs() > STALE_NS ? null : view.status();
    }

    List<PeerStatus> responding() {
        return views.values().stream().filter(view -> System.nanoTime() - view.atNs() <= STALE_NS).map(View::status)
            .toList();
    }

    /** The statuses of the peers that respond and are ready. */
    private List<PeerStatus> ready() {
        return responding().stream().filter(peer -> unfit(peer.member()).isEmpty()).toList();
    }

    /** The round trip to the farthest peer that responds, or 0 if none is known. */
    long longestRoundTripNs() {
        return responding().stream().mapToLong(peer -> roundTripNs.applyAsLong(peer.member())).max().orElse(0);
    }

    /** The known round trips by the peer's id. */
    Map<Integer, Long> roundTripsNs() {
        return views.keySet().stream().filter(peer -> roundTripNs.applyAsLong(peer) > 0)
            .collect(Collectors.toMap(peer -> peer, roundTripNs::applyAsLong));
    }

    Map<String, Long> roundTripsUs() {
        return roundTripsNs().entrySet().stream().collect(Collectors.toMap(
            trip -> trip.getKey().toString(), trip -> TimeUnit.NANOSECONDS.toMicros(trip.getValue())));
    }

    /**
     * Returns the largest value of a metric among the peers.
     *
     * @return 0 if no peer has reported the metric in the last minute.
     */
    long largest(final String figure) {
        return views.values().stream().filter(view -> System.nanoTime() - view.atNs() < MEASURED_NS)
            .mapToLong(view -> view.status().figures().getOrDefault(figure, 0L)).max().orElse(0);
    }

    /**
     * The peer with the newest record among those that may lead.
     *
     * @return its id, -1 if there is none.
     */
    int fittest(final Predicate<PeerStatus> isAdmitted) {
        return ready().stream().filter(isAdmitted).max(Comparator.comparingLong(PeerStatus::sequence))
            .map(PeerStatus::member).orElse(-1);
    }
}
