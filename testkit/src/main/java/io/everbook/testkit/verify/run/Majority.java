package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tracks the periods in which a majority of healthy sites could reach each other in both directions, and the clients.
 *
 *
 * <p>A site is healthy if its process is running, it has caught up since it started, and no fault on it or on its links
 * is active or in recovery. While a restarted site catches up, the others are therefore still required to respond. Used
 * only by the thread that runs the fault schedule.
 */
final class Majority {
    private final List<TimeSpan> ended = new ArrayList<>();
    private boolean lasts;
    private long sinceNs;
    private long sampledNs;

    /**
     * Records one sample.
     *
     * @param nowNs the time.
     * @param sites the total number of sites.
     */
    void sample(final long nowNs, final long healthy, final int sites) {
        final boolean majority = healthy * 2 > sites;
        if (lasts && !majority) {
            ended.add(new TimeSpan(sinceNs, sampledNs));
        } else if (!lasts && majority) {
            sinceNs = nowNs;
        }
        lasts = majority;
        sampledNs = nowNs;
    }

    /** {@return the continuous parts of a period in which a majority was healthy} */
    Stream<TimeSpan> during(final TimeSpan time) {
        final Stream<TimeSpan> last = lasts ? Stream.of(new TimeSpan(sinceNs, sampledNs)) : Stream.empty();
        return Stream.concat(ended.stream(), last).filter(span -> time.sharedNs(span) > 0)
            .map(span -> new TimeSpan(Math.max(span.fromNs(), time.fromNs()), Math.min(span.toNs(), time.toNs())));
    }
}
