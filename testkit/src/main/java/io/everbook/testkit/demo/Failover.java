package io.everbook.testkit.demo;

import java.util.concurrent.TimeUnit;

/** The record of one leader change. Times come from {@link System#nanoTime()}. */
final class Failover {
    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The cause of a leader change. */
    enum Cause {
        /** The leader is killed under steady load. */
        KILL("kill -9"),
        /** A planned switchover to the next site. */
        MOVE("planned switchover"),
        /** The leader is killed during a burst of commands. */
        KILL_IN_BURST("kill -9 during a burst"),
        /** The leader is killed after a commit, before it sends the response. */
        KILL_BEFORE_EGRESS("kill -9 after a commit, before the response");

        private final String words;

        Cause(final String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    private final Cause cause;
    private final String leader;
    private final int inFlight;
    private final long killedNs;
    private final long stoppedAt;
    private String newLeader = "";
    private long gapNs;
    private long longestNs;
    private double caughtUpMs;
    private long endNs;

    /**
     * Records a kill.
     *
     * @param cause the cause of the leader change.
     * @param inFlight the number of commands in flight at that moment.
     * @param killedNs the instant.
     * @param stoppedAt the sequence it had stopped at, or -1.
     */
    Failover(
        final Cause cause, final String leader, final int inFlight, final long killedNs, final long stoppedAt) {
        this.cause = cause;
        this.leader = leader;
        this.inFlight = inFlight;
        this.killedNs = killedNs;
        this.stoppedAt = stoppedAt;
        this.endNs = killedNs + LONGEST_NS;
    }

    /**
     * Records that the killed site has caught up.
     *
     * @param site the site that leads now.
     * @param caughtUpNs when the killed site had caught up.
     */
    void recovered(final String site, final long caughtUpNs) {
        newLeader = site;
        endNs = caughtUpNs;
        caughtUpMs = (caughtUpNs - killedNs) / 1e6;
    }

    /**
     * Measures the failover time: the first significant interval without a response to any session that ends after the
     * kill. It may begin after the kill, because responses in flight still arrive. {@link #longestOutageMs()} also
     * includes later outages while the killed site catches up.
     *
     * @param answers the times of all responses, in order.
     */
    void measure(final long... answers) {
        for (int i = 1; i < answers.length; i++) {
            final long from = answers[i - 1];
            final long silenceNs = answers[i] - from;
            if (answers[i] - killedNs > 0 && from - endNs < 0) {
                gapNs = gapNs < SILENCE_NS ? Math.max(gapNs, silenceNs) : gapNs;
                longestNs = Math.max(longestNs, silenceNs);
            }
        }
    }

    long killedNs() {
        return killedNs;
    }

    Cause cause() {
        return cause;
    }

    String leader() {
        return leader;
    }

    String newLeader() {
        return newLeader;
    }

    int inFlight() {
        return inFlight;
    }

    long stoppedAt() {
        return stoppedAt;
    }

    double gapMs() {
        return gapNs / 1e6;
    }

    double longestOutageMs() {
        return longestNs / 1e6;
    }

    double caughtUpMs() {
        return caughtUpMs;
    }
}
