package io.everbook.testkit.bench.journal;

import io.everbook.journal.Platform;

import java.nio.file.Path;

/**
 * Reads from Linux how long a thread has been runnable but waiting for a CPU. On a small machine, this wait dominates
 * the worst-case time of a short call.
 */
final class CpuWait {
    private static final Path COUNTS = Platform.proc("thread-self/schedstat");

    private CpuWait() {
    }

    /** Returns the total wait of the calling thread in nanoseconds, or 0 on a system that does not report it. */
    static long ofThisThread() {
        return Platform.lines(COUNTS).stream().mapToLong(line -> Long.parseLong(line.split(" ")[1])).sum();
    }
}
