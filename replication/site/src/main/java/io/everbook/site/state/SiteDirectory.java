package io.everbook.site.state;

import io.everbook.api.EverbookException;
import io.everbook.files.AtomicFiles;
import io.everbook.journal.OsLock;
import io.everbook.journal.Platform;
import io.everbook.site.SiteDurability;
import io.everbook.site.generation.SyncedFile;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A site's directory. One process owns it through an operating system lock, which is released when the process ends.
 * <pre>
 * site.dir/
 *   site.lock     locked while a process runs the site; holds its process id
 *   running       the boot id of the machine the site runs on; removed by a clean stop
 *   incomplete    present while the site may lack acknowledged entries; removed when it is admitted
 *   history          the exchange's id and the ancestry of the generation
 *   original*        reveal whether the directory is a copy
 *   positions        how far the log of each member is known to have reached
 *   lost-tail-spent  the sites that were in service with site.acceptLostTail still set
 *   engine.*      the engine's settings and later policies, for the journal tools
 *   seed          the peer's state when the site was seeded from it
 *   disk-reserve  holds disk space for cancels while the site runs
 *   quarantine    the commands that the site skips
 *   generation    the members since the last promotion or planned migration; absent before the first
 *   superseded    present if this site's last records are not part of the exchange's history
 *   differs       present while a standby's last record differs from that of its source
 *   renounced     the promotion right that the site has transferred
 *   promotion-N.txt  what was known when this site began generation N
 *   proven        the time of the last successful drill
 *   last-backup   the time and sequence of the last backup
 *   log-N/        archive and cluster of generation N, which is over
 *   evidence-N/   all of the above, as it was when --seed-from brought the site to generation N
 *   history-embedded/  the directory history/ of the embedded exchange that this site continues
 *   journal/      records
 *   snapshots/    engine snapshots
 *   archive/      Aeron's log and snapshot recordings
 *   cluster/      Aeron's term, vote and recording log
 *   failures/     why the site halted
 * </pre>
 */
public final class SiteDirectory implements AutoCloseable {
    /** The directory that exists until a restore from a backup is complete. */
    public static final String RESTORING = "restoring";

    private static final String[] ARCHIVE_MARKS = {"archive-mark.dat"};
    private static final String[] CLUSTER_MARKS = {"cluster-mark.dat", "cluster-mark-service-0.dat"};
    /** The journal is confidential. An existing directory keeps its permissions. */
    private static final String OWNERS = "rwx------";
    private static final String SYNCED = SiteDurability.DISK_QUORUM.name();
    private static final String UNSYNCED = SiteDurability.MEMORY_QUORUM.name();

    private final Path root;
    private final OsLock lock;
    private final String bootId;
    private final boolean crashed;
    private boolean rebootedWithoutStop;
    private boolean fresh;
    private boolean hasRun;

    private SiteDirectory(final Path root, final OsLock lock, final String bootId) throws IOException {
        this.root = root;
        this.lock = lock;
        this.bootId = bootId.isEmpty() ? "unknown" : bootId;
        final Path running = root.resolve("running");
        final Path recordingLog = root.resolve("cluster").resolve("recording.log");
        RecordingLogTail.cut(recordingLog);
        fresh = !Files.exists(recordingLog) || Files.size(recordingLog) == 0;
        crashed = Files.exists(running);
        rebootedWithoutStop = crashed && (bootId.isEmpty() || !Files.readString(running).equals(bootId));
    }

    /**
     * Locks the directory for this process, makes what is missing, and removes the mark files that a killed process
     * left, which would otherwise bar a start for ten seconds.
     */
    public static SiteDirectory open(final Path root) {
        return open(root, Platform.bootId());
    }

