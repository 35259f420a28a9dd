package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;
import io.everbook.logging.Log;
import io.everbook.site.SiteClock;
import io.everbook.site.aeron.log.LogSnapshots;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.concurrent.TimeUnit;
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
    private final StalledRecording stalled;
    private final StalledTerm stalledTerm;
    private final AdaptiveTimeouts timeouts;
    private final Pauses pauses;
    private final LogSnapshots snapshots;
    private final ConsensusModule.Context context;
    private final Thread launcher = Thread.currentThread();
    private StopPoints stopPoints = StopPoints.NONE;
    private LeaderProbe probe;
    private IntToLongFunction roundTripsNs = member -> 0;
    private Runnable onStep = () -> { };
    private long state = -1;
    private long electingNs = System.nanoTime();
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
        stalled = new StalledRecording(members, timeouts, LOGGER);
        stalledTerm = new StalledTerm(members);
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
        context.appointedLeaderId(nomination.appointed(nowNs, quorum, context.electionTimeoutNs()));
        if (quorum && preVote.cannotWin(context.appointedLeaderId())) {
            nomination.onTargetCannotWin(nowNs, context.electionTimeoutNs());
        }
        final boolean isSettled = now == ElectionState.CLOSED.code();
        heartbeats.listen(isSettled, leads());
        if (now != state) {
            enter(now);
        }
        timeout.apply(now, quorum, clock.timeNanos());
        if (isSettled) {
            stalledTerm.apply(leads(), context.commitPositionCounter().getPlain(), clock.timeNanos());
        }
        electingNs = isSettled ? electingNs : nowNs;
        if (nowNs - electingNs < CLIENTS_COME_NS) {
            members.hurry();
        }
        if (probe != null) {
            probeLeader(isSettled && !leads(), nowNs);
        }
        members.onState(now);
        if (leads()) {
            terms.apply();
        }
        if (isSettled && leads()) {
            catchup.apply(clock.timeNanos(), roundTripsNs);
            stalled.apply(clock.timeNanos());
            sessions.connect(clock.timeNanos());
        }
    }

    private void probeLeader(final boolean follows, final long nowNs) {
        if (probe.isLost(follows ? members.leader() : -1, follows ? members.leaderHeartbeatNs() : 0, nowNs)) {
            members.setHeartbeatTimeout(0);
            members.hurry();
        }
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

    /**
     * Allows a new leader and its followers time to join the log. A member that rejoins an established leader gets no
     * extra time, because its vote is needed if that leader fails.
     */
    private void onElected() {
        final long nowNs = clock.timeNanos();
        final long joinedNs = nowNs + timeout.joiningNs();
        nomination.elected(members.leader());
        if (leads()) {
            members.setHeartbeatTimes(joinedNs);
        } else {
            members.setLeaderHeartbeatTime(nowNs);
        }
        if (leads() || !returned) {
            stalledTerm.elected(context.commitPositionCounter().getPlain(), nowNs);
        }
        heartbeats.countFrom(timeout.isStarted() ? joinedNs : nowNs + WARMING_UP_NS);
        if (timeout.isStarted()) {
            electionReport.end(System.nanoTime(), timeouts.inForce().gapNs() - timeouts.inForce().heartbeatTimeoutNs());
        }
        timeout.elected(nowNs);
    }

    private boolean leads() {
        return context.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
    }
}
