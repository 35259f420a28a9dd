package io.everbook.testkit.bench.scale;

import io.everbook.embedded.StopPoint;
import io.everbook.embedded.StopPoints;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Finds the record that took the most CPU time on the matching thread. A record's time runs from the previous append
 * to its own, so it includes the engine, the journal and the delivery of one record's events.
 *
 * <p>Reading the CPU clock is a system call that costs as much as an order. The timer therefore reads it at most every
 * 0.2 ms, and overstates the longest record by at most that much.
 */
final class RecordTimer implements StopPoints {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long RESOLUTION_NS = 200_000;

    private boolean isRunning;
    private long lastWallNs;
    private long lastCpuNs;
    private long longestCpuNs;
    private long longestWallNs;
    private long longestSequence;

    static long cpuNs() {
        return THREADS.getCurrentThreadCpuTime();
    }

    void start() {
        isRunning = true;
        lastWallNs = System.nanoTime();
        lastCpuNs = cpuNs();
    }

    void stop() {
        isRunning = false;
    }

    @Override
    public void reached(final StopPoint point, final long sequence) {
        if (point != StopPoint.AFTER_APPEND || !isRunning) {
            return;
        }
        final long wallNs = System.nanoTime() - lastWallNs;
        if (wallNs >= RESOLUTION_NS) {
            final long beforeNs = lastCpuNs;
            start();
            longestWallNs = Math.max(longestWallNs, wallNs);
            if (lastCpuNs - beforeNs > longestCpuNs) {
                longestCpuNs = lastCpuNs - beforeNs;
                longestSequence = sequence;
            }
        }
    }

    long longestCpuNs() {
        return longestCpuNs;
    }

    long longestSequence() {
        return longestSequence;
    }

    /** The longest elapsed time, which includes GC pauses and waiting for a core. */
    long longestWallNs() {
        return longestWallNs;
    }
}
