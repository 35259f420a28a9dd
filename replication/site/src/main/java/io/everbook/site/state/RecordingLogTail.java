package io.everbook.site.state;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Repairs the zeros that a power failure or a full disk can leave after the last entry of the recording log, up to the
 * end of a page. Aeron 1.51.0 reads them as entries of the first term and appends after them, and no site can be seeded
 * from such a log.
 */
final class RecordingLogTail {
    private static final int ENTRY_ALIGNMENT = 64;

    private RecordingLogTail() {
    }

    static void cut(final Path recordingLog) throws IOException {
        if (Files.exists(recordingLog)) {
            final byte[] entries = Files.readAllBytes(recordingLog);
            final int end = end(entries);
            if (end < entries.length) {
                try (FileChannel file = FileChannel.open(recordingLog, StandardOpenOption.WRITE)) {
                    file.truncate(end).force(true);
                }
            }
        }
    }

    private static int end(final byte[] entries) {
        int end = entries.length;
        while (end > 0 && entries[end - 1] == 0) {
            end--;
        }
        return (end + ENTRY_ALIGNMENT - 1) / ENTRY_ALIGNMENT * ENTRY_ALIGNMENT;
    }
}
