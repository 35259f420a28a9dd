package io.everbook.cli.doctor;

import io.everbook.api.EverbookException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.Platform;
import io.everbook.journal.RecordView;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteDurability;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Checks the site's data directory and media driver directory. If one does not exist yet, its nearest existing parent
 * is checked.
 */
final class DiskChecks {
    private static final long DRIVER_BYTES = 512L << 20;
    private static final long LEAST_BYTES = 1L << 30;
    private static final int LEAST_DAYS = 7;
    private static final long LEAST_SPEED = 20L << 20;
    private static final long QUORUM_SYNC_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long SYNC_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int RECENT = 10_000;

    private final SiteConfig config;
    private final Machine machine;
    private final Findings findings;

    DiskChecks(final SiteConfig config, final Machine machine, final Findings findings) {
        this.config = config;
        this.machine = machine;
        this.findings = findings;
    }

    void run(final boolean isRunning) {
        driver(existing(Path.of(config.aeronDirectory())), isRunning);
        final Path disk = existing(config.directory());
        try {
            speed(machine.speed(disk));
        } catch (final IOException ex) {
            findings.wrong("directory", "cannot write to " + disk + ": " + ex,
                "create site.dir for the site's user: install -d -m 700 -o USER " + config.directory());
            return;
        }
        findings.add("directory", !isInMemory(disk), "site.dir is on " + type(disk),
            "set site.dir to a directory on a disk; an in-memory file system is lost at a reboot");
        space(machine.freeBytes(disk));
    }

    private void driver(final Path directory, final boolean isRunning) {
        findings.add("driver-directory", isInMemory(directory), "site.aeronDir is on " + type(directory),
            Platform.hasSharedMemory() ? "site.aeronDir=" + Platform.sharedMemory().resolve("everbook-" + config.name())
                : "set site.aeronDir to a directory on an in-memory file system");
        final long free = machine.freeBytes(directory);
        findings.add("driver-space", free >= (isRunning ? DRIVER_BYTES / 4 : DRIVER_BYTES),
            (free >> 20) + " MiB are free for site.aeronDir",
            Platform.hasSharedMemory()
                ? "mount -o remount,size=2G " + Platform.sharedMemory() + "; for a container, --shm-size=2g"
                : "free space on the file system of site.aeronDir");
    }

    private void speed(final Machine.Speed speed) {
        final boolean waits = config.durability() == SiteDurability.DISK_QUORUM;
        findings.add("sync", speed.syncNs() <= (waits ? QUORUM_SYNC_NS : SYNC_NS),
            "an fsync takes " + Findings.millis(speed.syncNs()) + (waits ? ", and every command waits for one" : ""),
            "put site.dir on a local SSD" + (waits ? ", or set durability=MEMORY_QUORUM on all sites" : ""));
        findings.add("disk-speed", speed.bytesPerSecond() >= LEAST_SPEED,
            "the disk writes " + (speed.bytesPerSecond() >> 20) + " MiB/s", "put site.dir on a local SSD");
    }

    private void space(final long free) {
        final String fix = "enlarge the disk, or configure journal retention and run: everbook journal archive "
            + config.directory().resolve("journal") + " --to DIR --follow";
        try {
            final double days = free / bytesPerDay();
            findings.add("space", free >= LEAST_BYTES && days >= LEAST_DAYS, (free >> 20) + " MiB are free"
                + (Double.isFinite(days) ? String.format(Locale.ROOT, ": %.1f days at the present rate", days) : ""),
                fix);
        } catch (final EverbookException ex) {
            findings.wrong("space", "cannot read the journal: " + ex.getMessage(),
                "everbook journal verify " + config.directory().resolve("journal"));
        }
    }

    /** Estimates the growth of journal and log from the newest records. Returns 0 if there are too few. */
    private double bytesPerDay() {
        final Path journal = config.directory().resolve("journal");
        if (!Files.isDirectory(journal)) {
            return 0;
        }
        try (JournalReader reader = JournalReader.open(journal)) {
            final RecordView record = new RecordView();
            reader.seek(Math.max(reader.nextSequence(), reader.lastSequence() - RECENT));
            return reader.next(record) ? bytesPerDay(reader, record) : 0;
        }
    }

    private static double bytesPerDay(final JournalReader reader, final RecordView record) {
        final long firstNs = record.timeNs();
        final long firstPosition = record.logPosition();
        long bytes = 0;
        long log = 0;
        long spanNs = 0;
        for (int read = 0; read < RECENT && reader.next(record); read++) {
            bytes += record.storedLength();
            log = Math.max(0, record.logPosition() - firstPosition);
            spanNs = record.timeNs() - firstNs;
        }
        return spanNs <= 0 ? 0 : (double) (bytes + log) * TimeUnit.DAYS.toNanos(1) / spanNs;
    }

    private static Path existing(final Path path) {
        return Stream.iterate(path.toAbsolutePath(), Path::getParent).filter(Files::exists).findFirst().orElseThrow();
    }

    private static boolean isInMemory(final Path directory) {
        return List.of("tmpfs", "ramfs", "hugetlbfs").contains(type(directory));
    }

    private static String type(final Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (final IOException ex) {
            return "a file system of unknown type";
        }
    }
}