    static SiteDirectory open(final Path root, final String bootId) {
        if (Files.exists(root.resolve(RESTORING))) {
            throw new EverbookException("the restore of " + root + " has not finished; if it was interrupted, run"
                + " 'everbook restore' again");
        }
        try {
            Files.createDirectories(
                root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNERS)));
            final OsLock lock = lock(root);
            try {
                Files.deleteIfExists(root.resolve(DiskReserve.FILE));
                lock.recordOwner();
                final SiteDirectory directory = new SiteDirectory(root, lock, bootId);
                directory.prepare();
                return directory;
            } catch (final IOException | RuntimeException ex) {
                CloseHelper.quietClose(lock);
                throw ex;
            }
        } catch (final IOException ex) {
            throw new EverbookException("cannot use the site's directory " + root + ": " + ex, ex);
        }
    }

    public Path journal() {
        return root.resolve("journal");
    }

    /** The directory of the engine's snapshots. */
    public Path snapshots() {
        return root.resolve("snapshots");
    }

    /** The directory of Aeron's archive, which holds the Raft log. */
    public Path archive() {
        return root.resolve("archive");
    }

    /** The consensus module's directory. */
    public Path cluster() {
        return root.resolve("cluster");
    }

    /** Where a divergence from the other sites is recorded. */
    public Path differs() {
        return root.resolve("differs");
    }

    /** The directory of failure reports. */
    public Path failures() {
        return root.resolve("failures");
    }

    /**
     * Whether the machine may have gone down while the site was running, so that unsynced data may be lost. Without a
     * boot id, a crash of the process looks the same.
     */
    public boolean rebootedWithoutStop() {
        return rebootedWithoutStop;
    }

    /**
     * Whether the directory shows no sign that the site has voted. A power failure can leave an empty recording log
     * although the archive has a log.
     */
    public boolean isFresh() {
        return fresh;
    }

    /** Notes that the site may lack what it acknowledged, so that it votes only where a leader answers. */
    public void markIncomplete() {
        if (Files.notExists(root.resolve("incomplete"))) {
            write("incomplete", bootId);
        }
    }

    /** Whether a journal has ever been opened here. */
    public boolean hasJournal() {
        final String[] files = journal().toFile().list();
        return files != null && files.length > 0;
    }

    /** Notes that the site votes from now on, on this boot of the machine. */
    public void markRunning() {
        write("running", bootId);
        hasRun = true;
        fresh = false;
        rebootedWithoutStop = false;
    }

    /** What a power cut took depends on the durability of the run that it ended, whatever the file says by now. */
    public void markSynced(final boolean isSynced) {
        if (isSynced == ranUnsynced()) {
            write("durability", isSynced ? SYNCED : UNSYNCED);
        }
    }

    /** Whether the site last ran without syncing its log to disk. */
    public boolean ranUnsynced() {
        return SyncedFile.read(root.resolve("durability")).equals(UNSYNCED);
    }

    /** Whether this process has noted that it runs. */
    public boolean hasRun() {
        return hasRun;
    }

    /** Whether the process before this one ended without a clean stop. */
    public boolean hasCrashed() {
        return crashed;
    }

    /** The generation that the log belongs to. A directory without a log has the first. */
    public int logGeneration() {
        final Path mark = cluster().resolve("generation");
        final String its = Files.exists(mark) ? SyncedFile.read(mark) : "0";
        if (!its.matches("[0-9]{1,5}")) {
            throw new EverbookException(mark + " is damaged; start the site with an empty directory");
        }
        return Integer.parseInt(its);
    }

    /** Puts the log of an earlier generation aside. A kill leaves what the next call completes. */
    public void useLogOf(final int generation) {
        final int its = logGeneration();
        if (its == generation) {
            return;
        }
        if (its > generation) {
            throw new EverbookException("the log in " + root + " belongs to generation " + its
                + ", but the site's file 'generation' is missing or older; copy the file from a healthy site");
        }
        try {
            putAside(archive(), root.resolve("log-" + its));
            putAside(cluster(), root.resolve("log-" + its));
            Files.deleteIfExists(root.resolve("running"));
            prepare();
            AtomicFiles.force(root);
        } catch (final IOException ex) {
            throw new EverbookException("cannot move the log in " + root + " aside: " + ex, ex);
        }
        SyncedFile.write(cluster().resolve("generation"), generation + "\n");
        OldLogs.prune(root);
        fresh = true;
        rebootedWithoutStop = false;
    }

    private static void putAside(final Path part, final Path aside) throws IOException {
        try (Stream<Path> files = Files.list(part)) {
            if (files.anyMatch(file -> !file.getFileName().toString().startsWith("generation"))) {
                Files.move(part, Files.createDirectories(aside).resolve(part.getFileName()));
            }
        }
    }

    private void write(final String name, final String text) {
        SyncedFile.write(root.resolve(name), text);
    }

    /** Syncs every file to disk and records a clean stop. */
    public void markStopped() {
        try {
            for (final Path entry : entries(root)) {
                syncTree(entry);
            }
            AtomicFiles.force(root);
            Files.deleteIfExists(root.resolve("running"));
            AtomicFiles.force(root);
        } catch (final IOException ex) {
            throw new EverbookException("cannot remove " + root.resolve("running") + ": " + ex, ex);
        }
    }

    private static void syncTree(final Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (final Path file : (Iterable<Path>) files::iterator) {
                // Closing any handle of a lock file would release its lock.
                if (!OsLock.isHeldByThisProcess(file)) {
                    AtomicFiles.force(file);
                }
            }
        }
    }

    /**
     * Lists a data directory, which need not exist, in the order of the names. It omits the {@code lost+found} of a
     * mount point, which only root can read or move.
     */
    public static List<Path> entries(final Path directory) throws IOException {
        try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return files.filter(file -> !file.endsWith("lost+found")).sorted().toList();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(lock);
    }

    private void prepare() throws IOException {
        for (final Path directory : new Path[] {journal(), snapshots(), archive(), cluster(), failures()}) {
            Files.createDirectories(directory);
        }
        removeMarks(archive(), ARCHIVE_MARKS);
        removeMarks(cluster(), CLUSTER_MARKS);
    }

    private static void removeMarks(final Path directory, final String[] names) throws IOException {
        for (final String name : names) {
            Files.deleteIfExists(directory.resolve(name));
        }
    }

    private static OsLock lock(final Path root) throws IOException {
        final Path file = root.resolve("site.lock");
        final OsLock lock = OsLock.tryAcquire(file);
        if (lock == null) {
            throw new EverbookException("the site's directory " + root + " is in use by process " + OsLock.owner(file)
                + "; stop that process, or give this site its own directory");
        }
        return lock;
    }
}
