package io.everbook.site.health;

import io.everbook.logging.Log;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.consensus.AdaptiveTimeouts;
import io.everbook.site.aeron.consensus.Nomination;
import io.everbook.site.aeron.log.LogRecording;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.service.LeaderMoves;
import io.everbook.site.service.MoveRefusal;
import io.everbook.site.state.SiteState;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

/**
 * Carries out a switchover to a named member.
 * <ol>
 * <li>The leader gives the target time to connect to the clients, which a member of release 0.2.0 does only now.
 * <li>The leader announces the switchover in the log, and clients pause.
 * <li>When no record has arrived for a moment, so that no command is in doubt, and the target has confirmed the
 * announcement, the leader appends the step that starts the election. A distant or lossy link thus delays the election
 * instead of leaving the target with a shorter log.
 * <li>Each member stops recording the log after it has applied that step. All members then enter the election with
 * equal logs, so it is unanimous and needs no timeout. Followers stop shortly after the leader, which would otherwise
 * call them back into its term, and only when the log has stopped growing, because a target with a shorter log gets no
 * votes.
 * <li>The target requests votes first; see {@link Nomination}.
 * </ol>
 *
 * <p>If a step is lost, clients resume after one second. If the target fails, another member is elected. Used by the
 * thread of {@link SiteWatch}.
 */
final class LeaderMover {
    private static final Log LOGGER = Log.of(LeaderMover.class);
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(60);
    /** The longest wait for the target, which leaves half of the clients' pause for the election. */
    private static final long TARGET_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PRECONNECT_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** The request reaches the target, which connects to the clients and invites them, and they connect to it. */
    private static final int ROUND_TRIPS_TO_PRECONNECT = 3;
    private static final long AFTER_LEADER_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final long STILL_NS = TimeUnit.MILLISECONDS.toNanos(15);
    /** Long enough for a member that has just led to open its streams to the clients again. */
    private static final long REFUSAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long HOLD_NS = TimeUnit.SECONDS.toNanos(1);

    private final Random ids = new Random();
    private final SiteConfig config;
    private final SiteState state;
    private final LeaderMoves moves;
    private final Nomination nomination;
    private final LogRecording recording;
    private final SystemSession session;
    private final AdaptiveTimeouts timeouts;
    private final ObjLongConsumer<MoveCause> onMove;
    private final HandOverGuard guard;
    private LeaderMoves.Step seen;
    /** A move may have been asked for before the watch began. */
    private long askedNs = System.nanoTime();
    private long decided;
    private long reported;
    private long begunNs;
    private long quietNs;
    private long quietAt;
    private long electing;
    private boolean stopping;
    private long stopNs;

    LeaderMover(
        final SiteConfig config,
        final SiteState state,
        final LeaderMoves moves,
        final Nomination nomination,
        final LogRecording recording,
        final SystemSession session,
        final AdaptiveTimeouts timeouts,
        final ObjLongConsumer<MoveCause> onMove,
        final HandOverGuard guard) {
        this.config = config;
        this.state = state;
        this.moves = moves;
        this.nomination = nomination;
        this.recording = recording;
        this.session = session;
        this.timeouts = timeouts;
        this.onMove = onMove;
        this.guard = guard;
        seen = moves.newest();
        state.figures().addAll(MoveRefusal.METRICS, moves::refusal);
    }

    /** Whether clients are paused, so that nothing else should be appended to the log. */
    boolean isMoving(final long nowNs) {
        return seen.step() == LeaderMoves.BEGUN && nowNs - begunNs < HOLD_NS;
    }

    /** Starts a switchover on this site's own initiative. */
    boolean begin(final int target, final MoveCause cause) {
        return session.moveAsLeader(cause.id(1 + ids.nextInt(Integer.MAX_VALUE)), target, LeaderMoves.BEGUN);
    }

    /** Returns the target of a request that is not yet decided, and otherwise -1. */
    int requested() {
        return seen.step() == LeaderMoves.ASKED && decided != seen.id() ? seen.target() : -1;
    }

    /** Returns the target while the leader needs its status, and otherwise -1. */
    int awaited(final long nowNs, final PeerViews peers) {
        return isMoving(nowNs) && nowNs - begunNs < TARGET_NS && peers.isBefore(seen.target(), seen.sequence())
            ? seen.target() : -1;
    }

