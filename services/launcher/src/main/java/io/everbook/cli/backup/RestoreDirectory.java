package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.OsLock;
import io.everbook.site.state.SiteDirectory;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The site's directory during a restore. Files are written to a draft directory inside it, and no site starts while
 * that exists. Closing without a commit leaves the directory empty.
 */
final class RestoreDirectory implements AutoCloseable {
    private static final String LOCK = "site.lock";

    private final Path root;
    private final Path draft;
    private final boolean isNew;
    private final OsLock lock;
    private boolean isCommitted;

    /** Locks a directory that is empty or holds an interrupted restore. */
    RestoreDirectory(final Path root) throws IOException {
        this.root = root;
        draft = root.resolve(SiteDirectory.RESTORING);
        isNew = Files.notExists(root);
        PrivateDirectories.create(root);
        for (final String name : names(root)) {
            if (!name.equals(LOCK)
                && !(Files.exists(draft) && (isRestored(name) || name.equals(SiteDirectory.RESTORING)))) {
                throw new EverbookException("the site's directory " + root + " contains " + name + ", but must be"
                    + " empty; stop the site, move the directory away and keep it as evidence");
            }
        }
        lock = OsLock.tryAcquire(root.resolve(LOCK));
        if (lock == null) {
            throw new EverbookException("the site's directory " + root + " is in use by another process");
        }
    }

    /** Returns the empty draft directory. */
    Path begin() throws IOException {
        PrivateDirectories.create(draft);
        clear();
        return draft;
    }

    void commit() throws IOException {
        for (final String name : names(draft)) {
            AtomicFiles.rename(draft.resolve(name), root.resolve(name));
        }
        AtomicFiles.force(root);
        Files.delete(draft);
        isCommitted = true;
        AtomicFiles.force(root);
        AtomicFiles.force(root.toAbsolutePath().getParent());
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (!isCommitted) {
                if (Files.exists(draft)) {
                    clear();
                    Files.delete(draft);
                }
                Files.delete(root.resolve(LOCK));
                if (isNew) {
                    Files.delete(root);
                }
            }
        }
    }

    private void clear() throws IOException {
        names(draft).forEach(name -> IoUtil.delete(draft.resolve(name).toFile(), false));
        names(root).stream().filter(RestoreDirectory::isRestored)
            .forEach(name -> IoUtil.delete(root.resolve(name).toFile(), false));
        AtomicFiles.force(root);
    }

    private static boolean isRestored(final String name) {
        return Point.FILES.contains(name) || name.matches("journal|snapshots|promotion-\\d+\\.txt");
    }

    private static List<String> names(final Path directory) throws IOException {
        return SiteDirectory.entries(directory).stream().map(file -> file.getFileName().toString()).toList();
    }
}
