package io.everbook.embedded;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Deletes snapshots that are no longer needed. This class is stateless. */
final class SnapshotRetention {
    private SnapshotRetention() {
    }

    /**
     * Deletes all complete snapshots except the newest.
     *
     * @param count the number to keep, or 0 for all.
     */
    static void keep(final Path directory, final int count) {
        final List<Path> files = SnapshotFile.list(directory);
        if (count > 0 && files.size() > count) {
            files.subList(count, files.size()).forEach(SnapshotRetention::delete);
        }
    }

    /** Deletes the partial files that a killed process has left. */
    static void removeUnfinished(final Path directory) {
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, "*" + SnapshotFile.UNFINISHED)) {
                files.forEach(SnapshotRetention::delete);
            } catch (final IOException e) {
                throw new EverbookException("cannot list the snapshots in " + directory + ": " + e, e);
            }
        }
    }

    private static void delete(final Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new EverbookException("cannot delete the snapshot " + file + ": " + e, e);
        }
    }
}
