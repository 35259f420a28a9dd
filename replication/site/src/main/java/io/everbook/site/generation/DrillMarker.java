package io.everbook.site.generation;

import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;

/**
 * When a drill last made a copy of a standby lead: a file that the drill writes and the standby's status tells.
 */
public final class DrillMarker {
    private static final String FILE = "proven";

    private DrillMarker() {
    }

    /** Notes it in the standby's directory. */
    public static void write(final Path directory, final Instant when) {
        SyncedFile.write(directory.resolve(FILE), when + "\n");
    }

    /** {@return milliseconds since the epoch; 0: never} */
    public static long readMs(final Path directory) {
        try {
            return Instant.parse(SyncedFile.read(directory.resolve(FILE))).toEpochMilli();
        } catch (final DateTimeException | EverbookException never) {
            return 0;
        }
    }
}
