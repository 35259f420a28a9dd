package io.everbook.site.generation;

import io.everbook.api.EverbookException;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;

/** The file in which a drill records its last success, and from which the standby's status reports it. Stateless. */
public final class DrillMarker {
    private static final String FILE = "proven";

    private DrillMarker() {
    }

    /** Records the time of a drill in the standby's directory. */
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
