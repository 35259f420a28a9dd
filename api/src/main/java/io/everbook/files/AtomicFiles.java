package io.everbook.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * Replaces a file by renaming a complete draft, so that a reader sees either the old or the new content. The draft must
 * be on the same file system, and it remains if a step before the rename fails. This class is stateless.
 */
public final class AtomicFiles {
    private AtomicFiles() {
    }

    /**
     * An operation on a file.
     *
     * @param <T> the type that refers to the file.
     */
    @FunctionalInterface
    public interface Operation<T> {
        /**
         * Performs the operation.
         *
         * @throws IOException if the operation fails.
         */
        void apply(T file) throws IOException;
    }

    /**
     * Writes and syncs a draft, renames it and syncs the directory.
     *
     * @param draft the temporary file, which is created or truncated.
     * @param content writes the content, flushes its own buffers and leaves the channel open.
     * @throws IOException if a step fails.
     */
    public static void write(final Path draft, final Path file, final Operation<FileChannel> content)
        throws IOException {
        try (FileChannel channel = FileChannel.open(draft, CREATE, WRITE, TRUNCATE_EXISTING)) {
            content.apply(channel);
            channel.force(true);
        }
        rename(draft, file);
        force(file.toAbsolutePath().getParent());
    }

    /**
     * Syncs an existing draft, renames it and syncs the directory.
     *
     * @param draft the complete temporary file.
     * @throws IOException if a step fails.
     */
    public static void commit(final Path draft, final Path file) throws IOException {
        commit(draft, file, AtomicFiles::force);
    }

    /**
     * Commits a draft with the caller's sync operation, such as one that an interrupt cannot abort.
     *
     * @param draft the complete temporary file.
     * @param sync syncs a file or a directory.
     * @throws IOException if a step fails.
     */
    public static void commit(final Path draft, final Path file, final Operation<Path> sync) throws IOException {
        sync.apply(draft);
        rename(draft, file);
        sync.apply(file.toAbsolutePath().getParent());
    }

    /**
     * Renames a draft without any sync, for callers that sync separately or need no durability.
     *
     * @param draft the complete temporary file, which keeps its permissions.
     * @param file the final name; an existing file is replaced.
     * @throws IOException if the draft cannot be renamed atomically.
     */
    public static void rename(final Path draft, final Path file) throws IOException {
        Files.move(draft, file, ATOMIC_MOVE);
    }

    /**
     * Syncs (fsync) a file or a directory.
     *
     * @param path the file or directory.
     * @throws IOException if the sync fails or the thread is interrupted.
     */
    public static void force(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, READ)) {
            channel.force(true);
        }
    }
}
