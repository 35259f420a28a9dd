package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.logging.Log;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import org.agrona.CloseHelper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntPredicate;

/**
 * Gives access to the consensus module's private state about the members: positions, terms, heartbeat times and
 * timeouts. It reads Aeron's fields by reflection, and fails at once if a release has different fields. Used by the
 * consensus module's thread, except for {@link #launch}.
 */
public final class ConsensusMembers {
    private static final Log LOGGER = Log.of(ConsensusMembers.class);
    private static final ClusterMember[] NONE = {};
    /** An age that exceeds every heartbeat timeout and every measured interval. */
    private static final long UNHEARD_NS = 600_000_000_000L;

    private final CatchupReports catchups = new CatchupReports();
    private final LeaderExit exit = new LeaderExit(this);
    private final int self;
    private volatile ClusterMember[] all;
    private volatile long logEnd = -1;
    private Object agent;
    private LogTerm logTerm;

    /** Creates the view of the member with this id. */
    public ConsensusMembers(final int self) {
        this(self, NONE);
    }

    ConsensusMembers(final int self, final ClusterMember... all) {
        this.self = self;
        this.all = all;
    }

    /** Starts the consensus module. Its thread waits until the guards are in place, so that it never runs unguarded. */
    public ConsensusModule launch(final ConsensusModule.Context context, final ConsensusSessions sessions) {
        final CompletableFuture<Void> attached = new CompletableFuture<>();
        final ThreadFactory threads = context.threadFactory();
        final ConsensusModule module = ConsensusModule.launch(context.threadFactory(task -> threads.newThread(() -> {
            attached.join();
            task.run();
        })));
        try {
            attachTo(AeronField.AGENT.get(module));
            sessions.attachTo(agent, context);
            final Object assembler = AeronField.ASSEMBLER.get(AeronField.CONSENSUS_ADAPTER.get(agent));
            final FragmentHandler adapter = (FragmentHandler) AeronField.ASSEMBLER_DELEGATE.get(assembler);
            logTerm = new LogTerm(this, context);
            AeronField.ASSEMBLER_DELEGATE.set(assembler, exit.before(
                new TermFence(this, context, logTerm, new CutGuard(this, catchups.before(adapter), LOGGER))));
            return module;
        } catch (final Throwable ex) {
            CloseHelper.quietClose(module);
            throw ex;
        } finally {
            attached.complete(null);
        }
    }

    void attachTo(final Object conductor) {
        agent = conductor;
        all = (ClusterMember[]) AeronField.MEMBERS.get(agent);
    }

    /** An upper bound for the end of the log, or -1 before the first election. Any thread may ask. */
    public long logEnd() {
        return logEnd;
    }

    /** Call it before each duty cycle. The log can grow only once a leader is known. */
    void onState(final long state) {
        final Object election = all.length == 0 ? null : election();
        if (election == null) {
            return;
        }
        logTerm.apply(election, state);
        if (state == ElectionState.CANVASS.code()) {
            logEnd = AeronField.ELECTION_APPEND_POSITION.getLong(election);
        } else if (state > ElectionState.FOLLOWER_BALLOT.code()) {
            logEnd = Long.MAX_VALUE;
        }
    }

    /** Makes a follower that catches up report in its leader's term, instead of the last term that it has applied. */
    void reportIn(final long term) {
        AeronField.TERM.setLong(agent, term);
    }

    /** Aeron's {@code Election} in progress, or null. */
    Object election() {
        return AeronField.ELECTION.get(agent);
    }

    /** In the order of their ids; empty until they are attached. */
    ClusterMember[] all() {
        return all;
    }

    int self() {
        return self;
    }

    /** This site's member. */
    ClusterMember own() {
        for (final ClusterMember member : all) {
            if (member.id() == self) {
                return member;
            }
        }
        throw new IllegalStateException("there is no member " + self);
    }

    /** The leader's id, or -1 during an election. */
    int leader() {
        for (final ClusterMember member : all) {
            if (member.isLeader()) {
                return member.id();
            }
        }
        return -1;
    }

