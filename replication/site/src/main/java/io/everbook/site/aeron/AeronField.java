package io.everbook.site.aeron;

import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterMember;
import io.aeron.driver.media.UdpTransportPoller;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.status.Position;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;

/**
 * Every private field of Aeron that a site reads or writes. Each access checks the field's type and allocates nothing.
 * Callers must be on the thread that owns the object, or run before that thread does.
 */
public enum AeronField {
    AGENT("cluster.ConsensusModule", "conductor", Object.class),
    MEMBERS("cluster.ConsensusModuleAgent", "activeMembers", ClusterMember[].class),
    LAST_LOG_UPDATE_NS("cluster.ConsensusModuleAgent", "timeOfLastLogUpdateNs", long.class),
    LAST_LEADER_UPDATE_NS("cluster.ConsensusModuleAgent", "timeOfLastLeaderUpdateNs", long.class),
    HEARTBEAT_TIMEOUT_NS("cluster.ConsensusModuleAgent", "leaderHeartbeatTimeoutNs", long.class),
    SLOW_TICK_DEADLINE_NS("cluster.ConsensusModuleAgent", "slowTickDeadlineNs", long.class),
    CONSENSUS_ADAPTER("cluster.ConsensusModuleAgent", "consensusAdapter", Object.class),
    SESSION_MANAGER("cluster.ConsensusModuleAgent", "sessionManager", Object.class),
    TERM("cluster.ConsensusModuleAgent", "leadershipTermId", long.class),
    ELECTION("cluster.ConsensusModuleAgent", "election", Object.class),
    ELECTION_TERM("cluster.Election", "leadershipTermId", long.class),
    ELECTION_LOG_TERM("cluster.Election", "logLeadershipTermId", long.class),
    ELECTION_CANDIDATE_TERM("cluster.Election", "candidateTermId", long.class),
    ELECTION_APPEND_POSITION("cluster.Election", "appendPosition", long.class),
    ELECTION_COMMIT("cluster.Election", "notifiedCommitPosition", long.class),
    ELECTION_LEADER("cluster.Election", "leaderMember", ClusterMember.class),
    ELECTION_REPLAY("cluster.Election", "logReplay", Object.class),
    ELECTION_COPY("cluster.Election", "logReplication", Object.class),
    ELECTION_LEADER_DEADLINE_NS("cluster.Election", "replicationDeadlineNs", long.class),
    COPY_DEADLINE_NS("cluster.RecordingReplication", "progressDeadlineNs", long.class),
    ASSEMBLER("cluster.ConsensusAdapter", "fragmentAssembler", FragmentAssembler.class),
    ASSEMBLER_DELEGATE("FragmentAssembler", "delegate", FragmentHandler.class),
    SESSIONS("cluster.SessionManager", "sessions", List.class),
    PENDING_SESSIONS("cluster.SessionManager", "pendingUserSessions", List.class),
    MAX_SESSIONS("cluster.SessionManager", "maxConcurrentSessions", int.class),
    DATA_POLLER("driver.MediaDriver$Context", "dataTransportPoller", UdpTransportPoller.class),
    CONTROL_POLLER("driver.MediaDriver$Context", "controlTransportPoller", UdpTransportPoller.class),
    DATAGRAM_LENGTH("driver.NetworkPublication", "mtuLength", int.class),
    SENDER_POSITION("driver.NetworkPublication", "senderPosition", Position.class),
    IS_EXCLUSIVE("driver.NetworkPublication", "isExclusive", boolean.class),
    SESSION_INFO("cluster.ClusterSession", "sessionInfo", String.class);

    private final String className;
    private final String fieldName;
    private final Class<?> type;
    private final ClassValue<Long> offsets = new ClassValue<>() {
        @Override
        protected Long computeValue(final Class<?> owner) {
            return UnsafeApi.objectFieldOffset(find(owner));
        }
    };

    AeronField(final String className, final String fieldName, final Class<?> type) {
        this.className = "io.aeron." + className;
        this.fieldName = fieldName;
        this.type = type;
    }

    /** Reads a reference field. */
    public Object get(final Object owner) {
        return UnsafeApi.getReference(owner, offset(owner, !type.isPrimitive()));
    }

    /** Writes a reference field, even a final one. */
    public void set(final Object owner, final Object value) {
        final boolean fits = find(owner.getClass()).getType().isInstance(value);
        UnsafeApi.putReferenceVolatile(owner, offset(owner, fits), value);
    }

    public long getLong(final Object owner) {
        return UnsafeApi.getLong(owner, offset(owner, type == long.class));
    }

    /** Writes a {@code long} field, even a final one. */
    public void setLong(final Object owner, final long value) {
        UnsafeApi.putLong(owner, offset(owner, type == long.class), value);
    }

    public boolean getBoolean(final Object owner) {
        return UnsafeApi.getBoolean(owner, offset(owner, type == boolean.class));
    }

    public int getInt(final Object owner) {
        return UnsafeApi.getInt(owner, offset(owner, type == int.class));
    }

    /** Writes an {@code int} field, even a final one. */
    public void setInt(final Object owner, final int value) {
        UnsafeApi.putInt(owner, offset(owner, type == int.class), value);
    }

    void require() {
        offsets.get(AeronRelease.load(className));
    }

    private long offset(final Object owner, final boolean isRightType) {
        if (!isRightType) {
            throw new IllegalArgumentException(this + " has the type " + type.getName());
        }
        return offsets.get(owner.getClass());
    }

    private Field find(final Class<?> owner) {
        return Stream.of(owner.getDeclaredFields())
            .filter(field -> field.getName().equals(fieldName) && type.isAssignableFrom(field.getType()))
            .findFirst().orElseThrow(() ->
                AeronRelease.unsupported(owner.getName() + " has no field " + type.getName() + " " + fieldName));
    }
}
