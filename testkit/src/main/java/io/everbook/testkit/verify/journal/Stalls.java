package io.everbook.testkit.verify.journal;

import java.util.concurrent.locks.LockSupport;

/**
 * Measures how long this process received no CPU time, using a thread that wakes every few milliseconds. This
 * distinguishes waiting for a lock from waiting for a CPU.
 */
final class Stalls implements AutoCloseable {
    private static final long INTERVAL_NS = 5_000_000;

    private volatile long stalledNs;
    private volatile boolean closed;

    private Stalls() {
    }

    static Stalls watch() {
        final Stalls stalls = new Stalls();
        final Thread thread = new Thread(stalls::run, "stalls");
        thread.setDaemon(true);
        thread.start();
        return stalls;
    }

    private void run() {
        long beforeNs = System.nanoTime();
        while (!closed) {
            LockSupport.parkNanos(INTERVAL_NS);
            final long nowNs = System.nanoTime();
            stalledNs = stalledNs + Math.max(0, nowNs - beforeNs - 2 * INTERVAL_NS);
            beforeNs = nowNs;
        }
    }

    long totalMs() {
        return stalledNs / 1_000_000;
    }

    @Override
    public void close() {
        closed = true;
    }
}
