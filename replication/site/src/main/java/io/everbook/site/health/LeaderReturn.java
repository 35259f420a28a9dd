package io.everbook.site.health;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a healthy leader returns the leadership to a better member. Every member follows all switchovers, so
 * these rules hold across changes of the leader:
 * <ul>
 * <li>The better member must have been fit without interruption for 20 s. Each return triples that wait, up to 81
 * minutes, until three hours pass without one. Whatever undoes the returns, they therefore become rare.
 * <li>A member that has handed over because of a fault is excluded for a while, because a follower may not show it.
 * <li>A leader that was elected in an operator's switchover stays.
 * </ul>
 *
 * <p>It reads no clock. Not thread safe.
 */
final class LeaderReturn {
    static final int NONE = -1;

    private static final long FIRST_WAIT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long LONGEST_WAIT_NS = TimeUnit.MINUTES.toNanos(81);
    private static final int BACKOFF = 3;
    private static final long CALM_NS = TimeUnit.HOURS.toNanos(3);
    private static final long SHORTEST_EXCLUSION_NS = TimeUnit.MINUTES.toNanos(10);
    /** A change of the leader within this time after a switchover has begun is its result. */
    private static final long MOVE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Map<Integer, Long> betterSinceNs = new HashMap<>();
    private final Map<Integer, Long> faultNs = new HashMap<>();
    private final int self;
    private final LeaderRanking ranking;
    private final long exclusionNs;
    private int leader = NONE;
    private long waitNs = FIRST_WAIT_NS;
    private long returnedNs;
    private long movedNs;
    private boolean isOperatorMoving;
    private boolean isOperatorsChoice;

    /**
     * A member that responds and keeps up with the log.
     *
     * @param isFit whether it is ready, does not keep pausing, and is admitted by the {@link HandOverGuard}.
     */
    record Member(int id, boolean isFit) {
    }

    /** A member is excluded for at least {@code grayIntervalNs}, during which it would not hand over again. */
    LeaderReturn(final int self, final LeaderRanking ranking, final long grayIntervalNs) {
        this.self = self;
        this.ranking = ranking;
        exclusionNs = Math.max(SHORTEST_EXCLUSION_NS, grayIntervalNs);
    }

    /** Notes that a switchover has begun. Call it before {@link #onLeader} reports the result. */
    void onMove(final MoveCause cause, final long nowNs) {
        betterSinceNs.clear();
        movedNs = nowNs;
        isOperatorMoving = cause == MoveCause.OPERATOR;
        if (cause == MoveCause.FAULT) {
            faultNs.put(leader, nowNs);
        } else if (cause == MoveCause.RETURN) {
            waitNs = Math.min(BACKOFF * waitNs(nowNs), LONGEST_WAIT_NS);
            returnedNs = nowNs;
        }
    }

    /** Notes the last known leader. */
    void onLeader(final int member, final long nowNs) {
        if (member != leader) {
            leader = member;
            isOperatorsChoice = isOperatorMoving && nowNs - movedNs < MOVE_NS;
            isOperatorMoving = false;
            betterSinceNs.clear();
        }
    }

    /**
     * Evaluates the members. After it has named one, the wait begins again.
     *
     * @param members including this one, or none while this member must not hand over.
     * @return the member to hand over to now, or {@link #NONE}.
     */
    int target(final List<Member> members, final long nowNs) {
        final List<Integer> available = members.stream().map(Member::id).toList();
        final List<Member> better = members.stream().filter(member -> leader == self && !isOperatorsChoice
            && member.isFit() && !isExcluded(member.id(), nowNs) && ranking.isBetter(member.id(), self, available))
            .toList();
        betterSinceNs.keySet().retainAll(better.stream().map(Member::id).toList());
        better.forEach(member -> betterSinceNs.putIfAbsent(member.id(), nowNs));
        final int best = better.isEmpty() ? NONE
            : ranking.successors(self, available).stream().filter(betterSinceNs::containsKey).findFirst().orElse(NONE);
        if (best == NONE || nowNs - betterSinceNs.get(best) < waitNs(nowNs)) {
            return NONE;
        }
        betterSinceNs.clear();
        return best;
    }

    private long waitNs(final long nowNs) {
        return nowNs - returnedNs < CALM_NS ? waitNs : FIRST_WAIT_NS;
    }

    private boolean isExcluded(final int member, final long nowNs) {
        return faultNs.containsKey(member) && nowNs - faultNs.get(member) < exclusionNs;
    }
}