    /** The leader or winner that this site follows or is joining, or -1. */
    int followed() {
        final Object election = all.length == 0 ? null : election();
        final ClusterMember winner = election == null ? null : (ClusterMember) AeronField.ELECTION_LEADER.get(election);
        final int leader = election == null ? leader() : winner == null ? -1 : winner.id();
        return leader == self ? -1 : leader;
    }

    /** The term of the last leader or winner that this site has accepted. */
    long term() {
        final Object election = election();
        return election == null ? AeronField.TERM.getLong(agent) : AeronField.ELECTION_TERM.getLong(election);
    }

    /** Makes a member's refusal count as a missing vote. In Aeron, one refusal outweighs the votes of a quorum. */
    void ignoreRefusals(final IntPredicate isIgnored) {
        for (final ClusterMember member : all) {
            if (Boolean.FALSE.equals(member.vote()) && isIgnored.test(member.id())) {
                member.vote(null);
            }
        }
    }

    /** Whether a quorum gave this site its votes, or one refused, with which the ballot is lost. */
    boolean isBallotDecided() {
        if (all.length == 0) {
            return false;
        }
        final long term = own().candidateTermId();
        for (final ClusterMember member : all) {
            if (member.candidateTermId() == term && Boolean.FALSE.equals(member.vote())) {
                return true;
            }
        }
        return ClusterMember.isQuorumLeader(all, term);
    }

    CatchupReports catchups() {
        return catchups;
    }

    LeaderExit exit() {
        return exit;
    }

    /** Ends a member's catch-up by briefly treating it as having reached the leader's position. */
    void endCatchup(final ClusterMember member) {
        final long reported = member.logPosition();
        member.logPosition(Long.MAX_VALUE);
        try {
            AeronMethod.TRACK_CATCHUP.call(agent, member, member.leadershipTermId(), CatchupReports.FLAG);
        } finally {
            member.logPosition(reported);
        }
    }

    /** Sets the last heartbeat time of all other members. The time may be in the future. */
    void setHeartbeatTimes(final long atNs) {
        for (final ClusterMember member : all) {
            member.timeOfLastAppendPositionNs(atNs);
        }
    }

    /** Makes a leader find its followers silent. */
    void stepDown(final long nowNs) {
        setHeartbeatTimes(nowNs - UNHEARD_NS);
    }

    /** Makes the module poll for new streams and notify clients now, instead of at its next 10 ms tick. */
    void hurry() {
        tickAt(0);
    }

    /** Sets the time of the module's next tick, in which it also checks the heartbeat timeout. */
    void tickAt(final long atNs) {
        if (all.length > 0) {
            AeronField.SLOW_TICK_DEADLINE_NS.setLong(agent, atNs);
        }
    }

    /** Sets the leader's last heartbeat time. */
    void setLeaderHeartbeatTime(final long atNs) {
        if (all.length > 0) {
            AeronField.LAST_LOG_UPDATE_NS.setLong(agent, atNs);
        }
    }

    /** When this follower last received a heartbeat from its leader. */
    long leaderHeartbeatNs() {
        return all.length > 0 ? AeronField.LAST_LOG_UPDATE_NS.getLong(agent) : 0;
    }

    /** When this site last received any message from a leader, including while it joins the log. */
    long leaderMessageNs() {
        return all.length > 0 ? AeronField.LAST_LEADER_UPDATE_NS.getLong(agent) : 0;
    }

    /** Keeps a copy of the leader's log from timing out before the given time, unless that leader falls silent. */
    void extendCopyTimeout(final long untilNs) {
        final Object election = all.length == 0 ? null : election();
        final Object copy = election == null ? null : AeronField.ELECTION_COPY.get(election);
        if (copy != null) {
            final long deadlineNs = Math.min(untilNs, AeronField.ELECTION_LEADER_DEADLINE_NS.getLong(election));
            AeronField.COPY_DEADLINE_NS.setLong(copy, Math.max(deadlineNs, AeronField.COPY_DEADLINE_NS.getLong(copy)));
        }
    }

    /** Sets the heartbeat timeout. The module uses its own copy of the value in its context. */
    void setHeartbeatTimeout(final long nanoseconds) {
        if (all.length > 0) {
            AeronField.HEARTBEAT_TIMEOUT_NS.setLong(agent, nanoseconds);
        }
    }
}
