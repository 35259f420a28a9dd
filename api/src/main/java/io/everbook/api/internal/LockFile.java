package io.everbook.api.internal;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An exclusive lock between processes, which ends with its process at the latest. Any thread may close it.
 *
 * <p>Java offers only POSIX locks, which a process loses when it closes any handle of the file, as a backup does. So
 * the caller can supply a better lock. Without one, the holder also writes a claim into the file, which others respect
 * while its process is alive. The first line is the process id. The second has the start time of the process, because
 * ids are reused, and the identity of the file, because a copy of the file locks nothing.
 */
public final class LockFile implements AutoCloseable {
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path path;
    /** Unlike a channel, this file stays open when a thread is interrupted. */
    private RandomAccessFile file;
    private AutoCloseable lock;
    private boolean isClaimed;
    private boolean isClosed;

    private LockFile(final Path path) {
        this.path = path;
    }

    /** A kind of lock that conflicts with POSIX locks, and survives the closing of other handles. */
    @FunctionalInterface
    public interface NativeLocks {
        /** Returns the lock, or null if it is held. Throws UnsupportedOperationException if the system has none. */
        AutoCloseable tryLock(Path file);
    }

    /** Returns a POSIX lock with a claim, or null if any process holds the lock. The file's directory must exist. */
    public static LockFile tryAcquire(final Path file) throws IOException {
        return tryAcquire(file, path -> {
            throw new UnsupportedOperationException();
        });
    }

    /** Does the same, but prefers a native lock. */
    public static LockFile tryAcquire(final Path file, final NativeLocks locks) throws IOException {
        final LockFile candidate = new LockFile(realName(file));
        if (!HELD.add(candidate.path)) {
            return null;
        }
        boolean isAcquired = false;
        try {
            isAcquired = candidate.acquire(locks);
            return isAcquired ? candidate : null;
        } finally {
            if (!isAcquired) {
                candidate.close();
            }
        }
    }

    private synchronized boolean acquire(final NativeLocks locks) throws IOException {
        file = new RandomAccessFile(path.toFile(), "rw");
        try {
            lock = locks.tryLock(path);
            return lock != null && !isClaimedByOther();
        } catch (final UnsupportedOperationException e) {
            return acquirePortably();
        }
    }

    private boolean acquirePortably() throws IOException {
        try {
            isClaimed = file.getChannel().tryLock() != null && !isClaimedByOther();
        } catch (final OverlappingFileLockException heldByAnotherClassLoader) {
            return false;
        }
        try {
            if (isClaimed) {
                recordOwner();
            }
            return isClaimed;
        } catch (final IOException diskIsFull) {
            // The POSIX lock holds without the claim, and the caller may be about to free space.
            return true;
        }
    }

    private boolean isClaimedByOther() throws IOException {
        final String pid = String.valueOf(file.readLine());
        final String claim = file.readLine();
        if (claim == null || !pid.matches("\\d{1,18}") || pid.equals(processId())) {
            return false;
        }
        final ProcessHandle holder = ProcessHandle.of(Long.parseLong(pid)).orElse(null);
        // A process that has ended but has not been reaped keeps its start time, but has no command.
        return holder != null && holder.info().command().isPresent() && claim.equals(claimOf(holder));
    }

    private String claimOf(final ProcessHandle process) throws IOException {
        return process.info().startInstant().orElse(null) + " "
            + Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** Writes the id of this process into the file. */
    public synchronized void recordOwner() throws IOException {
        file.setLength(0);
        file.writeBytes(processId() + (isClaimed ? "\n" + claimOf(ProcessHandle.current()) : ""));
    }

    /** {@return the id of the process that holds a lock; empty if another process has not recorded it} */
    public static String owner(final Path file) throws IOException {
        return isHeldByThisProcess(file) ? processId() : Files.readString(file).lines().findFirst().orElse("");
    }

    /** {@return whether this process holds a lock} */
    public static boolean isHeldByThisProcess(final Path file) throws IOException {
        return HELD.contains(realName(file));
    }

    private static String processId() {
        return Long.toString(ProcessHandle.current().pid());
    }

    private static Path realName(final Path file) throws IOException {
        return file.toAbsolutePath().getParent().toRealPath().resolve(file.getFileName());
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            CloseHelper.quietCloseAll(this::withdrawClaim, file, lock);
            HELD.remove(path);
        }
    }

    private void withdrawClaim() throws IOException {
        if (isClaimed) {
            file.setLength(0);
        }
    }
}
