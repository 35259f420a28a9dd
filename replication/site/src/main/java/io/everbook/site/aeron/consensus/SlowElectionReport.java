package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ElectionState;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;

import java.util.StringJoiner;

/**
 * Logs an election that took longer than the timeouts predict, with the time spent in each state, so that an operator
 * can find the cause of an outage. Runs on the consensus module's thread.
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

    /** Starts measuring a new election. */
    void begin(final long nowNs) {
        course = new StringJoiner(", ");
        states = 0;
        beganNs = nowNs;
        enteredNs = nowNs;
    }

    void left(final long state, final long nowNs) {
        if (states++ < MOST_STATES) {
            course.add(ElectionState.get(state) + " " + TimerProfile.millis(nowNs - enteredNs));
        }
        enteredNs = nowNs;
    }

    /**
     * Ends the measurement.
     *
     * @param promisedNs the duration above which a warning is logged.
     */
    void end(final long nowNs, final long promisedNs) {
        if (nowNs - beganNs > promisedNs) {
            errors.warn("this site was in an election for "
                + TimerProfile.millis(nowNs - beganNs) + " ms: " + course
                + (states > MOST_STATES ? " and " + (states - MOST_STATES) + " states more" : ""));
        }
    }
}
