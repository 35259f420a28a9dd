package io.everbook.client;

/**
 * Determines when to send a test request, and when to abandon a connection that does not respond. It is used only by
 * the client's thread.
 *
 * <p>A test request is due when the oldest command has had no response for {@code answerTimeoutNs}, or when nothing has
 * arrived for {@code testIntervalNs}. Time during which the client itself was paused does not count against the
 * exchange. After such a pause a test request is sent immediately, because the connection may have been closed and
 * events may have been lost.
 */
final class LivenessMonitor {
    private final ClientTimeouts timeouts;
    private final PendingCommands pending;
    private long polledNs;
    private boolean wasPaused;
    private long receivedNs;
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

    /** Restarts all timers after a new connection, leader or logon. */
    void start(final long nowNs) {
        receivedNs = nowNs;
        askedNs = nowNs;
        oldestSinceNs = nowNs;
        openedNs = nowNs;
        open = false;
        wasPaused = false;
    }

    /** Records a poll. A long interval since the previous poll means that the client was paused. */
    void polled(final long nowNs) {
        final long gapNs = nowNs - polledNs;
        openedNs += Math.max(0, gapNs - timeouts.answerTimeoutNs());
        wasPaused |= gapNs >= timeouts.testIntervalNs();
        polledNs = nowNs;
    }

    void received(final long nowNs) {
        receivedNs = nowNs;
    }

    void asked(final long nowNs) {
        askedNs = nowNs;
        wasPaused = false;
        if (!open) {
            open = true;
            openedNs = nowNs;
            openedUpTo = pending.cursor() - 1;
        }
    }

    /** Records a test response. Returns true if a command sent before the request has not been decided. */
    boolean answered(final long lastCommandNumber) {
        final boolean missing = open && lastCommandNumber < Math.min(openedUpTo, pending.last());
        open = false;
        return missing;
    }

    boolean isTestRequestDue(final long nowNs) {
        if (0 == pending.unanswered() || pending.first() != oldest) {
            oldest = pending.first();
            oldestSinceNs = nowNs;
        }
        final boolean late = nowNs - oldestSinceNs >= timeouts.answerTimeoutNs();
        final boolean quiet = nowNs - receivedNs >= timeouts.testIntervalNs();
        return wasPaused || (late || quiet) && nowNs - askedNs >= timeouts.answerTimeoutNs();
    }

    boolean isTestRequestIgnored(final long nowNs) {
        return open && isSilent(nowNs);
    }

    boolean isSilent(final long nowNs) {
        return Math.min(nowNs - receivedNs, nowNs - openedNs) >= timeouts.silenceTimeoutNs();
    }
}
