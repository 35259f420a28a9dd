package io.everbook.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Identifies the current boot of the machine. Recovery needs this because unsynced writes to a mapped file survive a
 * process crash, but not a power loss. This class is stateless.
 *
 * @hidden
 */
public final class BootId {
    private static final Path FILE = Path.of("/proc/sys/kernel/random/boot_id");

    private BootId() {
    }

    /** {@return a number that identifies this boot, or 0 if the operating system provides none} */
    public static long read() {
        try {
            final UUID id = UUID.fromString(Files.readString(FILE).trim());
            return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        } catch (final IOException | IllegalArgumentException e) {
            return 0;
        }
    }
}
