package io.everbook.site.health;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Compares members as leaders: first by their place in {@code cluster.leaders}, then by their round trip to a majority.
 * A link counts with the shortest round trip that either end has reported in the last one to two minutes, so a busy
 * machine does not look like a distant one. It reads no clock. Not thread safe.
 */
final class LeaderRanking {
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);
    /** A round trip is clearly shorter if it saves this much, and also a quarter of the longer one. */
    private static final long GAIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int GAIN_DIVISOR = 4;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final List<Integer> members;
    private final List<Integer> preferred;
    private Map<Link, Long> current = new HashMap<>();
    private Map<Link, Long> previous = Map.of();
    private long periodNs;

    private record Link(int low, int high) {
        static Link of(final int one, final int other) {
            return new Link(Math.min(one, other), Math.max(one, other));
        }
    }

    /** Takes the ids of all members in their listed order, and those of the preferred leaders, best first. */
    LeaderRanking(final List<Integer> members, final List<Integer> preferred, final long nowNs) {
        this.members = members;
        this.preferred = preferred;
        periodNs = nowNs;
    }

    void onRoundTrip(final int from, final int to, final long roundTripNs, final long nowNs) {
        if (nowNs - periodNs >= PERIOD_NS) {
            periodNs = nowNs;
            previous = current;
            current = new HashMap<>();
        }
        current.merge(Link.of(from, to), roundTripNs, Math::min);
    }

    /** Whether one member is clearly a better leader than another, if only the given members can acknowledge. */
    boolean isBetter(final int one, final int other, final Collection<Integer> available) {
        if (place(one) != place(other)) {
            return place(one) < place(other);
        }
        final long otherNs = majorityNs(other, available);
        return otherNs != UNKNOWN && otherNs - majorityNs(one, available) >= Math.max(GAIN_NS, otherNs / GAIN_DIVISOR);
    }

    /**
     * Returns all members in the order in which they should succeed a leader, which itself comes last. Equal members
     * follow in their listed order, beginning after the leader.
     */
    List<Integer> successors(final int leader, final Collection<Integer> available) {
        final List<Integer> left = new ArrayList<>(members);
        Collections.rotate(left, -members.indexOf(leader));
        left.remove(0);
        final List<Integer> order = new ArrayList<>();
        while (!left.isEmpty()) {
            final Integer best = left.stream()
                .filter(one -> left.stream().noneMatch(other -> isBetter(other, one, available)))
                .findFirst().orElseThrow();
            left.remove(best);
            order.add(best);
        }
        order.add(leader);
        return order;
    }

    private int place(final int member) {
        return preferred.contains(member) ? preferred.indexOf(member) : preferred.size();
    }

    /** The round trip to the farthest member of the nearest majority. */
    private long majorityNs(final int member, final Collection<Integer> available) {
        return available.stream().filter(other -> other != member).map(other -> Link.of(member, other))
            .mapToLong(link -> Math.min(current.getOrDefault(link, UNKNOWN), previous.getOrDefault(link, UNKNOWN)))
            .sorted().skip(Math.max(0, members.size() / 2 - 1)).findFirst().orElse(UNKNOWN);
    }
}
