package io.everbook.cli.init;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;

/**
 * Creates files and directories that only their owner can access, and deletes them on close unless {@link #keep} was
 * called. A null owner means the current user.
 */
final class NewFiles implements AutoCloseable {
    private final Deque<Path> made = new ArrayDeque<>();

    /** Creates a directory and its parents. An existing directory is left unchanged. */
    void directory(final Path directory, final UserPrincipal owner) throws IOException {
        if (!Files.isDirectory(directory)) {
            directory(directory.getParent(), owner);
            adopt(Files.createDirectory(directory, mode("rwx------")), owner);
        }
    }

    /** Writes and fsyncs a file, because a lost secret cannot be regenerated. */
    void file(final Path file, final String text, final UserPrincipal owner) throws IOException {
        try (FileChannel channel = FileChannel.open(
            file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode("rw-------"))) {
            adopt(file, owner);
            final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    void keep() {
        made.clear();
    }

    @Override
    public void close() throws IOException {
        while (!made.isEmpty()) {
            Files.deleteIfExists(made.pop());
        }
    }

    private void adopt(final Path path, final UserPrincipal owner) throws IOException {
        made.push(path);
        if (owner != null) {
            Files.getFileAttributeView(path, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS).setOwner(owner);
        }
    }

    private static FileAttribute<?> mode(final String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
