package io.everbook.site.aeron.idle;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;

/**
 * Decides which threads the {@link ThreadWaker} wakes after a component has done work. A command passes from the driver
 * to the consensus module, through the driver to the other members, from the archive back to the consensus module, and
 * after its commit to the service, whose response the driver sends.
 *
 * <p>During an election or a replay, any thread may be affected. Each method is called by the thread of its component.
 */
public final class WakeupRules {
    private volatile Archive.Context archive;
    private volatile ConsensusModule.Context consensus;
    private volatile int logReaders;
    private long decided;

    /** Remembers the archive's context, to read its counters, and returns it. */
    public Archive.Context with(final Archive.Context context) {
        archive = context;
        return context;
    }

    /** Remembers the consensus module's context, to read its counters, and returns it. */
    public ConsensusModule.Context with(final ConsensusModule.Context context, final int members) {
        // The driver wakes the archive when it sends the log, which it never does for a sole member.
        logReaders = members == 1 ? ThreadWaker.DRIVER | ThreadWaker.ARCHIVE : ThreadWaker.DRIVER;
        consensus = context;
        return context;
    }

    /** The threads to wake after the archive has done work, as a bit mask. */
    public int ofArchive() {
        return is(archive.replaySessionCounter(), 0) ? ThreadWaker.CONSENSUS : ThreadWaker.ALL;
    }

    /** The threads to wake after the consensus module has done work, as a bit mask. */
    public int ofConsensusModule() {
        if (!is(consensus.electionStateCounter(), ElectionState.CLOSED.code())) {
            return ThreadWaker.ALL;
        }
        final long before = decided;
        decided = consensus.commitPositionCounter().getPlain();
        return decided == before ? logReaders : logReaders | ThreadWaker.SERVICE;
    }

    /** Followers send no responses. A leader with work due has set a timer, which the consensus module must fire. */
    public int ofService(final boolean isWorkDue) {
        if (consensus == null || !is(consensus.electionStateCounter(), ElectionState.CLOSED.code())) {
            return ThreadWaker.ALL;
        }
        if (is(consensus.clusterNodeRoleCounter(), Cluster.Role.FOLLOWER.code())) {
            return 0;
        }
        return isWorkDue ? ThreadWaker.DRIVER | ThreadWaker.CONSENSUS : ThreadWaker.DRIVER;
    }

    private static boolean is(final Counter counter, final long value) {
        return counter != null && !counter.isClosed() && counter.getPlain() == value;
    }
}
