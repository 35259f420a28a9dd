package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads from Linux how long a thread has been runnable but waiting for a CPU. On a small machine, this wait dominates
 * the worst-case time of a short call.
 */
final class CpuWait {
    private static final Path COUNTS = Path.of("/proc/thread-self/schedstat");

    private CpuWait() {
    }

    /** Returns the total wait of the calling thread in nanoseconds. */
    static long ofThisThread() {
        try {
            return Long.parseLong(Files.readString(COUNTS).split(" ")[1]);
        } catch (final IOException ex) {
            throw new EverbookException("cannot read the thread's CPU wait time from the kernel: " + ex, ex);
        }
    }
}
