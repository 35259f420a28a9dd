package io.everbook.journal;

import io.everbook.api.internal.Internal;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

/**
 * An exclusive file lock that the operating system releases when the process ends. A crash therefore never leaves a
 * stale lock, even if the process id is reused.
 *
 * <p>POSIX ({@code fcntl}) releases the lock when the process closes any handle of the file, even one that was opened
 * only to test the lock. This class therefore tracks the files that the process has locked and never opens one twice.
 * The file must not be used for anything else. Any thread may close the lock.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link java.nio.channels.FileLock} instead.
 *
 * @hidden
 */
public final class OsLock implements AutoCloseable {
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;
    private final AtomicBoolean closed = new AtomicBoolean();

    private OsLock(final Path file, final FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Tries to acquire the lock without waiting.
     *
     * @param file the lock file, which is created if necessary; its directory must exist.
     * @return the lock, or null if this process or another holds it.
     * @throws IOException if the file system does not support locks, or the file cannot be created.
     */
    public static OsLock tryAcquire(final Path file) throws IOException {
        final Path name = realName(file);
        if (!HELD.add(name)) {
            return null;
        }
        FileChannel channel = null;
        boolean locked = false;
        try {
            channel = FileChannel.open(name, CREATE, WRITE);
            locked = channel.tryLock() != null;
            return locked ? new OsLock(name, channel) : null;
        } finally {
            if (!locked) {
                CloseHelper.quietClose(channel);
                HELD.remove(name);
            }
        }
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
        return HELD.contains(realName(file));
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
        return isHeldByThisProcess(file) ? processId() : Files.readString(file);
    }

    /**
     * Replaces the content of the lock file with the id of this process.
     *
     * @throws IOException if the file cannot be written.
     * @hidden
     */
    @Internal
    public void recordOwner() throws IOException {
        channel.truncate(0).write(StandardCharsets.US_ASCII.encode(processId()));
    }

    private static String processId() {
        return Long.toString(ProcessHandle.current().pid());
    }

    private static Path realName(final Path file) throws IOException {
        return file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            CloseHelper.close(channel);
            HELD.remove(file);
        }
    }
}
