package io.everbook.api.wallet;

/** The time of a task's next attempt, with exponential back-off. Times count from the driver's first poll. */
final class Retry {
    private static final int MAX_DOUBLINGS = 6;

    private long dueNs;
    private int doublings;

    long dueNs() {
        return dueNs;
    }

    void reset(final long nextNs) {
        dueNs = nextNs;
        doublings = 0;
    }

    void backOff(final long nowNs, final long intervalNs) {
        dueNs = nowNs + (intervalNs << doublings);
        doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
    }
}
