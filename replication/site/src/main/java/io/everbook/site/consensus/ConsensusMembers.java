package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import org.agrona.LangUtil;
import org.agrona.UnsafeApi;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * What this site's consensus module holds of the cluster's members: their positions, terms, when they were heard, and
 * how long they may be silent. Aeron Cluster keeps it to itself, so that it is taken from the module's fields, and a
 * release of Aeron that has other fields fails at once. To be used on the consensus module's thread alone, but for
 * {@link #attach}.
 */
public final class ConsensusMembers {
    private static final ClusterMember[] NONE = {};

    private final int self;
    private volatile ClusterMember[] all;
    private Object agent;
    private long leaderHeard;
    private long leaderTold;
    private long silenceLimit;
    private long slowTick;
    private MethodHandle catchupCheck;

    /** Creates the view of the member with this id. */
    public ConsensusMembers(final int self) {
        this(self, NONE);
    }

    ConsensusMembers(final int self, final ClusterMember... all) {
        this.self = self;
        this.all = all;
    }

    /**
     * Finds them in the consensus module of this site.
     *
     * @param module   running.
     * @param sessions to be found there too.
     */
    public void attach(final ConsensusModule module, final ConsensusSessions sessions) {
        try {
            final Object conductor = read(module, "conductor");
            attachTo(conductor);
            sessions.attachTo(conductor, module.context());
            CutGuard.attachTo(conductor, this);
        } catch (final ReflectiveOperationException | ClassCastException ex) {
            throw new EverbookException(Category.FATAL,
                "this release of Aeron Cluster is not the one that sites are made for; "
                + "put the release of Everbook's pom on the class path", ex);
        }
    }

    void attachTo(final Object conductor) throws ReflectiveOperationException {
        agent = conductor;
        leaderHeard = UnsafeApi.objectFieldOffset(field(agent, "timeOfLastLogUpdateNs"));
        leaderTold = UnsafeApi.objectFieldOffset(field(agent, "timeOfLastLeaderUpdateNs"));
        silenceLimit = UnsafeApi.objectFieldOffset(field(agent, "leaderHeartbeatTimeoutNs"));
        slowTick = UnsafeApi.objectFieldOffset(field(agent, "slowTickDeadlineNs"));
        final Method check = agent.getClass().getDeclaredMethod(
            "trackCatchupCompletion", ClusterMember.class, long.class, short.class);
        check.setAccessible(true);
        catchupCheck = MethodHandles.lookup().unreflect(check).bindTo(agent);
        all = (ClusterMember[]) read(agent, "activeMembers");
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
            catchupCheck.invokeExact(member, member.leadershipTermId(), (short) 0);
        } catch (final Throwable ex) {
            LangUtil.rethrowUnchecked(ex);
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

    /** Has the module hear of new streams and tell clients of their leader now, which it else does every 10 ms. */
    void hurry() {
        if (all.length > 0) {
            UnsafeApi.putLong(agent, slowTick, 0);
        }
    }

    /** The leader counts as heard at a time, which may lie ahead. */
    void leaderHeard(final long atNs) {
        if (all.length > 0) {
            UnsafeApi.putLong(agent, leaderHeard, atNs);
        }
    }

    /** When a follower heard its leader last. */
    long leaderHeardNs() {
        return UnsafeApi.getLong(agent, leaderHeard);
    }

    /** When this site was last told anything by a leader, be it while it joins that one's log. */
    long leaderToldNs() {
        return all.length > 0 ? UnsafeApi.getLong(agent, leaderTold) : 0;
    }

    /**
     * Sets how long a member may be silent before it counts as lost. The module keeps a copy of its own of what its
     * context said at the start.
     */
    void silenceLimit(final long nanoseconds) {
        if (all.length > 0) {
            UnsafeApi.putLong(agent, silenceLimit, nanoseconds);
        }
    }

    static Object read(final Object owner, final String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    private static Field field(final Object owner, final String name) throws ReflectiveOperationException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
