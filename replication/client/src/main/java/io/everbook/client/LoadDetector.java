package io.everbook.client;

import java.util.concurrent.TimeUnit;

/**
 * Determines when a client batches commands automatically. A batch waits for the next poll, so the application must
 * evidently be polling in a loop: it has recently received many responses, it has just polled, and it awaits another
 * response. It is used only by the client's thread.
 */
final class LoadDetector {
    private static final int RESPONSES = 128;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_GAP_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final PendingCommands pending;
    private long intervalFirst;
    private long intervalStartNs;
    private long polledNs;
    private boolean isLoaded;

    LoadDetector(final PendingCommands pending) {
        this.pending = pending;
    }

    void onPoll(final long nowNs) {
        polledNs = nowNs;
        final boolean isOver = intervalFirst == 0 || nowNs - intervalStartNs >= INTERVAL_NS;
        if (isOver || pending.first() - intervalFirst >= RESPONSES) {
            isLoaded = !isOver;
            intervalFirst = pending.first();
            intervalStartNs = nowNs;
        }
    }

    /** Returns whether the next command joins a batch. */
    boolean isBatching() {
        return isLoaded && pending.unanswered() > 0;
    }

    /** Returns whether the application has left its polling loop, so that commands must not wait for a poll. */
    boolean isPollOverdue(final long nowNs) {
        return nowNs - polledNs >= POLL_GAP_NS;
    }
}
