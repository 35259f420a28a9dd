package io.everbook.testkit.fault.disk;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.RigException;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A site's simulated disk: an ext4 file system in a sparse image on a loop device. As on a real disk, writes stay in
 * the page cache until fsync or write-back. A power cut keeps the image and discards that cache:
 * <ol>
 * <li>Suspend (SIGSTOP) or kill the writers.
 * <li>Call {@link #cutPower()}, which captures the image.
 * <li>Kill the remaining writers.
 * <li>Call {@link #restorePower()} or {@link #restorePower(long)}, and restart the writers.
 * </ol>
 *
 *
 * <p>Requires Linux, root and a free loop device; see {@link #unavailable}. Not thread-safe.
 */
public final class LoopDisk implements AutoCloseable {
    private static final Path CONTROL = Path.of("/dev/loop-control");
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final long MEBIBYTE = 1L << 20;
    private static final int COPIES = 50;
    /** Two writes within this interval may have the same modification time. */
    private static final long TICK_MS = 20;
    private static final int FILLINGS = 20;
    private static final int BLOCK = 4_096;
    private static final String FILLER = "filler";
    private static final List<String> PROGRAMS =
        List.of("mount", "umount", "losetup", "fallocate", "fsfreeze", "mkfs.ext4", "e2fsck");
    /** The script ignores signals, because an interruption would leave the file system frozen. */
    private static final String STALL =
        "trap '' HUP INT TERM; fsfreeze --freeze \"$0\" && { sleep \"$1\"; fsfreeze --unfreeze \"$0\"; }";
    /** The disk thaws when the script's input closes, which happens however this process ends. */
    private static final String FREEZE =
        "trap '' HUP INT TERM PIPE; fsfreeze --freeze \"$0\" && { echo; read -r line; fsfreeze --unfreeze \"$0\"; }";
    private final Path images;
    private final Path directory;
    private final int number = COUNT.incrementAndGet();
    private int turn;
    private Path image;
    private Path survivor;
    private volatile Process freezer;

    private LoopDisk(final Path images, final Path directory) {
        this.images = images;
        this.directory = directory;
        this.image = nextImage();
    }

    /** {@return why this host cannot create such a disk and how to fix that, or null if it can} */
    public static String unavailable() {
        if (!SystemCommand.isRoot()) {
            return "mounting a disk requires root: run this as root";
        }
        for (final String program : PROGRAMS) {
            if (!SystemCommand.exists(program)) {
                return "no " + program + " on the path: install mount, util-linux and e2fsprogs";
            }
        }
        if (!Files.exists(CONTROL)) {
            return "no " + CONTROL + ": the loop kernel module is not loaded, or the container lacks the device";
        }
        return SystemCommand.succeeds("losetup", "--find") ? null : "no loop device is available to this process";
    }

    /**
     * Creates and mounts a disk, after removing the disks that dead processes left behind.
     *
     * @param images directory of the image, best in memory ({@code /dev/shm}); made if it is not there.
     * @param directory the mount point, which is created if necessary.
     * @param mebibytes the size of the disk in MiB.
     * @return the empty disk, but for {@code lost+found}.
     * @throws RigException if it cannot be made.
     */
    public static LoopDisk create(final Path images, final Path directory, final int mebibytes) {
        LoopMount.removeLeftovers();
        try {
            Files.createDirectories(images);
            Files.createDirectories(directory);
            final LoopDisk disk = new LoopDisk(images, directory);
            disk.format(mebibytes * MEBIBYTE);
            return disk;
        } catch (final IOException e) {
            throw new RigException("cannot create a disk at " + directory, e);
        }
    }

    /** {@return the mount point} */
    public Path directory() {
        return directory;
    }

    /** Writes the page cache back to the image, as the kernel does periodically. */
    public void flush() {
        SystemCommand.run("sync", "-f", directory.toString());
    }

    /**
     * Captures the current content of the image as the state after the power cut. Later writes succeed, but are
     * discarded when power is restored.
     *
     * @throws RigException if the image changes too often to be captured; stop the writers first.
     */
    public void cutPower() {
        survivor = nextImage();
        for (int copy = 0; copy < COPIES; copy++) {
            final long writtenMs = image.toFile().lastModified();
            final long beganMs = System.currentTimeMillis();
            SystemCommand.run("cp", "--sparse=always", "--reflink=never", image.toString(), survivor.toString());
            if (writtenMs + TICK_MS < beganMs && image.toFile().lastModified() == writtenMs) {
                return;
            }
        }
        throw new RigException(image + " keeps changing; stop the processes that write to " + directory);
    }

    /**
     * Restores the image from the moment of the power cut. Unsynced data is lost unless the kernel had written it back.
     * Processes that use the disk must have exited or be about to exit.
     */
    public void restorePower() {
        final Path old = swap();
        delete(old);
    }

    /**
     * Works like {@link #restorePower()}, but simulates torn writes by also keeping a random half of the 4 KiB pages
     * that had not reached the image.
     *
     * @param seed the seed for choosing the pages.
     * @return the number of unsynced pages kept.
     */
    public int restorePower(final long seed) {
        final Path old = image;
        final Path aside = images.resolve(old.getFileName() + ".mount");
        try {
            Files.createDirectories(aside);
            // The old image cannot be mounted again while any other mount namespace still has a copy of its mount.
            SystemCommand.run("mount", "--bind", directory.toString(), aside.toString());
            swap();
            final int torn = new TornWrites(seed).mix(aside, directory);
            LoopMount.unmount(aside);
            Files.delete(aside);
            delete(old);
            return torn;
        } catch (final IOException e) {
            throw new RigException("cannot simulate torn writes in " + directory, e);
        }
    }

    /**
     * Fills the disk, even while other processes write and delete files.
     *
     * @param leavingBytes the space to leave free, to within one 4 KiB block.
     * @throws RigException if more space remains free.
     */
    public void fill(final long leavingBytes) {
        final Path filler = directory.resolve(FILLER);
        long free = usableBytes();
        for (int turn = 0; turn < FILLINGS && free > leavingBytes + BLOCK; turn++) {
            SystemCommand.succeeds("fallocate", "-o", Long.toString(filler.toFile().length()),
                "-l", Long.toString(free - leavingBytes), filler.toString());
            free = usableBytes();
        }
        if (free > leavingBytes + BLOCK) {
            throw new RigException(directory + " has " + free + " bytes free after filling it");
        }
    }

    /** Frees what was filled. */
    public void free() {
        delete(directory.resolve(FILLER));
    }

    /** Returns the blocks of deleted files to the file system that holds the image, where that is supported. */
    public void trim() {
        if (SystemCommand.exists("fstrim")) {
            SystemCommand.succeeds("fstrim", directory.toString());
        }
    }

    /**
     * Blocks all writes to the disk for a time, and returns when they resume.
     *
     * @param ms the duration in milliseconds.
     */
    public void stall(final long ms) {
        SystemCommand.run("sh", "-c", STALL, directory.toString(), Double.toString(ms / 1e3));
    }

    /** Blocks all writes to the disk until {@link #thaw()}. */
    public void freeze() {
        try {
            freezer = new ProcessBuilder("sh", "-c", FREEZE, directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            if (freezer.getInputStream().read() < 0) {
                throw new IOException("fsfreeze failed");
            }
        } catch (final IOException e) {
            throw new RigException("cannot freeze " + directory, e);
        }
    }

    /** Lets writes continue. Does nothing if the disk is not frozen. */
    public void thaw() {
        if (freezer != null) {
            CloseHelper.quietClose(freezer.getOutputStream());
            freezer.onExit().join();
        }
    }

    /** Fails as ext4 does after a device error: reads continue, writes fail, and unsynced data is lost. */
    public void failReadOnly() {
        SystemCommand.run("mount", "-o", "remount,abort", directory.toString());
    }

    /** Repairs a disk that failed. Processes that use it must have ended or be about to. */
    public void repair() {
        cutPower();
        SystemCommand.run("sh", "-c", "e2fsck -f -p \"$0\" || [ $? -eq 1 ]", survivor.toString());
        restorePower();
    }

    /**
     * Unmounts and removes the disk; processes that use it must have ended or be about to. Closing it again does
     * nothing.
     */
    @Override
    public void close() {
        thaw();
        if (Files.exists(image)) {
            LoopMount.unmount(directory);
            delete(image);
        }
        if (survivor != null) {
            delete(survivor);
        }
    }

    private void format(final long length) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(length);
        }
        LoopMount.format(image);
        LoopMount.mount(image, directory);
    }

    private Path swap() {
        if (survivor == null) {
            throw new IllegalStateException("power was not cut");
        }
        LoopMount.unmount(directory);
        LoopMount.mount(survivor, directory);
        final Path old = image;
        image = survivor;
        survivor = null;
        return old;
    }

    private long usableBytes() {
        return directory.toFile().getUsableSpace();
    }

    private Path nextImage() {
        return images.resolve("everbook-" + ProcessHandle.current().pid() + "-" + number + "-" + ++turn + ".img");
    }

    private static void delete(final Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new RigException("cannot remove " + file, e);
        }
    }
}
