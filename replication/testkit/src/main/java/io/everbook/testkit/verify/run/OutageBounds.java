package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;

import java.util.ArrayList;
import java.util.List;

/**
 * How long the time limits in force said that a change of leader takes, over a run: sites widen them where the machines
 * ask for it, and go back. Looked at again and again by the thread that plays.
 */
final class OutageBounds {
    private final List<Promise> promises = new ArrayList<>();

    /**
     * Looks once.
     *
     * @param nowNs the time.
     * @param ms    the longest that a site tells.
     */
    void look(final long nowNs, final long ms) {
        if (promises.isEmpty() || promises.get(promises.size() - 1).ms() != ms) {
            promises.add(new Promise(nowNs, ms));
        }
    }

    /**
     * The longest that was promised at some moment of a time.
     *
     * @param time asked about.
     * @return milliseconds, 0 if nothing was known.
     */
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
