package io.everbook.journal;

import io.everbook.api.EverbookException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

import static java.nio.file.StandardOpenOption.READ;

/**
 * Syncs (fsync) a journal's files through separate file handles, so any thread can do so while the writer runs. The
 * sync covers everything appended before the call. It acknowledges no command: after a failure, only the writer's own
 * sync is authoritative. This class is stateless.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link JournalWriter#force()} instead.
 *
 * @hidden
 */
public final class JournalForce {
    private JournalForce() {
    }

    /**
     * Syncs every file and the directory. A file without unsynced data costs almost nothing.
     *
     * @param directory the journal directory.
     * @throws EverbookException if a file cannot be opened.
     * @throws UncheckedIOException if the disk failed; the durability of earlier records is then unknown.
     */
    public static void all(final Path directory) {
        final List<Path> files = QueueFiles.cycleFiles(directory);
        files.forEach(JournalForce::forceUnlessDeleted);
        force(directory.resolve(QueueFiles.METADATA));
        force(directory);
    }

    private static void forceUnlessDeleted(final Path file) {
        try {
            force(file);
        } catch (final EverbookException e) {
            if (QueueFiles.cycleFiles(file.getParent()).contains(file)) {
                throw e;
            }
        }
    }

    private static void force(final Path file) {
        try (FileChannel channel = FileSyncer.open(file, READ)) {
            force(channel);
        } catch (final IOException e) {
            throw new EverbookException("cannot open " + file + " for fsync: " + e, e);
        }
    }

    private static void force(final FileChannel channel) {
        try {
            channel.force(true);
        } catch (final IOException e) {
            throw new UncheckedIOException("fsync of the journal failed", e);
        }
    }
}