    int poll(final long nowNs, final boolean leads, final boolean isSettled, final PeerViews peers) {
        final LeaderMoves.Step newest = moves.newest();
        if (newest != seen) {
            seen = newest;
            onStep(nowNs, leads);
        }
        // A member that is already in the election would stop the recording of the next term.
        stopping &= isSettled;
        if (stopping) {
            return stop(nowNs, leads);
        }
        if (seen.step() == LeaderMoves.ASKED && decided != seen.id()) {
            if (leads) {
                return grant(nowNs, peers);
            }
            // Only the leader that was asked decides. A later one would carry out a request that has been refused.
            decided = isSettled ? seen.id() : decided;
        }
        return leads && isMoving(nowNs) && electing != seen.id() ? drain(nowNs, peers) : 0;
    }

    private void onStep(final long nowNs, final boolean leads) {
        if (seen.step() == LeaderMoves.BEGUN || seen.step() == LeaderMoves.ELECT) {
            // The first step counts too, because the election can reach a distant member before the last one does.
            nomination.prefer(seen.target(), nowNs, timeouts.inForce());
            if (reported != seen.id()) {
                reported = seen.id();
                guard.onMove(MoveCause.of(seen.id()), nowNs);
                onMove.accept(MoveCause.of(seen.id()), nowNs);
            }
        }
        switch (seen.step()) {
            case LeaderMoves.ASKED -> askedNs = nowNs;
            case LeaderMoves.BEGUN -> onBegun(nowNs);
            case LeaderMoves.ELECT -> elect(leads ? nowNs : nowNs + AFTER_LEADER_NS);
            default -> LOGGER.warn("a switchover message has the unknown step " + seen.step());
        }
    }

    /** The peers' statuses may be older than the request, so a refusal is delayed. */
    private int grant(final long nowNs, final PeerViews peers) {
        final long travelNs = Math.min(ROUND_TRIPS_TO_PRECONNECT * peers.longestRoundTripNs(), HOLD_NS);
        if (nowNs - askedNs < PRECONNECT_NS + travelNs) {
            return 0;
        }
        final MoveRefusal why = objection(peers);
        if (why == null && session.moveAsLeader(seen.id(), seen.target(), LeaderMoves.BEGUN)) {
            decided = seen.id();
            return 1;
        }
        if (nowNs - askedNs >= REFUSAL_NS + travelNs) {
            decided = seen.id();
            moves.refuse(seen.target(), why == null ? MoveRefusal.BUSY : why, detail(why, peers));
        }
        return 0;
    }

    /** Returns null if the target may take over. */
    private MoveRefusal objection(final PeerViews peers) {
        final PeerStatus target = peers.current(seen.target());
        if (target == null) {
            return seen.target() == config.member() ? MoveRefusal.IS_LEADER : MoveRefusal.NO_RESPONSE;
        }
        if (!peers.unfit(seen.target()).isEmpty()) {
            return MoveRefusal.NOT_READY;
        }
        final Reach lacking = guard.lacking(target);
        return lacking.clients() != 0 ? MoveRefusal.CLIENTS : lacking.standbys() != 0 ? MoveRefusal.STANDBYS : null;
    }

    private String detail(final MoveRefusal why, final PeerViews peers) {
        final PeerStatus target = peers.current(seen.target());
        if (target != null && (why == MoveRefusal.CLIENTS || why == MoveRefusal.STANDBYS)) {
            return "it does not reach " + guard.lacking(target).describe(state.clients(), config.known());
        }
        return why == MoveRefusal.NOT_READY ? peers.unfit(seen.target()) : "";
    }

    private void onBegun(final long nowNs) {
        begunNs = nowNs;
        quietNs = nowNs;
        quietAt = seen.sequence();
    }

    private int drain(final long nowNs, final PeerViews peers) {
        note(state.read().sequence(), nowNs);
        if ((nowNs - quietNs >= QUIET_NS || nowNs - begunNs >= TIMEOUT_NS) && awaited(nowNs, peers) < 0
            && session.moveAsLeader(seen.id(), seen.target(), LeaderMoves.ELECT)) {
            electing = seen.id();
            return 1;
        }
        return 0;
    }

    private void note(final long end, final long nowNs) {
        if (end != quietAt) {
            quietAt = end;
            quietNs = nowNs;
        }
    }

    private void elect(final long atNs) {
        stopNs = atNs;
        stopping = true;
    }

    private int stop(final long nowNs, final boolean leads) {
        if (!leads) {
            note(recording.position(), nowNs);
        }
        if (nowNs - stopNs < 0 || !leads && nowNs - quietNs < STILL_NS && nowNs - stopNs < TIMEOUT_NS) {
            return 0;
        }
        stopping = false;
        recording.stop();
        return 1;
    }
}
