package io.everbook.testkit.process;

import io.everbook.journal.Platform;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The directories of a run: one on disk for site data, logs and the report, and one in shared memory for Aeron.
 * <pre>
 *   disk/   sites/NAME/files/...   logs/NAME.out NAME.err   conf/NAME.properties   report.json
 *   shm/    NAME/ ...   client/
 * </pre>
 */
public final class Workspace {
    private static final int ROUNDS = 100;
    private static final long PAUSE_NS = 5_000_000;
    private final Path disk;
    private final Path shm;
    private final boolean temporary;

    /**
     * Makes the directories.
     *
     * @param command the name of the command, which is used in directory names.
     * @param given directory on disk; null for a temporary one.
     */
    public Workspace(final String command, final Path given) {
        try {
            this.temporary = given == null;
            this.disk = given == null
                ? Files.createTempDirectory("everbook-" + command + "-") : Files.createDirectories(given);
            this.shm = Files.createDirectories(Platform.sharedMemory().resolve("everbook-" + command + "-"
                + ProcessHandle.current().pid() + "-" + Long.toHexString(System.nanoTime())));
            for (final String directory : List.of("sites", "logs", "conf")) {
                Files.createDirectories(disk.resolve(directory));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create the directories of the run", e);
        }
    }

    /** The directory on disk. */
    public Path disk() {
        return disk;
    }

    /** The directory in memory. */
    public Path shm() {
        return shm;
    }

    /** A site's directory. */
    public Path site(final String name) {
        return home(name).resolve("files");
    }

    /** {@return the parent of a site's directory, where its disk may be mounted} */
    public Path home(final String name) {
        return disk.resolve("sites").resolve(name);
    }

    /** A site's journal. */
    public Path journal(final String name) {
        return site(name).resolve("journal");
    }

    /** Where the processes' output goes. */
    public Path logs() {
        return disk.resolve("logs");
    }

    /** A site's properties file. */
    public Path configuration(final String name) {
        return disk.resolve("conf").resolve(name + ".properties");
    }

    /** {@return the file that records what the clients sent and received} */
    public Path history() {
        return disk().resolve("history.bin");
    }

    /** The file of the whole report. */
    public Path report() {
        return disk.resolve("report.json");
    }

    /** Removes the directory in memory. */
    public void removeMemory() {
        remove(shm);
    }

    /** Removes the files that are needed only to analyse a failure, and keeps the report. */
    public void removeFiles() {
        Stream.of("sites", "logs", "conf").map(disk::resolve).forEach(Workspace::remove);
    }

    /** Removes everything on disk, unless the directory was given. */
    public void removeTemporary() {
        if (temporary) {
            remove(disk);
        }
    }

    /** Removes a directory tree if it exists, and retries if other processes change it concurrently. */
    public static void remove(final Path directory) {
        for (int round = 0; round < ROUNDS && Files.exists(directory); round++) {
            removeOnce(directory);
        }
    }

    private static void removeOnce(final Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            paths.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (final IOException | UncheckedIOException e) {
            LockSupport.parkNanos(PAUSE_NS);
        }
    }
}
