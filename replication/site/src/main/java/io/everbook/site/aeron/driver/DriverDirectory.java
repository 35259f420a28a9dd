package io.everbook.site.aeron.driver;

import io.aeron.CncFileDescriptor;
import io.everbook.api.EverbookException;
import io.everbook.files.PrivateDirectories;
import io.everbook.journal.OsLock;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * One process's exclusive claim on the directory of a media driver, from before the driver starts until it has ended.
 *
 * <p>A driver deletes its directory at start. A driver whose directory is deleted keeps its streams but can open no
 * new one, so it seems healthy until the next logon or election. The claim is an operating system lock on
 * {@code <directory>.lock}, which a crash releases at once. Thread-safe.
 */
public final class DriverDirectory implements AutoCloseable {
    private static final Set<String> FOLDERS = Set.of("publications", "images");
    /** Twice the longest interval between a driver's heartbeats, by default. */
    private static final long HEARTBEAT_TIMEOUT_MS = 2_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final String description;
    private final Path directory;
    private final Path cncFile;
    private final Path lockFile;
    private final Object lockIdentity;
    private final OsLock lock;
    private volatile Object cncIdentity;
    private volatile boolean isClosed;

    private DriverDirectory(final String description, final Path directory) throws IOException {
        this.description = description;
        this.directory = directory;
        cncFile = directory.resolve(CncFileDescriptor.CNC_FILE);
        lockFile = Path.of(directory + ".lock");
        Files.createDirectories(lockFile.getParent());
        lockFile.toFile().createNewFile();
        lockIdentity = identity(lockFile);
        lock = OsLock.tryAcquire(lockFile);
        if (lock == null || !holdsLockFile()) {
            CloseHelper.close(lock);
            throw inUse();
        }
    }

    /** Claims a directory, or throws without changing it. {@code setting} names it in messages. */
    public static DriverDirectory claim(final String setting, final String name) {
        final String description = setting + " " + name;
        try {
            final DriverDirectory claim = new DriverDirectory(description, new File(name).getCanonicalFile().toPath());
            try {
                claim.requireDisposable();
            } catch (final RuntimeException ex) {
                claim.release();
                throw ex;
            }
            return claim;
        } catch (final IOException ex) {
            throw new EverbookException(description + " cannot be locked: " + ex, ex);
        }
    }

    /**
     * Call it once the driver runs. Closes the directory to other users. If its files are deleted or replaced, another
     * thread reports that, once.
     */
    public void watch(final Consumer<String> onLoss) {
        PrivateDirectories.restrict(directory);
        cncIdentity = identity(cncFile);
        final Thread thread = new Thread(() -> {
            while (!isClosed && isIntact()) {
                LockSupport.parkNanos(WATCH_INTERVAL_NS);
            }
            if (!isClosed) {
                onLoss.accept(description + " was deleted or replaced while in use, so no new connection can be made");
            }
        }, "driver-directory");
        thread.setDaemon(true);
        thread.start();
    }

    /** Call it after the driver has ended. Deletes the directory, unless another driver has taken it over. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            if (cncIdentity == null ? holdsLockFile() : holdsCncFile()) {
                IoUtil.delete(directory.toFile(), true);
            }
            release();
        }
    }

    private void release() {
        if (holdsLockFile()) {
            IoUtil.delete(lockFile.toFile(), true);
        }
        lock.close();
    }

    private void requireDisposable() {
        final File[] foreign = directory.toFile().listFiles(
            file -> file.isDirectory() && !FOLDERS.contains(file.getName()) && !"lost+found".equals(file.getName()));
        if (foreign != null && foreign.length > 0) {
            throw new EverbookException(description + " is emptied at every start, but contains " + foreign[0]
                + ", which its media driver did not create: choose a directory that is used for nothing else");
        }
        if (cncFile.toFile().length() > CncFileDescriptor.META_DATA_LENGTH && hasLiveDriver()) {
            throw inUse();
        }
    }

    /** Finds drivers that take no lock: those of earlier releases and of other programs. */
    private boolean hasLiveDriver() {
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(cncFile.toFile(), description);
        try {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            final long pid = CncFileDescriptor.pid(metaData);
            return metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) != 0
                && ProcessHandle.of(pid).isPresent()
                && beats(new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(cnc, metaData)));
        } finally {
            BufferUtil.free(cnc);
        }
    }

    /** The process id alone proves nothing: in a container every start has the same one. */
    private static boolean beats(final RingBuffer commands) {
        final long lastMs = commands.consumerHeartbeatTime();
        while (commands.consumerHeartbeatTime() == lastMs
            && Math.abs(System.currentTimeMillis() - lastMs) < HEARTBEAT_TIMEOUT_MS) {
            LockSupport.parkNanos(POLL_NS);
        }
        return commands.consumerHeartbeatTime() != lastMs;
    }

    private boolean isIntact() {
        return holdsCncFile() && FOLDERS.stream().map(directory::resolve).allMatch(Files::isDirectory);
    }

    private boolean holdsCncFile() {
        return cncIdentity != null && cncIdentity.equals(identity(cncFile));
    }

    /** An owner deletes the file when it ends, and a lock on a deleted file excludes no other process. */
    private boolean holdsLockFile() {
        return lockIdentity != null && lockIdentity.equals(identity(lockFile));
    }

    private EverbookException inUse() {
        return new EverbookException(
            description + " is in use by another media driver: stop its process, or choose another directory");
    }

    /** Distinguishes a file from a later one of the same name; null if it cannot be reached. */
    private static Object identity(final Path file) {
        try {
            final BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return Objects.requireNonNullElse(attributes.fileKey(), attributes.creationTime());
        } catch (final IOException ex) {
            return null;
        }
    }
}
