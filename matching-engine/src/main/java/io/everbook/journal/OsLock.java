package io.everbook.journal;

import io.everbook.api.internal.Internal;
import io.everbook.api.internal.LockFile;

import java.io.IOException;
import java.nio.file.Path;

/**
 * An exclusive file lock that the operating system releases when the process ends. A crash therefore never leaves a
 * stale lock, even if the process id is reused.
 *
 * <p>The lock survives when the process reads the file, as a backup does. With Linux's native calls, it also survives
 * the deletion of the file. The file must not be used for anything else. Any thread may close the lock.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link java.nio.channels.FileLock} instead.
 *
 * @hidden
 */
public final class OsLock implements AutoCloseable {
    private final LockFile lock;

    private OsLock(final LockFile lock) {
        this.lock = lock;
    }

    /**
     * Tries to acquire the lock without waiting.
     *
     * @param file the lock file, which is created if necessary; its directory must exist.
     * @return the lock, or null if this process or another holds it.
     * @throws IOException if the file system does not support locks, or the file cannot be created.
     */
    public static OsLock tryAcquire(final Path file) throws IOException {
        final LockFile lock = LockFile.tryAcquire(file, Platform::tryLock);
        return lock == null ? null : new OsLock(lock);
    }

    /**
     * {@return whether this process holds the lock}
     *
     * @param file the lock file.
     * @throws IOException if the file's directory does not exist.
     * @hidden
     */
    @Internal
    public static boolean isHeldByThisProcess(final Path file) throws IOException {
        return LockFile.isHeldByThisProcess(file);
    }

    /**
     * {@return the id of the process that holds the lock; empty if another process has not recorded it}
     *
     * @param file the lock file.
     * @throws IOException if the file cannot be read.
     * @hidden
     */
    @Internal
    public static String owner(final Path file) throws IOException {
        return LockFile.owner(file);
    }

    /**
     * Replaces the content of the lock file with the id of this process.
     *
     * @throws IOException if the file cannot be written.
     * @hidden
     */
    @Internal
    public void recordOwner() throws IOException {
        lock.recordOwner();
    }

    @Override
    public void close() {
        lock.close();
    }
}
