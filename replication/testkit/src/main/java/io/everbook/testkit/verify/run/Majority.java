package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * When a majority of sites could reach each other and the clients: while the faults in force left a quorum of healthy
 * sites, with links both ways between them.
 *
 * <p>A site is healthy while its process runs, it has caught up since its start, and no fault on it, on its links or on
 * its way to the clients is in force or being recovered from. So a site that comes back is not healthy until it has all
 * that the leader has; the others are, and must answer meanwhile. Looked at again and again by the thread that plays.
 */
final class Majority {
    private final List<TimeSpan> ended = new ArrayList<>();
    private boolean lasts;
    private long sinceNs;
    private long lookedNs;

    /**
     * Looks once.
     *
     * @param nowNs   the time.
     * @param healthy sites.
     * @param sites   in all.
     */
    void look(final long nowNs, final long healthy, final int sites) {
        final boolean majority = healthy * 2 > sites;
        if (lasts && !majority) {
            ended.add(new TimeSpan(sinceNs, lookedNs));
        } else if (!lasts && majority) {
            sinceNs = nowNs;
        }
        lasts = majority;
        lookedNs = nowNs;
    }

    /**
     * The parts of a time in which there was a majority without a break.
     *
     * @param time asked about.
     * @return them.
     */
    Stream<TimeSpan> during(final TimeSpan time) {
        final Stream<TimeSpan> last = lasts ? Stream.of(new TimeSpan(sinceNs, lookedNs)) : Stream.empty();
        return Stream.concat(ended.stream(), last).filter(span -> time.sharedNs(span) > 0)
            .map(span -> new TimeSpan(Math.max(span.fromNs(), time.fromNs()), Math.min(span.toNs(), time.toNs())));
    }
}
