package io.everbook.site.generation;

import io.everbook.api.EverbookException;
import io.everbook.site.access.SavedText;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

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
            Files.writeString(temporary, text);
            force(temporary);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            force(file.toAbsolutePath().getParent());
        } catch (final IOException ex) {
            throw new EverbookException("cannot write " + file + ": " + ex, ex);
        }
    }

    /** Returns once the file is gone from the disk. */
    public static void delete(final Path file) {
        try {
            if (Files.deleteIfExists(file)) {
                force(file.toAbsolutePath().getParent());
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot remove " + file + ": " + ex, ex);
        }
    }

    /** {@return empty where there is no such file} */
    public static String read(final Path file) {
        return Files.exists(file) ? SavedText.read("the site's file", file).strip() : "";
    }

    /** Syncs a file or a directory to disk. */
    public static void force(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
