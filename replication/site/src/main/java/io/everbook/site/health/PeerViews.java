package io.everbook.site.health;

import io.everbook.site.PeerStatus;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What this site's peers said of themselves last, and how long it took to ask them. One thread.
 */
final class PeerViews {
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(3);
    /** What a peer measured holds on while it is cut off, since that is when it is needed. */
    private static final long MEASURED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int ROUND_TRIPS = 8;
    /** Of an answer's time, up to so much is that of threads that sleep at both ends. */
    private static final long WAKING_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private final Map<Integer, View> views = new HashMap<>();

    private record View(PeerStatus status, long askedNs, long atNs, long[] answerNs, int answers) {
        long roundTripNs() {
            final long shortestNs = answers < ROUND_TRIPS ? 0 : Arrays.stream(answerNs).min().orElse(0);
            return Math.max(shortestNs / 2, shortestNs - WAKING_NS);
        }

        /** At least: how long ago it was, a peer says some time after it was asked. */
        boolean hasHeardClientsSince(final long sinceNs) {
            final long agoMs = status.figures().getOrDefault(ClientWatch.HEARD, -1L);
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

    /**
     * The round trip to the farthest peer.
     *
     * @return nanoseconds, by the quickest of its last answers; 0 before there were enough.
     */
    long roundTripNs() {
        return views.values().stream().filter(view -> System.nanoTime() - view.atNs() < STALE_NS)
            .mapToLong(View::roundTripNs).max().orElse(0);
    }

    /** The same of each peer, in microseconds, by its id. */
    Map<String, Long> roundTripsUs() {
        return views.entrySet().stream().filter(view -> view.getValue().roundTripNs() > 0).collect(Collectors.toMap(
            view -> view.getKey().toString(), view -> TimeUnit.NANOSECONDS.toMicros(view.getValue().roundTripNs())));
    }

    /**
     * The largest of the peers' figures of a name.
     *
     * @return 0 if none that answered in the last minute tells it.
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
     * The fittest peer among those that heard a client after a time.
     *
     * @param sinceNs by {@link System#nanoTime()}.
     * @return its id, -1 if there is none.
     */
    int fittestHearingClients(final long sinceNs) {
        return fittest(view -> view.hasHeardClientsSince(sinceNs));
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
