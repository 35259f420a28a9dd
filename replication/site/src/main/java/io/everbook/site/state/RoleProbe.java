package io.everbook.site.state;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterCounters;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.GenerationState;
import org.agrona.concurrent.status.CountersReader;

/**
 * Reads this site's role from the consensus module's counters. It uses the mapping of the caller's Aeron client, so it
 * remains usable after the consensus module has closed. Not thread safe.
 */
public final class RoleProbe {
    public static final int STARTING = Beacon.STARTING;
    public static final int FOLLOWER = Beacon.FOLLOWER;
    static final int CANDIDATE = 2;
    public static final int LEADER = Beacon.LEADER;

    private static final int CLUSTER_ID = 0;

    private final CountersReader counters;
    private int electionCounter = CountersReader.NULL_COUNTER_ID;
    private int commitCounter = CountersReader.NULL_COUNTER_ID;
    private int roleCounter = CountersReader.NULL_COUNTER_ID;
    private boolean settledOnce;

    /** Creates a probe of the consensus module's counters. */
    public RoleProbe(final CountersReader counters) {
        this.counters = counters;
    }

    /** Up to which position of the log this site knows it committed, 0 if it does not know. */
    public long commitPosition() {
        commitCounter = find(commitCounter, ConsensusModule.Configuration.COMMIT_POSITION_TYPE_ID);
        return commitCounter == CountersReader.NULL_COUNTER_ID ? 0 : counters.getCounterValue(commitCounter);
    }

    /** One of the roles above: what the last election decided, or what this site is while one is on. */
    public int role() {
        if (!find()) {
            return STARTING;
        }
        final boolean settled = isElectionClosed();
        settledOnce |= settled;
        final long role = counters.getCounterValue(roleCounter);
        if (settled && role == Cluster.Role.LEADER.code()) {
            return LEADER;
        }
        if (!settled && role == Cluster.Role.CANDIDATE.code()) {
            return CANDIDATE;
        }
        return settledOnce ? FOLLOWER : STARTING;
    }

    /** Whether the leader is known, no election being on. */
    public boolean isSettled() {
        return find() && isElectionClosed();
    }

    /** Whether this site is the leader, or has won the election in progress. */
    public boolean hasWon() {
        return find() && counters.getCounterValue(roleCounter) == Cluster.Role.LEADER.code();
    }

    /** Whether an election has a winner, whose term this site is starting or joining. */
    public boolean isJoining() {
        return find() && counters.getCounterValue(electionCounter) > ElectionState.FOLLOWER_BALLOT.code()
            && !isElectionClosed();
    }

    /** As {@link #role()}, of a site that may have no vote. */
    public int role(final GenerationState generationState) {
        return switch (generationState.state()) {
            case VOTING -> generationState.isEnding() ? STARTING : role();
            case STARTING, WAITING, HANDING_OVER -> STARTING;
            case CATCHING_UP, ABSTAINING, STANDBY -> Beacon.STANDBY;
            case SUPERSEDED, REMOVED -> Beacon.SUPERSEDED;
        };
    }

    private boolean isElectionClosed() {
        return counters.getCounterValue(electionCounter) == ElectionState.CLOSED.code();
    }

    /** Call it once for each reading: the counters can be freed at any time, and a second call would lose their ids. */
    private boolean find() {
        electionCounter = find(electionCounter, ConsensusModule.Configuration.ELECTION_STATE_TYPE_ID);
        roleCounter = find(roleCounter, ConsensusModule.Configuration.CLUSTER_NODE_ROLE_TYPE_ID);
        return electionCounter != CountersReader.NULL_COUNTER_ID && roleCounter != CountersReader.NULL_COUNTER_ID;
    }

    private int find(final int known, final int typeId) {
        if (known != CountersReader.NULL_COUNTER_ID
            && counters.getCounterState(known) == CountersReader.RECORD_ALLOCATED
            && counters.getCounterTypeId(known) == typeId) {
            return known;
        }
        return ClusterCounters.find(counters, typeId, CLUSTER_ID);
    }
}
