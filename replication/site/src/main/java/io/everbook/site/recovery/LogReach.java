package io.everbook.site.recovery;

import io.everbook.site.state.LogExtent;
import org.agrona.concurrent.AgentTerminationException;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether this site can catch up with the one that leads: only while its own log reaches the other's beginning, below
 * which the other deleted it. A site that runs, but was cut off until it can't, would ask for what is gone again and
 * again, which costs the leader an error each time, and an election if it asks while there is one. So it ends and says
 * how it comes back. One thread.
 */
public final class LogReach {
    private final LongSupplier began;
    private final LongSupplier position;
    private final Supplier<LogExtent> recorded;
    private long end;

    /**
     * Creates it.
     *
     * @param began    where this site's log ended when it started.
     * @param position up to where the log is being recorded, -1 while it isn't; cheap.
     * @param recorded what the archive holds of it; asked only where the others don't suffice.
     */
    public LogReach(final LongSupplier began, final LongSupplier position, final Supplier<LogExtent> recorded) {
        this.began = began;
        this.position = position;
        this.recorded = recorded;
    }

    /**
     * Takes what the leader says.
     *
     * @param start    of the leader's log.
     * @param caughtUp whether this site has caught up since it started. Until then its log may be one that began anew
     *                 at the leader's beginning, behind what the site never saw.
     * @throws AgentTerminationException if this site's log ends before.
     */
    public void onLeader(final long start, final boolean caughtUp) {
        if (!caughtUp && began.getAsLong() < start && recorded.get().start() > began.getAsLong()) {
            throw new AgentTerminationException(tooLongAway(began.getAsLong(), start));
        }
        if (end < start) {
            end = Math.max(end, position.getAsLong());
        }
        if (end < start) {
            end = Math.max(end, recorded.get().end());
        }
        if (end < start) {
            throw new AgentTerminationException(tooLongAway(end, start));
        }
    }

    static String tooLongAway(final long end, final long start) {
        return "this site's log ends at position " + end + ", but the other sites have purged their logs up to"
            + " position " + start + ": this site was away for too long. Move its directory away, keep it as evidence,"
            + " and start the site with --seed-from PEER";
    }
}
