package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;

import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the failover time that the sites report during a run. The value changes because sites lengthen their timeouts
 * on slow hosts and shorten them later. Used only by the thread that runs the fault schedule.
 */
final class OutageBounds {
    private final List<Promise> promises = new ArrayList<>();

    /**
     * Records one sample.
     *
     * @param nowNs the current time.
     * @param ms the longest failover time that any site reports.
     */
    void sample(final long nowNs, final long ms) {
        if (promises.isEmpty() || promises.get(promises.size() - 1).ms() != ms) {
            promises.add(new Promise(nowNs, ms));
        }
    }

    /** {@return the longest failover time reported during a period in milliseconds, or 0 if there was no report} */
    long longestMs(final TimeSpan time) {
        long longest = 0;
        for (int i = 0; i < promises.size(); i++) {
            final boolean lasts = i == promises.size() - 1 || promises.get(i + 1).fromNs() - time.fromNs() > 0;
            if (lasts && promises.get(i).fromNs() - time.toNs() < 0) {
                longest = Math.max(longest, promises.get(i).ms());
            }
        }
        return longest;
    }

    private record Promise(long fromNs, long ms) {
    }
}
