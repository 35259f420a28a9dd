package io.everbook.site.health;

import io.everbook.site.PeerStatus;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a voluntary hand-over from making the service worse.
 *
 * <ul>
 * <li>The target must reach every sampled client host and every standby that the leader has just reached.
 * <li>For 30 s, the new leader hands back if its predecessor reaches strictly more. That needs the predecessor's
 *     report, so a client or standby that fails at that time moves nothing.
 * <li>A member whose hand-over was undone, or that has stepped aside, is no automatic target for ten minutes.
 * </ul>
 *
 * <p>Every member follows all switchovers. It reads no clock. Not thread safe.
 */
final class HandOverGuard {
    static final int NONE = -1;

    /** The leader's reach is that of the current and the previous period, so that lost echoes do not shrink it. */
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TRIAL_NS = TimeUnit.SECONDS.toNanos(30);
    /** The undoing must begin before the clients give up their connections, which takes them about two seconds. */
    private static final long WORSE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long EXCLUSION_NS = TimeUnit.MINUTES.toNanos(10);

    private final Map<Integer, Long> failedNs = new HashMap<>();
    private final int self;
    private Reach own = Reach.NOTHING;
    private Reach current = Reach.NOTHING;
    private Reach previous = Reach.NOTHING;
    private long sampled;
    private long periodNs;
    private int leader = NONE;
    private boolean isMoving;
    private long movedNs;
    /** The leader that has handed over to this member, during the trial. */
    private int predecessor = NONE;
    private boolean isWorse;
    private long worseNs;
    private boolean isUndoDue;

    HandOverGuard(final int self, final long nowNs) {
        this.self = self;
        periodNs = nowNs;
    }

    /** Notes what this member reaches now, and which client hosts can be compared. */
    void onReach(final Reach reach, final long sampledClients, final long nowNs) {
        if (nowNs - periodNs >= PERIOD_NS) {
            periodNs = nowNs;
            previous = current;
            current = Reach.NOTHING;
        }
        own = reach;
        current = current.plus(reach);
        sampled = sampledClients;
    }

    /** Notes that a switchover has begun. Call it before {@link #onLeader} reports the result. */
    void onMove(final MoveCause cause, final long nowNs) {
        isMoving = cause != MoveCause.UNDO;
        movedNs = nowNs;
        endTrial();
        if (cause == MoveCause.UNDO) {
            failedNs.put(leader, nowNs);
        }
    }

    /** Notes the last known leader. */
    void onLeader(final int member, final long nowNs) {
        if (nowNs - movedNs >= TRIAL_NS) {
            isMoving = false;
            endTrial();
        }
        if (member != leader) {
            endTrial();
            predecessor = isMoving && member == self ? leader : NONE;
            leader = member;
            isMoving = false;
        }
    }

    /** Takes a peer's status. */
    void onStatus(final PeerStatus peer, final long nowNs) {
        if (peer.figures().getOrDefault(PeerStatus.ASIDE_MS, 0L) > 0) {
            failedNs.put(peer.member(), nowNs);
        }
        if (peer.member() == predecessor) {
            final boolean wasWorse = isWorse;
            isWorse = lost(peer).size() > 0 && lacking(peer).size() == 0 && peer.notReady().isEmpty()
                && peer.figures().getOrDefault(PeerStatus.ASIDE_MS, 0L) <= 0;
            worseNs = wasWorse ? worseNs : nowNs;
            isUndoDue = isWorse && nowNs - worseNs >= WORSE_NS;
        }
    }

    /** Returns what this member reaches and a peer does not. */
    Reach lacking(final PeerStatus peer) {
        return current.plus(previous).among(sampled).beyond(peer);
    }

    /** Returns what a peer reaches and this member does not. */
    Reach lost(final PeerStatus peer) {
        return Reach.of(peer, 0).among(sampled).minus(own);
    }

    /** Whether the leader may hand over to a peer on its own initiative. */
    boolean admits(final PeerStatus peer, final long nowNs) {
        final Long sinceNs = failedNs.get(peer.member());
        return (sinceNs == null || nowNs - sinceNs >= EXCLUSION_NS) && lacking(peer).size() == 0;
    }

    /** Returns the predecessor while its status is needed often, and otherwise {@link #NONE}. */
    int awaited() {
        return isWorse || (sampled & ~own.clients()) != 0 ? predecessor : NONE;
    }

    /** Returns the predecessor if the hand-over should be undone, after which the wait begins again. */
    int takeUndo() {
        final int target = isUndoDue ? predecessor : NONE;
        isUndoDue = false;
        isWorse &= target == NONE;
        return target;
    }

    private void endTrial() {
        predecessor = NONE;
        isWorse = false;
        isUndoDue = false;
    }
}
