package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A target in a directory, such as a network mount. Several processes may write to it. */
public final class DirectoryStore implements ObjectStore {
    private static final String UNFINISHED = ".unfinished";
    private static final long MAX_RESERVE_BYTES = 2L << 30;

    private final Path root;
    private final long reserveBytes;

    /** Creates a handle. The first write creates the directory, but not its parent, which may be a missing mount. */
    public DirectoryStore(final Path root) {
        this(root, 0);
    }

    DirectoryStore(final Path root, final long reserveBytes) {
        this.root = root.toAbsolutePath().normalize();
        this.reserveBytes = reserveBytes;
    }

    /** Returns a store that leaves free space for the exchange if both use one file system. */
    DirectoryStore apartFrom(final Path source, final Consumer<String> warnings) {
        if (root.startsWith(source.toAbsolutePath().normalize())) {
            throw new EverbookException("--to is " + root + ", but must be outside the exchange's directory " + source);
        }
        try {
            final FileStore disk = diskOf(root);
            if (!disk.equals(diskOf(source.toAbsolutePath()))) {
                return this;
            }
            warnings.accept(root + " is on the same file system as " + source + ", so one failure can destroy both");
            return new DirectoryStore(root, Math.min(MAX_RESERVE_BYTES, disk.getTotalSpace() / 4));
        } catch (final IOException ex) {
            throw failure("read", "", ex);
        }
    }

    private static FileStore diskOf(final Path path) throws IOException {
        return Files.exists(path) ? Files.getFileStore(path) : diskOf(path.getParent());
    }

    @Override
    public boolean create(final String name, final byte[] content) {
        final Path file = root.resolve(name);
        final Path draft = root.resolve(name + '.' + UUID.randomUUID() + UNFINISHED);
        try {
            if (Catalogue.isHeader(name)) {
                createDirectory(root);
            }
            if (reserveBytes > 0 && diskOf(root).getUsableSpace() - content.length < reserveBytes) {
                throw new IOException("the last " + (reserveBytes >> 20) + " MiB of the disk are left to the exchange");
            }
            createDirectory(file.getParent());
            AtomicFiles.force(Files.write(draft, content));
            final boolean isNew = publish(draft, file);
            AtomicFiles.force(file.getParent());
            return isNew;
        } catch (final IOException ex) {
            throw failure("write", name, ex);
        } finally {
            draft.toFile().delete();
        }
    }

    private static void createDirectory(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            if (!Files.isDirectory(directory.getParent())) {
                throw new IOException("the directory " + directory.getParent() + " does not exist");
            }
            AtomicFiles.force(PrivateDirectories.create(directory).getParent());
        }
    }

    /** Unlike a rename, a link fails atomically if the name exists. Some network file systems have no links. */
    private static boolean publish(final Path draft, final Path file) throws IOException {
        try {
            try {
                Files.createLink(file, draft);
            } catch (final FileSystemException | UnsupportedOperationException ex) {
                Files.move(draft, file);
            }
            return true;
        } catch (final FileAlreadyExistsException ex) {
            return false;
        }
    }

    @Override
    public byte[] read(final String name) {
        try {
            return Files.readAllBytes(root.resolve(name));
        } catch (final NoSuchFileException ex) {
            return null;
        } catch (final IOException ex) {
            throw failure("read", name, ex);
        }
    }

    @Override
    public List<String> list(final String folder) {
        try (Stream<Path> files = Files.list(root.resolve(folder))) {
            return files.map(file -> folder + '/' + file.getFileName()).filter(name -> !name.endsWith(UNFINISHED))
                .toList();
        } catch (final NoSuchFileException ex) {
            return List.of();
        } catch (final IOException | UncheckedIOException ex) {
            throw failure("list", folder, ex);
        }
    }

    @Override
    public Deletion delete(final String name) {
        try {
            final long bytes = root.resolve(name).toFile().length();
            return new Deletion(true, Files.deleteIfExists(root.resolve(name)) ? bytes : 0, null);
        } catch (final IOException ex) {
            throw failure("delete", name, ex);
        }
    }

    private TargetException failure(final String action, final String name, final Exception cause) {
        return new TargetException("cannot " + action + ' ' + root.resolve(name) + ": " + cause, cause);
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
