package io.everbook.site;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;

/**
 * Tells which parts of a site it concerns when one of them did something, as {@link Alarm} asks: a command goes from
 * the driver to the consensus module, by the driver to the other members, from the archive back to the consensus
 * module, and once it is decided to the service, whose answer the driver sends.
 *
 * <p>Outside that course, while members elect or something is replayed, it may concern all. Each method is called by
 * the thread of its part.
 */
final class Audience {
    private volatile Archive.Context archive;
    private volatile ConsensusModule.Context consensus;
    private long decided;

    Archive.Context with(final Archive.Context context) {
        archive = context;
        return context;
    }

    ConsensusModule.Context with(final ConsensusModule.Context context) {
        consensus = context;
        return context;
    }

    int ofArchive() {
        return is(archive.replaySessionCounter(), 0) ? Alarm.CONSENSUS : Alarm.ALL;
    }

    int ofConsensusModule() {
        if (!is(consensus.electionStateCounter(), ElectionState.CLOSED.code())) {
            return Alarm.ALL;
        }
        final long before = decided;
        decided = consensus.commitPositionCounter().getPlain();
        return decided == before ? Alarm.DRIVER : Alarm.DRIVER | Alarm.SERVICE;
    }

    /** Followers answer nobody. */
    int ofService() {
        if (consensus == null || !is(consensus.electionStateCounter(), ElectionState.CLOSED.code())) {
            return Alarm.ALL;
        }
        return is(consensus.clusterNodeRoleCounter(), Cluster.Role.FOLLOWER.code()) ? 0 : Alarm.DRIVER;
    }

    private static boolean is(final Counter counter, final long value) {
        return counter != null && !counter.isClosed() && counter.getPlain() == value;
    }
}
