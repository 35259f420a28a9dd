package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.logging.Log;
import io.everbook.site.SiteClock;
import io.everbook.site.aeron.log.LogSnapshots;
import io.everbook.site.protocol.StandbyFence;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Applies everything that depends on the election state: which member may request votes, the {@link ElectionTimeouts
 * timeouts}, and which members count toward a commit. It runs on the consensus module's thread, at the start of each
 * duty cycle and after each member's report; see {@link ElectionClock}.
 *
 * <p>Pauses during start-up are not used to adapt the timeouts.
 */
public final class ElectionSupervisor {
    static final long WARMING_UP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final Log LOGGER = Log.of(ElectionSupervisor.class);

    /** The time that clients need to reconnect after an election. */
    private static final long CLIENTS_COME_NS = TimeUnit.MILLISECONDS.toNanos(300);
    /** After a pause, the member reads messages for this part of the heartbeat timeout. */
    private static final int RESUMING_DIVISOR = 5;

    private final SiteClock clock;
    private final Nomination nomination;
    private final ConsensusMembers members;
    private final ConsensusSessions sessions;
    private final PreVoteCheck preVote;
    private final HeartbeatIntervalTracker heartbeats;
    private final SlowElectionReport electionReport = new SlowElectionReport(LOGGER);
    private final ElectionTimeouts timeout;
    private final TermGuard terms;
    private final CatchupCompletion catchup;
    private final AdaptiveTimeouts timeouts;
    private final Pauses pauses;
    private final LogSnapshots snapshots;
    private final ConsensusModule.Context context;
    private final Thread launcher = Thread.currentThread();
    private final IntPredicate isOverridden = this::isOverridden;
    private StopPoints stopPoints = StopPoints.NONE;
    private LeaderProbe probe;
    private IntToLongFunction roundTripsNs = member -> 0;
    private Runnable onStep = () -> { };
    private volatile boolean awaitsImage;
    private long state = -1;
    private long electingNs = System.nanoTime();
    private long ranNs = electingNs;
    private long resumedNs = ranNs - 1;
    private int lastLeader = -1;
    private boolean returned;

    /** Creates the supervisor of the consensus module that {@code context} configures. */
    public ElectionSupervisor(
        final SiteClock clock,
        final Nomination nomination,
        final ConsensusMembers members,
        final ConsensusSessions sessions,
        final AdaptiveTimeouts timeouts,
        final Pauses pauses,
        final LogSnapshots snapshots,
        final ConsensusModule.Context context) {
        this.clock = clock;
        this.nomination = nomination;
        this.members = members;
        this.sessions = sessions;
        preVote = new PreVoteCheck(members, timeouts);
        heartbeats = new HeartbeatIntervalTracker(members, timeouts);
        timeout = new ElectionTimeouts(members, timeouts, context);
        terms = new TermGuard(members, context);
        catchup = new CatchupCompletion(members);
        this.timeouts = timeouts;
        this.pauses = pauses;
        this.snapshots = snapshots;
        this.context = context;
    }

    /** Reports each step of an election to the fault injection points. Call it before the module starts. */
    public void stopAt(final StopPoints points) {
        stopPoints = points;
    }

    /**
     * Connects the supervisor to the rest of the site. Call it before the module starts.
     *
     * @param leaderProbe starts an election as soon as it finds the leader lost.
     * @param measuredNs returns the round trip to a member.
     * @param step runs whenever an election changes its state.
     */
    public void connect(final LeaderProbe leaderProbe, final IntToLongFunction measuredNs, final Runnable step) {
        roundTripsNs = measuredNs;
        probe = leaderProbe;
        onStep = step;
    }

    /** The first election is that of a new generation. */
    public void founds() {
        timeout.founds();
    }

    /** The limit for {@link JoinGuard} while this follower joins a log, and otherwise none. Thread safe. */
    public long imageTimeoutNs() {
        return awaitsImage ? timeouts.inForce().serviceTimeoutNs() : Long.MAX_VALUE;
    }

    /** Applies the rules once. It does nothing until the module has started. */
    public void supervise() {
        final AtomicCounter election = context.electionStateCounter();
        if (Thread.currentThread() != launcher && election != null && !election.isClosed()) {
            final long now = election.getPlain();
            onState(now);
            if (now == ElectionState.CLOSED.code()) {
                pauses.running(System.nanoTime());
                timeouts.onTime(clock.timeNanos());
                snapshots.enter(context);
            } else {
                pauses.busy();
            }
        }
    }

