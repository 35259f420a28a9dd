package io.everbook.testkit.bench.support;

import com.sun.management.OperatingSystemMXBean;
import io.everbook.journal.Platform;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Touches free memory before a benchmark. Many virtual machines obtain each page from their host on first use, which
 * would penalise whichever measurement runs first.
 */
public final class FreshMemory {
    private static final Path SHARED_MEMORY = Platform.sharedMemory();
    private static final long MOST = 8L << 30;
    private static final int CHUNK = 1 << 20;

    private FreshMemory() {
    }

    /**
     * Touches half of the free memory, up to 8 GB. Does nothing without a memory-backed file system.
     *
     * @throws IOException if the temporary file cannot be written.
     */
    public static void touch() throws IOException {
        if (Platform.hasSharedMemory()) {
            final Path file = Files.createTempFile(SHARED_MEMORY, "everbook-bench-", ".memory");
            try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
                final ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK);
                for (long left = wanted(); left > 0; left -= CHUNK) {
                    channel.write(chunk.clear());
                }
            }
        }
    }

    private static long wanted() throws IOException {
        final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        final long free = Math.min(system.getFreeMemorySize(), Files.getFileStore(SHARED_MEMORY).getUsableSpace());
        return Math.min(MOST, free / 2);
    }
}
