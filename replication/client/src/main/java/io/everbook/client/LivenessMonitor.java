package io.everbook.client;

/**
 * Tells when the exchange is to be asked for the session's numbers, and when it has been silent for too long.
 *
 * <p>It is asked when the oldest unanswered command has waited for the answer timeout, and when nothing arrived for the
 * test interval. Time in which the client itself stood still, and nobody listened, is no silence of the exchange; but
 * the connection may be closed by then, and events may be lost, so that it is asked at once.
 */
final class LivenessMonitor {
    private final ClientTimeouts timeouts;
    private final PendingCommands pending;
    private long polledNs;
    private boolean stoodStill;
    private long heardNs;
    private long askedNs;
    private boolean open;
    private long openedNs;
    private long openedUpTo;
    private long oldest;
    private long oldestSinceNs;

    LivenessMonitor(final ClientTimeouts timeouts, final PendingCommands pending) {
        this.timeouts = timeouts;
        this.pending = pending;
    }

    /** Everything is fresh: a connection, a leader or a logon. */
    void start(final long nowNs) {
        heardNs = nowNs;
        askedNs = nowNs;
        oldestSinceNs = nowNs;
        openedNs = nowNs;
        open = false;
        stoodStill = false;
    }

    /** The client runs; it stood still if it last did so long ago. */
    void polled(final long nowNs) {
        final long gapNs = nowNs - polledNs;
        openedNs += Math.max(0, gapNs - timeouts.answerTimeoutNs());
        stoodStill |= gapNs >= timeouts.testIntervalNs();
        polledNs = nowNs;
    }

    void heard(final long nowNs) {
        heardNs = nowNs;
    }

    void asked(final long nowNs) {
        askedNs = nowNs;
        stoodStill = false;
        if (!open) {
            open = true;
            openedNs = nowNs;
            openedUpTo = pending.cursor() - 1;
        }
    }

    /** The answer is here; true if a command sent before the question is above the last that was decided. */
    boolean answered(final long lastCommandNumber) {
        final boolean missing = open && lastCommandNumber < Math.min(openedUpTo, pending.last());
        open = false;
        return missing;
    }

    boolean isQuestionDue(final long nowNs) {
        if (0 == pending.unanswered() || pending.first() != oldest) {
            oldest = pending.first();
            oldestSinceNs = nowNs;
        }
        final boolean late = nowNs - oldestSinceNs >= timeouts.answerTimeoutNs();
        final boolean quiet = nowNs - heardNs >= timeouts.testIntervalNs();
        return stoodStill || (late || quiet) && nowNs - askedNs >= timeouts.answerTimeoutNs();
    }

    boolean isQuestionIgnored(final long nowNs) {
        return open && isSilent(nowNs);
    }

    boolean isSilent(final long nowNs) {
        return Math.min(nowNs - heardNs, nowNs - openedNs) >= timeouts.silenceTimeoutNs();
    }
}
