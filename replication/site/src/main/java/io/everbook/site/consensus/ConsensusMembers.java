package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.logging.Log;
import io.everbook.site.aeron.AeronField;
import io.everbook.site.aeron.AeronMethod;
import org.agrona.CloseHelper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;

/**
 * What this site's consensus module holds of the cluster's members: their positions, terms, when they were heard, and
 * how long they may be silent. Aeron Cluster keeps it to itself, so that it is taken from the module's fields, and a
 * release of Aeron that has other fields fails at once. To be used on the consensus module's thread alone, but for
 * {@link #launch}.
 */
public final class ConsensusMembers {
    private static final Log LOGGER = Log.of(ConsensusMembers.class);
    private static final ClusterMember[] NONE = {};
    /** Longer ago than any silence that is allowed or measured. */
    private static final long UNHEARD_NS = 600_000_000_000L;

    private final int self;
    private volatile ClusterMember[] all;
    private Object agent;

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
            AeronField.ASSEMBLER_DELEGATE.set(assembler,
                new TermFence(this, context, new CutGuard(this, adapter, LOGGER)));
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

    /** This site among them. */
    ClusterMember own() {
        for (final ClusterMember member : all) {
            if (member.id() == self) {
                return member;
            }
        }
        throw new IllegalStateException("there is no member " + self);
    }

    /** Who leads; -1 while an election is on. */
    int leader() {
        for (final ClusterMember member : all) {
            if (member.isLeader()) {
                return member.id();
            }
        }
        return -1;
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

    /** Has the module take a member for level with its log, for this one question. */
    void endCatchup(final ClusterMember member) {
        final long reported = member.logPosition();
        member.logPosition(Long.MAX_VALUE);
        try {
            AeronMethod.TRACK_CATCHUP.call(agent, member, member.leadershipTermId(), (short) 0);
        } finally {
            member.logPosition(reported);
        }
    }

    /** Every other member counts as heard at a time, which may lie ahead. */
    void heard(final long atNs) {
        for (final ClusterMember member : all) {
            member.timeOfLastAppendPositionNs(atNs);
        }
    }

    /** Makes a leader find its followers silent. Repeat it until the election begins, since reports undo it. */
    void stepDown(final long nowNs) {
        heard(nowNs - UNHEARD_NS);
    }

    /** Has the module hear of new streams and tell clients of their leader now, which it else does every 10 ms. */
    void hurry() {
        if (all.length > 0) {
            AeronField.SLOW_TICK_DEADLINE_NS.setLong(agent, 0);
        }
    }

    /** The leader counts as heard at a time, which may lie ahead. */
    void leaderHeard(final long atNs) {
        if (all.length > 0) {
            AeronField.LAST_LOG_UPDATE_NS.setLong(agent, atNs);
        }
    }

    /** When a follower heard its leader last. */
    long leaderHeardNs() {
        return AeronField.LAST_LOG_UPDATE_NS.getLong(agent);
    }

    /** When this site was last told anything by a leader, be it while it joins that one's log. */
    long leaderToldNs() {
        return all.length > 0 ? AeronField.LAST_LEADER_UPDATE_NS.getLong(agent) : 0;
    }

    /**
     * Sets how long a member may be silent before it counts as lost. The module keeps a copy of its own of what its
     * context said at the start.
     */
    void silenceLimit(final long nanoseconds) {
        if (all.length > 0) {
            AeronField.HEARTBEAT_TIMEOUT_NS.setLong(agent, nanoseconds);
        }
    }
}
