package io.everbook.testkit.bench;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How long a thread was ready to run and had no processor, as Linux counts it: on a machine with two of them that is
 * most of what a short call takes at worst.
 */
final class CpuWait {
    private static final Path COUNTS = Path.of("/proc/thread-self/schedstat");

    private CpuWait() {
    }

    /** Nanoseconds so far. */
    static long ofThisThread() {
        try {
            return Long.parseLong(Files.readString(COUNTS).split(" ")[1]);
        } catch (final IOException ex) {
            throw new EverbookException("the kernel doesn't tell how long a thread waits for a processor: " + ex, ex);
        }
    }
}
