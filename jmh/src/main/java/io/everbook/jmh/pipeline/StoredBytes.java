package io.everbook.jmh.pipeline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Measures the journal files of either exchange, with their headers and indexes but without preallocated space. */
final class StoredBytes {
    /** Longer than any run of zeros within a journal, such as an empty index. */
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 20);

    private StoredBytes() {
    }

    static long in(final Path directory) throws IOException {
        long bytes = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(path -> path.toString().matches(".*\\.(cq4|ecj)")).toList()) {
                bytes += used(file);
            }
        }
        return bytes;
    }

    /** Finds the start of the trailing zeros by bisection. */
    private static long used(final Path file) throws IOException {
        final ByteBuffer block = ByteBuffer.allocate(ZEROS.capacity());
        try (FileChannel channel = FileChannel.open(file)) {
            long low = 0;
            long high = channel.size();
            while (low < high) {
                final long middle = (low + high) / 2;
                final int length = channel.read(block.clear(), middle);
                if (block.flip().equals(ZEROS.slice(0, length))) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return low;
        }
    }
}
