package io.everbook.site.health;

import io.everbook.site.PeerStatus;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps the latest status and the round-trip time of each peer. Not thread safe.
 */
final class PeerViews {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);
    /** A peer's measurement stays valid while the peer is unreachable, because that is when it is needed. */
    private static final long MEASURED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int ROUND_TRIPS = 8;
    /** The part of a response time that sleeping threads at both ends can cause. */
    private static final long WAKING_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private final Map<Integer, View> views = new HashMap<>();

    private record View(PeerStatus status, long askedNs, long atNs, long[] answerNs, int answers) {
        long roundTripNs() {
            final long shortestNs = answers < ROUND_TRIPS ? 0 : Arrays.stream(answerNs).min().orElse(0);
            return Math.max(shortestNs / 2, shortestNs - WAKING_NS);
        }

        /** The estimate is conservative, because the peer measured the age some time after the request was sent. */
        boolean hasClientContactSince(final long sinceNs) {
            final long agoMs = status.figures().getOrDefault(ClientWatch.STATUS_AGE, -1L);
            return agoMs >= 0 && askedNs - TimeUnit.MILLISECONDS.toNanos(agoMs) - sinceNs > 0;
        }
    }

    void onAnswer(final PeerStatus status, final long nowNs, final long tookNs) {
        final View before = views.get(status.member());
        final long[] took = before == null ? new long[ROUND_TRIPS] : before.answerNs();
        final int answers = before == null ? 0 : before.answers();
        took[answers % ROUND_TRIPS] = tookNs;
        views.put(status.member(), new View(status, nowNs - tookNs, nowNs, took, answers + 1));
    }

    /**
     * Why a peer should not lead.
     *
     * @return empty if it may.
     */
    String unfit(final int member) {
        final View view = views.get(member);
        if (view == null || System.nanoTime() - view.atNs() > STALE_NS) {
            return "it does not respond";
        }
        if (!view.status().caughtUp()) {
            return "it has not caught up";
        }
        return view.status().notReady();
    }

    /** The statuses of the peers that respond and are ready. */
    List<PeerStatus> ready() {
        return views.values().stream().map(View::status).filter(peer -> unfit(peer.member()).isEmpty()).toList();
    }

    /**
     * The round trip to the farthest peer.
     *
     * @return nanoseconds, by the quickest of its last answers; 0 before there were enough.
     */
    long roundTripNs() {
        return views.values().stream().filter(view -> System.nanoTime() - view.atNs() < STALE_NS)
            .mapToLong(View::roundTripNs).max().orElse(0);
    }

    /** The round trip to each peer in microseconds, by id. */
    Map<String, Long> roundTripsUs() {
        return views.entrySet().stream().filter(view -> view.getValue().roundTripNs() > 0).collect(Collectors.toMap(
            view -> view.getKey().toString(), view -> TimeUnit.NANOSECONDS.toMicros(view.getValue().roundTripNs())));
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
    int fittest() {
        return fittest(view -> true);
    }

    /**
     * Returns the best peer among those that a client has reached since the given time.
     *
     * @param sinceNs by {@link System#nanoTime()}.
     * @return its id, -1 if there is none.
     */
    int fittestHearingClients(final long sinceNs) {
        return fittest(view -> view.hasClientContactSince(sinceNs));
    }

    private int fittest(final Predicate<View> isWanted) {
        int best = -1;
        long sequence = -1;
        for (final Map.Entry<Integer, View> view : views.entrySet()) {
            if (isWanted.test(view.getValue()) && view.getValue().status().sequence() > sequence
                && unfit(view.getKey()).isEmpty()) {
                best = view.getKey();
                sequence = view.getValue().status().sequence();
            }
        }
        return best;
    }
}
