package io.everbook.client;

/**
 * Schedules logon retries and counts the logons that received no response. It is used only by the client's thread.
 *
 * <p>A logon from an abandoned connection may still be in a leader's buffer. If it is sequenced late, it fences the
 * client's current connection. Such stray logons are counted, so that they are not mistaken for another client.
 */
final class LogonTimer {
    private static final int GROWTH = 8;

    private final long firstTimeoutNs;
    private long timeoutNs;
    private long dueNs;
    private boolean repeated;
    private int unanswered;
    private int strays;

    LogonTimer(final ClientTimeouts timeouts) {
        firstTimeoutNs = timeouts.logonTimeoutNs();
    }

    void start(final long nowNs) {
        dueNs = nowNs;
        timeoutNs = firstTimeoutNs;
        repeated = false;
    }

    void postpone(final long untilNs) {
        dueNs = untilNs;
    }

    boolean isDue(final long nowNs) {
        return nowNs - dueNs >= 0;
    }

    /** Records that a logon was sent. Returns true if it was a retry. */
    boolean sent(final long nowNs) {
        final boolean again = repeated;
        repeated = true;
        unanswered++;
        dueNs = nowNs + timeoutNs;
        timeoutNs = Math.min(2 * timeoutNs, GROWTH * firstTimeoutNs);
        return again;
    }

    void answered() {
        unanswered = Math.max(0, unanswered - 1);
    }

    void connectionGivenUp() {
        strays += unanswered;
        unanswered = 0;
    }

    /** Decrements the count of stray logons. Returns false if there were none. */
    boolean takeStray() {
        strays = Math.max(-1, strays - 1);
        final boolean taken = strays >= 0;
        strays = Math.max(0, strays);
        return taken;
    }
}
