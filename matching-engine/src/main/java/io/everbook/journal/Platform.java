package io.everbook.journal;

import io.everbook.api.Xxh64;
import io.everbook.api.internal.Internal;
import jnr.ffi.LibraryLoader;
import net.openhft.affinity.Affinity;
import net.openhft.posix.MSyncFlag;
import net.openhft.posix.OpenFlag;
import net.openhft.posix.PosixAPI;
import org.agrona.IoUtil;
import org.agrona.SystemUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The only access to the kernel's files, shared memory and native libraries. Each method has a fallback for a system
 * that lacks the feature, and the system property {@value #PORTABLE} selects the fallbacks on any system. This class is
 * thread safe.
 *
 * @hidden
 */
@Internal
public final class Platform {
    /** The system property that selects the fallbacks if it is {@code true}. */
    public static final String PORTABLE = "everbook.portable";
    /** The descriptor of a file that is not open, and the position of data that does not exist. */
    static final int NONE = -1;

    private static final boolean IS_PORTABLE = Boolean.getBoolean(PORTABLE);
    /** No file can exist below a device. */
    private static final Path NOWHERE = Path.of("/dev/null");
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    // These numbers are Linux's. Other systems give them other meanings, and therefore get no native calls.
    private static final int KEEP_SIZE = 1;
    private static final int SEEK_DATA = 3;
    private static final int ENXIO = 6;
    private static final int EAGAIN = 11;
    private static final int EACCES = 13;
    private static final int ENOSPC = 28;
    private static final int EDQUOT = 122;
    private static final int F_OFD_GETLK = 36;
    private static final int F_OFD_SETLK = 37;
    private static final short F_RDLCK = 0;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;
    /** The length of {@code struct flock} on a 64-bit system. */
    private static final int FLOCK_LENGTH = 32;

    private static volatile boolean isLoaded;
    private static PosixAPI libc;
    private static FileControl control;
    private static String bootId;

    private Platform() {
    }

    /**
     * The function that Chronicle does not bind. JNR can implement only a public interface.
     *
     * @hidden
     */
    @Internal
    public interface FileControl {
        /**
         * {@return 0, or -1 after a failure}
         *
         * @param descriptor the open file.
         * @param command the operation.
         * @param lock a {@code struct flock}.
         */
        int fcntl(int descriptor, int command, byte[] lock);
    }

    /**
     * {@return the path of a file under {@code /proc}, which may not exist}
     *
     * @param name the relative name, such as {@code self/status}.
     */
    public static Path proc(final String name) {
        return (IS_PORTABLE ? NOWHERE : Path.of("/proc")).resolve(name);
    }

    /**
     * {@return the path of a file under {@code /sys}, which may not exist}
     *
     * @param name the relative name, such as {@code class/net}.
     */
    public static Path sys(final String name) {
        return (IS_PORTABLE ? NOWHERE : Path.of("/sys")).resolve(name);
    }

    /**
     * {@return the lines of a kernel file, or none if it cannot be read}
     *
     * @param file the file.
     */
    public static List<String> lines(final Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            return List.of();
        }
    }

    /** {@return whether this process can create files in shared memory} */
    public static boolean hasSharedMemory() {
        return !IS_PORTABLE && Files.isDirectory(SHARED_MEMORY) && Files.isWritable(SHARED_MEMORY);
    }

    /** {@return the directory for files that processes share: shared memory, or else the temporary directory} */
    public static Path sharedMemory() {
        return hasSharedMemory() ? SHARED_MEMORY : temporaryDirectory();
    }

    /** {@return whether {@link Files#getFileStore} works; on Linux it needs the list of mounts in {@code /proc}} */
    public static boolean hasFileStores() {
        return !SystemUtil.isLinux() || Files.isReadable(proc("mounts"));
    }

    /** {@return whether this process runs as root} */
    public static boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(proc("self"), "unix:uid"));
        } catch (final IOException | UnsupportedOperationException e) {
            return "root".equals(System.getProperty("user.name"));
        }
    }

    /**
     * Identifies this boot of the machine. Without an id, a caller must treat every unclean stop as a power cut.
     *
     * @return a UUID, or the empty string if the system provides none.
     */
    public static synchronized String bootId() {
        if (bootId == null || bootId.isEmpty()) {
            bootId = !IS_PORTABLE && SystemUtil.osName().startsWith("mac") ? macBootId()
                : String.join("", lines(proc("sys/kernel/random/boot_id"))).strip();
        }
        return bootId;
    }

    private static String macBootId() {
        try {
            final Process sysctl = new ProcessBuilder("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid").start();
            final String id = new String(sysctl.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            return id.matches("[\\p{XDigit}-]{36}") ? id : "";
        } catch (final IOException e) {
            return "";
        }
    }

    /** {@return the CPUs on which the calling thread may run, or none if threads cannot be pinned} */
    public static BitSet cpus() {
        try {
            return IS_PORTABLE ? new BitSet() : Affinity.getAffinity();
        } catch (final IllegalStateException | LinkageError unsupported) {
            return new BitSet();
        }
    }

    /**
     * Restricts the calling thread to some CPUs.
     *
     * @param cpus the CPUs.
     * @return whether the operating system has applied them.
     */
    public static boolean pin(final BitSet cpus) {
        try {
            if (!IS_PORTABLE) {
                Affinity.setAffinity(cpus);
            }
            return cpus.equals(cpus());
        } catch (final IllegalStateException | IllegalArgumentException | LinkageError refused) {
            return false;
        }
    }

    /**
     * Loads the native libraries of JNR and JNA, once. Call it before Chronicle is used, because Chronicle loads them
     * from their default directories, and a failure is permanent.
     *
     * @param data the caller's data directory; see {@link #unpack}.
     */
    public static synchronized void loadLibraries(final Path data) {
        if (!isLoaded) {
            libc = IS_PORTABLE || !SystemUtil.isLinux() ? null : loadLibc(data);
            if (libc == null && SystemUtil.isLinux()) {
                // On Linux, Chronicle makes the same calls, and would fail on a missing one.
                PosixAPI.useNoOpPosixApi();
            }
            isLoaded = true;
        }
    }

    /** A missing function shows only when it is called, so each is called with arguments that change nothing. */
    private static PosixAPI loadLibc(final Path data) {
        try {
            unpack("jna.tmpdir", data, Platform::cpus);
            final PosixAPI posix = unpack("jffi.extract.dir", data, PosixAPI::posix);
            posix.open("", OpenFlag.O_RDONLY, 0);
            posix.lseek(NONE, 0, SEEK_DATA);
            posix.fallocate(NONE, KEEP_SIZE, 0, 0);
            posix.close(NONE);
            posix.madvise(0, 0, 0);
            posix.msync(0, 0, MSyncFlag.MS_ASYNC);
            control = LibraryLoader.create(FileControl.class).load("c");
            control.fcntl(NONE, F_OFD_GETLK, flock(F_RDLCK, 0, 0));
            return posix;
        } catch (final Exception | LinkageError e) {
            System.getLogger(Platform.class.getName()).log(System.Logger.Level.WARNING, "native calls are not"
                + " available, so disk space is not preallocated and a full disk can crash the process; set"
                + " java.io.tmpdir to a writable directory that is not mounted noexec. The cause is "
                + e.toString().lines().findFirst().orElseThrow());
            return null;
        }
    }

    /**
     * Lets a library unpack and load its native code in a private directory, which is deleted afterwards. That
     * directory is created in the first of these that is writable and not mounted {@code noexec}: the temporary
     * directory, the data directory, the home directory and the working directory.
     *
     * @param <T> the loader's result.
     * @param property the system property that names the library's directory. A value that is already set is kept.
     * @param data the caller's data directory. If it does not exist yet, its nearest existing parent is used.
     * @param loader loads the library.
     * @return the loader's result.
     * @throws Exception if the loader throws it.
     */
    public static synchronized <T> T unpack(final String property, final Path data, final Callable<T> loader)
        throws Exception {
        final Path directory = System.getProperty(property) == null ? createExecutableDirectory(data) : null;
        if (directory == null) {
            return loader.call();
        }
        System.setProperty(property, directory.toString());
        try {
            return loader.call();
        } finally {
            System.clearProperty(property);
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static Path createExecutableDirectory(final Path data) {
        final List<Path> parents = new ArrayList<>(List.of(temporaryDirectory()));
        Stream.iterate(data.toAbsolutePath(), path -> path != null, Path::getParent)
            .filter(Files::isDirectory).findFirst().ifPresent(parents::add);
        parents.addAll(List.of(Path.of(System.getProperty("user.home")), Path.of("")));
        for (final Path parent : parents) {
            try {
                final Path directory = Files.createTempDirectory(parent.toAbsolutePath(), "everbook-native-");
                final Path probe = Files.createFile(directory.resolve("probe"));
                if (probe.toFile().setExecutable(true) && Files.isExecutable(probe)) {
                    return directory;
                }
                IoUtil.delete(directory.toFile(), true);
            } catch (final IOException notWritable) {
                continue;
            }
        }
        return null;
    }

    private static Path temporaryDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    private static PosixAPI libc() {
        if (!isLoaded) {
            loadLibraries(temporaryDirectory());
        }
        return libc;
    }

    /** Opens a file for the calls below. Returns {@link #NONE}, which they accept, if that is not possible. */
    static int open(final Path file, final boolean isWritten) {
        return libc() == null ? NONE : libc.open(file.toString(), isWritten ? OpenFlag.O_RDWR : OpenFlag.O_RDONLY, 0);
    }

    /** Reserves disk blocks without changing the file's length. Returns false only if the disk is full. */
    static boolean preallocate(final int descriptor, final long offset, final long length) {
        if (descriptor == NONE || libc.fallocate(descriptor, KEEP_SIZE, offset, length) == 0) {
            return true;
        }
        final int error = libc.lastError();
        return error != ENOSPC && error != EDQUOT;
    }

    /** Returns the first position from the given one that may hold data, or {@link #NONE} if only holes follow. */
    static long nextData(final int descriptor, final long from) {
        if (descriptor == NONE) {
            return from;
        }
        final long found = libc.lseek(descriptor, from, SEEK_DATA);
        if (found >= 0) {
            return found;
        }
        return libc.lastError() == ENXIO ? NONE : from;
    }

    /**
     * Locks a file through its open file description. Such a lock conflicts with POSIX locks, but is not released when
     * the process closes another handle of the file.
     *
     * @return the lock, or null if it is held.
     * @throws UnsupportedOperationException if the system or the file system has no such locks.
     */
    static AutoCloseable tryLock(final Path file) {
        loadLibraries(file.getParent());
        final int descriptor = "64".equals(System.getProperty("sun.arch.data.model")) ? open(file, true) : NONE;
        if (descriptor == NONE) {
            throw new UnsupportedOperationException();
        }
        if (control.fcntl(descriptor, F_OFD_SETLK, flock(F_WRLCK, 0, 0)) != 0) {
            final int error = libc.lastError();
            close(descriptor);
            if (error == EAGAIN || error == EACCES) {
                return null;
            }
            throw new UnsupportedOperationException();
        }
        final int directory = open(file.getParent(), false);
        if (directory != NONE && !tryLockName(directory, file.getFileName().toString())) {
            unlock(directory, descriptor);
            return null;
        }
        return () -> unlock(directory, descriptor);
    }

    /**
     * Locks the byte of a directory that stands for a name, so that deleting the lock file admits no second holder. A
     * directory takes only shared locks, so this method takes one and then looks for another.
     */
    private static boolean tryLockName(final int directory, final String name) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        final long position = Xxh64.hash(new UnsafeBuffer(bytes), 0, bytes.length, 0) >>> 2;
        final byte[] other = flock(F_WRLCK, position, 1);
        return control.fcntl(directory, F_OFD_SETLK, flock(F_RDLCK, position, 1)) != 0
            || control.fcntl(directory, F_OFD_GETLK, other) != 0 || new UnsafeBuffer(other).getShort(0) == F_UNLCK;
    }

    /** Closing is not enough, because a child process shares the descriptions while it starts. */
    private static void unlock(final int... descriptors) {
        for (final int descriptor : descriptors) {
            control.fcntl(descriptor, F_OFD_SETLK, flock(F_UNLCK, 0, 0));
            close(descriptor);
        }
    }

    /** A length of 0 stands for the whole file. */
    private static byte[] flock(final short type, final long start, final long length) {
        return ByteBuffer.allocate(FLOCK_LENGTH).order(ByteOrder.nativeOrder())
            .putShort(0, type).putLong(Long.BYTES, start).putLong(2 * Long.BYTES, length).array();
    }

    static void close(final int descriptor) {
        if (descriptor != NONE) {
            libc.close(descriptor);
        }
    }

    /** Passes advice about mapped pages to Linux. Returns false on a system that takes none. */
    static boolean advise(final long address, final long length, final int advice) {
        if (libc() != null) {
            libc.madvise(address, length, advice);
        }
        return libc != null;
    }
}