    private void onState(final long now) {
        final long nowNs = System.nanoTime();
        final boolean quorum = preVote.isQuorum(nowNs, now == ElectionState.CANVASS.code());
        nomination.unopposed(preVote.isUnopposed(nowNs, context.electionTimeoutNs()));
        context.appointedLeaderId(nomination.appointed(nowNs, quorum, context.electionTimeoutNs()));
        if (quorum && preVote.cannotWin(context.appointedLeaderId())) {
            nomination.onTargetCannotWin(nowNs, context.electionTimeoutNs());
        }
        final boolean isSettled = now == ElectionState.CLOSED.code();
        heartbeats.listen(isSettled, leads());
        if (now != state) {
            enter(now);
        }
        if (now == ElectionState.CANDIDATE_BALLOT.code()) {
            members.ignoreRefusals(isOverridden);
        }
        final boolean isResuming = isResuming(isSettled, nowNs);
        final boolean isLeaderLost = isLeaderLost(now, isResuming, nowNs);
        timeout.apply(now, quorum, isLeaderLost, clock.timeNanos());
        final boolean resigns = nomination.isResigning(leads());
        members.exit().resign(resigns, clock.timeNanos());
        electingNs = isSettled ? electingNs : nowNs;
        if (resigns || isLeaderLost || nowNs - electingNs < CLIENTS_COME_NS && !(isSettled && isResuming)) {
            members.hurry();
        }
        members.onState(now);
        if (leads()) {
            terms.apply();
        }
        if (isSettled && leads() && !resigns) {
            catchup.apply(clock.timeNanos(), roundTripsNs);
            sessions.connect(clock.timeNanos());
        }
    }

    /**
     * After a pause of this thread, heartbeats wait in the sockets, and Aeron would check its timeouts before it reads
     * them. The check is postponed, though not twice in a row. If a standby may have been promoted during the pause,
     * those heartbeats prove nothing, so a leader resigns and the next election passes the {@link StandbyFence}.
     */
    private boolean isResuming(final boolean isSettled, final long nowNs) {
        if (nowNs - ranNs > StandbyFence.LEADERLESS_NS && isSettled && leads() && members.all().length > 1) {
            nomination.resign();
        }
        final long waitNs = timeouts.inForce().heartbeatTimeoutNs() / RESUMING_DIVISOR;
        if (nowNs - ranNs > 2 * waitNs && ranNs - resumedNs > 0) {
            resumedNs = nowNs + waitNs;
            members.tickAt(isSettled ? clock.timeNanos() + waitNs : 0);
        }
        ranNs = nowNs;
        return nowNs - resumedNs < 0;
    }

    /** In a switchover, a follower records the rest of the log before it joins the election. */
    private boolean isLeaderLost(final long now, final boolean isResuming, final long nowNs) {
        final int leader = members.followed();
        lastLeader = leader < 0 ? lastLeader : leader;
        final long heardNs =
            now == ElectionState.CLOSED.code() ? members.leaderHeartbeatNs() : members.leaderMessageNs();
        return probe != null && probe.isLost(leader, heardNs, nowNs)
            || members.exit().hasLeaderLeft() && !nomination.isSwitching(nowNs)
            || !isResuming && timeout.isCutOffInCatchup(now, clock.timeNanos());
    }

    /** The longer log of the last leader holds nothing that it has committed, unless another voter has that too. */
    private boolean isOverridden(final int refuser) {
        return refuser == lastLeader || timeout.overridesRefusals();
    }

    private void enter(final long now) {
        onStep.run();
        stopPoints.reached(StopPoint.ELECTION_STEP, now);
        if (state >= 0 && state != ElectionState.CLOSED.code()) {
            electionReport.left(state, System.nanoTime());
        } else {
            electionReport.begin(System.nanoTime());
            returned = false;
        }
        returned |= now == ElectionState.FOLLOWER_CATCHUP.code();
        // The service also waits while it records a requested snapshot.
        awaitsImage = context.moduleStateCounter().getPlain() != ConsensusModule.State.SNAPSHOT.code()
            && (now == ElectionState.FOLLOWER_CATCHUP_AWAIT.code() || now == ElectionState.FOLLOWER_LOG_AWAIT.code());
        timeout.moved(state, now);
        if (now == ElectionState.LEADER_READY.code() && timeout.isStarted()) {
            sessions.setAside();
        } else {
            sessions.putBack(now == ElectionState.CLOSED.code() && leads(), clock.timeNanos());
        }
        if (now == ElectionState.CLOSED.code()) {
            onElected();
        }
        state = now;
    }

    /** Allows a new leader and its followers time to join the log. */
    private void onElected() {
        final long nowNs = clock.timeNanos();
        final long joinedNs = nowNs + timeout.joiningNs();
        nomination.elected(members.leader());
        if (leads()) {
            members.setHeartbeatTimes(joinedNs);
        } else {
            members.setLeaderHeartbeatTime(nowNs);
        }
        heartbeats.countFrom(timeout.isStarted() ? joinedNs : nowNs + WARMING_UP_NS);
        if (timeout.isStarted()) {
            electionReport.end(System.nanoTime(), timeouts.inForce().gapNs() - timeouts.inForce().heartbeatTimeoutNs());
        }
        timeout.elected(leads(), returned, nowNs);
    }

    private boolean leads() {
        return context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
    }
}
