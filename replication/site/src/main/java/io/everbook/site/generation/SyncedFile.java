package io.everbook.site.generation;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.site.access.SavedText;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes small text files atomically and durably: a power failure leaves either the old or the new content. Stateless.
 */
public final class SyncedFile {
    private SyncedFile() {
    }

    /** Returns once it is on the disk. */
    public static void write(final Path file, final String text) {
        try {
            final Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
            AtomicFiles.commit(Files.writeString(temporary, text), file);
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + file + ": " + ex, ex);
        }
    }

    /** Returns once the file is gone from the disk. */
    public static void delete(final Path file) {
        try {
            if (Files.deleteIfExists(file)) {
                AtomicFiles.force(file.toAbsolutePath().getParent());
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot remove " + file + ": " + ex, ex);
        }
    }

    /** {@return empty where there is no such file} */
    public static String read(final Path file) {
        return Files.exists(file) ? SavedText.read("the site's file", file).strip() : "";
    }
}
