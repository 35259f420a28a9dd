package io.everbook.jmh.pipeline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Touches the memory that a round's journal is about to use. Some virtual machines return free memory to their host
 * within seconds, and fetching it again can cost as much CPU time as the commands do.
 */
final class PageCache {
    /** Large writes get huge pages, as the journal does. */
    private static final ByteBuffer CHUNK = ByteBuffer.allocateDirect(4 << 20);
    /** The host reclaims some of the memory during the round. */
    private static final int MARGIN = 10;
    private static final long MAX_BYTES = 1_536L << 20;

    private PageCache() {
    }

    /** Writes and deletes a file that is larger than the expected journal. */
    static void warm(final Path directory, final long journalBytes) throws IOException {
        long left = Math.min(Math.min(MARGIN * journalBytes, MAX_BYTES), directory.toFile().getUsableSpace() / 2);
        try (FileChannel file = FileChannel.open(Files.createTempFile(directory, "pages", null),
            StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            while (left > 0) {
                left -= file.write(CHUNK.clear());
            }
        }
    }
}
