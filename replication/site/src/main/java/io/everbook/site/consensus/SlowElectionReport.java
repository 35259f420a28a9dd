package io.everbook.site.consensus;

import io.aeron.cluster.ElectionState;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;

import java.time.Instant;
import java.util.StringJoiner;

/**
 * Tells of an election that took longer than the time limits promise, with the time spent in each of its states, so
 * that a silence of the exchange names its cause. Consensus module's thread.
 */
final class SlowElectionReport {
    private static final int MOST_STATES = 40;

    private final Log errors;
    private StringJoiner course = new StringJoiner(", ");
    private int states;
    private long beganNs;
    private long enteredNs;

    SlowElectionReport(final Log errors) {
        this.errors = errors;
    }

    /** Begins anew, with a site that has no leader. */
    void begin(final long nowNs) {
        course = new StringJoiner(", ");
        states = 0;
        beganNs = nowNs;
        enteredNs = nowNs;
    }

    /** The election left a state. */
    void left(final long state, final long nowNs) {
        if (states++ < MOST_STATES) {
            course.add(ElectionState.get(state) + " " + TimerProfile.millis(nowNs - enteredNs));
        }
        enteredNs = nowNs;
    }

    /**
     * It is over.
     *
     * @param promisedNs how long it may take without a word.
     */
    void end(final long nowNs, final long promisedNs) {
        if (nowNs - beganNs > promisedNs) {
            errors.warn(Instant.now() + " this site was in an election for "
                + TimerProfile.millis(nowNs - beganNs) + " ms: " + course
                + (states > MOST_STATES ? " and " + (states - MOST_STATES) + " states more" : ""));
        }
    }
}
