package io.everbook.site.recovery;

import io.everbook.site.state.LogExtent;
import org.agrona.concurrent.AgentTerminationException;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Checks that this site can still catch up, which requires that the leader has not purged the log beyond this site's
 * end. Otherwise the site would request purged data repeatedly, causing errors at the leader and disrupting elections.
 * It therefore stops with instructions for reseeding. Not thread safe.
 */
public final class LogReach {
    private final LongSupplier began;
    private final LongSupplier position;
    private final Supplier<LogExtent> recorded;

    /**
     * Creates the check.
     *
     * @param began where this site's log ended when it started.
     * @param position up to where the log is being recorded, -1 while it is not; cheap.
     * @param recorded what the archive holds of it; asked only where the others do not suffice.
     */
    public LogReach(final LongSupplier began, final LongSupplier position, final Supplier<LogExtent> recorded) {
        this.began = began;
        this.position = position;
        this.recorded = recorded;
    }

    /**
     * Checks this site's log against the start of the leader's log.
     *
     * @param caughtUp whether this site has caught up since it started. Until then its recording may have restarted at
     *     the leader's start position, after entries that it never received.
     * @throws AgentTerminationException if this site's log ends before.
     */
    public void onLeader(final long start, final boolean caughtUp) {
        if (!caughtUp && began.getAsLong() < start && recorded.get().start() > began.getAsLong()) {
            throw new AgentTerminationException(tooLongAway(began.getAsLong(), start));
        }
        // An earlier end proves nothing, because a new leader may since have had uncommitted entries truncated.
        final long end = start <= Math.max(0, position.getAsLong()) ? start : recorded.get().end();
        if (end < start) {
            throw new AgentTerminationException(tooLongAway(end, start));
        }
    }

    static String tooLongAway(final long end, final long start) {
        return "this site's log ends at position " + end + ", but the other sites have purged their logs up to"
            + " position " + start + ": this site was away for too long. Move its directory away, keep it as evidence,"
            + " and start the site again, optionally with --seed-from PEER";
    }
}
