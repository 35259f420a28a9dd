package io.everbook.cli.backup;

import io.everbook.api.EverbookException;
import io.everbook.site.generation.BackupMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Copies to a target what it lacks of an exchange's directory. Progress is derived from the target at the start,
 * so a writer can be killed at any time, and several can share a target. Not thread-safe.
 */
public final class BackupWriter {
    static final int OBJECT_BYTES = 8 << 20;
    /** New records are copied after this many parts of a snapshot, so that a large one does not delay them. */
    private static final int PARTS_PER_TURN = 8;
    private static final int DELETIONS_PER_COPY = 16;

    private final Path directory;
    private final Source source;
    private final ObjectStore store;
    /** Deletes versions, because a delete marker would free nothing. */
    private final ObjectStore allVersions;
    private final Consumer<String> warnings;
    private final int objectBytes;
    private final BranchWatch watch;
    /** The segments of this history that the target already held, and that the copy has not passed yet. */
    private final Deque<Segment> stored = new ArrayDeque<>();
    private final Deque<String> superseded = new ArrayDeque<>();
    private Compaction compaction;
    private Set<String> storedParts;
    private long exchange;
    private long next;
    /** The journal's end when the target was listed, or null if it has to be listed. */
    private Point listedAt;
    private Point copied;
    private Path copiedSnapshot;
    private BranchException refusal;

    /**
     * Creates a writer.
     *
     * @param directory the directory of a site or an embedded exchange, which may be running.
     * @param warnings receives problems that do not stop the backup.
     */
    public BackupWriter(final Path directory, final ObjectStore store, final Consumer<String> warnings) {
        this(directory, store, warnings, OBJECT_BYTES);
    }

    BackupWriter(
        final Path directory, final ObjectStore store, final Consumer<String> warnings, final int objectBytes) {
        this.directory = directory;
        this.store = store;
        this.warnings = warnings;
        this.objectBytes = objectBytes;
        allVersions = store.withVersions(text -> { });
        source = new Source(directory);
        watch = new BranchWatch(store, source);
    }

    /**
     * Copies the records that exist now, and the newest snapshot.
     *
     * @return the last sequence that was copied.
     * @throws EverbookException if the directory or the target fails; the next call continues. Its category is
     *     {@code FATAL} if the target belongs to another exchange. It is also thrown after a complete copy if a restore
     *     without options would not return the records.
     */
    public long copy() {
        try {
            if (!canContinue()) {
                resume();
            }
            copyRecords();
            copyNewestSnapshot();
        } catch (final TargetException ex) {
            throw ex;
        } catch (final RuntimeException ex) {
            listedAt = null;
            throw ex;
        }
        if (refusal != null) {
            throw refusal;
        }
        compact();
        return copied.sequence();
    }

    /** Takes a short step, so that new records are not delayed. 'backup prune' does whatever fails here. */
    private void compact() {
        try {
            if (!compaction.mergeNext(copied.timeNs()) && superseded.isEmpty()) {
                superseded.addAll(compaction.nextSuperseded(copied.timeNs()));
            }
        } catch (final TargetException ex) {
            warnings.accept("small objects are not merged: " + ex.getMessage());
        }
        try {
            for (int i = 0; i < DELETIONS_PER_COPY && !superseded.isEmpty(); i++) {
                if (!allVersions.delete(superseded.poll()).isGone()) {
                    superseded.clear();
                }
            }
        } catch (final TargetException refused) {
            // A backup's key should not have the right to delete, so this is no fault.
            superseded.clear();
        }
    }

    /** Returns the last sequence of a copy that has succeeded, or has ended with a {@link BranchException}. */
    long lastSequence() {
        return copied.sequence();
    }

    /** Listing a target takes long, so it is repeated only if the journal or the target has lost what it held. */
    private boolean canContinue() {
        if (listedAt == null || copied != null && !source.holds(copied.sequence(), copied.checksum())) {
            return false;
        }
        final boolean usesListing = copied == null || !stored.isEmpty();
        return (!usesListing || source.holds(listedAt.sequence(), listedAt.checksum()))
            && store.read(copied == null ? Catalogue.HEADER : copied.name()) != null;
    }

    private void resume() {
        listedAt = null;
        final Source.Extent extent = source.extent();
        final long owner = Catalogue.exchangeOf(store);
        if (owner == 0 && exchange != 0) {
            throw new EverbookException("the backup in " + store + " has disappeared; mount it again, or restart this"
                + " command to begin a new one");
        }
        final Catalogue catalogue = new Catalogue(store);
        stored.clear();
        stored.addAll(source.matching(catalogue.segments, Segment::last, segment -> segment.end().checksum()));
        exchange = claim(catalogue, owner, extent);
        compaction = new Compaction(store, stored, warnings);
        superseded.clear();
        storedParts = new HashSet<>(catalogue.snapshotParts);
        copied = null;
        copiedSnapshot = null;
        next = Math.max(extent.first(), start(catalogue, extent));
        listedAt = extent.end();
    }

    /** A shared record proves that the exchange is the same, even if its id is no longer known. */
    private long claim(final Catalogue catalogue, final long found, final Source.Extent extent) {
        final long known = source.exchange();
        final long own = known != 0 ? known : BackupMarker.read(directory).exchange();
        final long proposed = own != 0 ? own
            : exchange != 0 ? exchange : source.read(extent.first(), extent.first(), 1).segment().end().checksum();
        if (found == 0 && store.keyId() != null && !catalogue.points.isEmpty()
            && catalogue.settings(catalogue.points.stream()).isEmpty()) {
            throw new ForeignTargetException(store + " has lost its header, and holds no object that this key can"
                + " read; use an empty directory or prefix");
        }
        if (found == 0 && stored.isEmpty() && hidesAnotherBackup(proposed)) {
            throw new ForeignTargetException(store + " was emptied, but its earlier versions hold a backup of another"
                + " exchange or with another key, which a restore would find; use a new prefix, or delete them");
        }
        final long owner = found == 0 && (catalogue.segments.isEmpty() || !stored.isEmpty())
            ? Catalogue.claim(store, proposed) : found;
        if (stored.isEmpty() && proposed != owner) {
            throw new ForeignTargetException(store + " holds the backup of another exchange: its id is " + id(owner)
                + ", and that of " + directory + " is " + id(own) + "; use an empty directory or prefix");
        }
        return owner;
    }

    private boolean hidesAnotherBackup(final long own) {
        try {
            final long hidden = Catalogue.exchangeOf(store.withVersions(warnings));
            return hidden != 0 && hidden != own;
        } catch (final ForeignTargetException anotherKey) {
            return true;
        }
    }

    private static String id(final long exchange) {
        return exchange == 0 ? "unknown" : Long.toHexString(exchange);
    }

    /** Returns the sequence from which the target needs records, after uploading a snapshot to start from if needed. */
    private long start(final Catalogue catalogue, final Source.Extent extent) {
        final List<StoredSnapshot> starts = catalogue.starts.stream().filter(catalogue::isComplete).toList();
        final List<StoredSnapshot> own = source.matching(starts, StoredSnapshot::sequence, StoredSnapshot::checksum);
        if (!own.isEmpty()) {
            return own.get(0).sequence();
        }
        if (extent.first() == 1) {
            return 1;
        }
        final long before = extent.first() - 1;
        final Segment first = source.read(extent.first(), extent.first(), 1).segment();
        final Timeline older = new Timeline(catalogue,
            new Point(before, first.before(), first.end().generation(), first.end().timeNs()));
        if (older.unbrokenFrom(before) == 1 || older.firstLeadingTo(before, starts.stream()) != null) {
            return extent.first();
        }
        return startAtOldestSnapshot(extent);
    }

    private long startAtOldestSnapshot(final Source.Extent extent) {
        final List<Path> files = source.snapshots(extent.end().sequence());
        for (int i = files.size() - 1; i >= 0; i--) {
            final StoredSnapshot snapshot = describe(files.get(i));
            copiedSnapshot = files.get(i);
            if (snapshot != null) {
                upload(files.get(i), snapshot, () -> { });
                snapshot.declareStart(store);
                warnings.accept("the journal begins with sequence " + extent.first() + ", and the target lacks earlier"
                    + " records: the backup starts from the snapshot at sequence " + snapshot.sequence());
                return snapshot.sequence();
            }
        }
        throw new EverbookException("the journal in " + directory + " begins with sequence " + extent.first()
            + ", and no valid snapshot covers the earlier records; wait for the next one, or back up another site");
    }

    private void copyRecords() {
        final long startMs = System.currentTimeMillis();
        final Point end = source.extent().end();
        while (next <= end.sequence()) {
            if (!stored.isEmpty() && stored.peek().first() <= next) {
                next = Math.max(next, stored.poll().last() + 1);
            } else {
                final Source.Batch batch = read(next, stored.isEmpty() ? end.sequence() : stored.peek().first() - 1);
                store.create(batch.segment().name(), Gzip.compress(batch.records()));
                commit(batch);
                compaction.add(batch.segment());
            }
        }
        if (!end.equals(copied)) {
            commit(read(end.sequence(), end.sequence()));
        }
        refusal = watch.check(copied, startMs);
        try {
            // In a directory that was emptied meanwhile, the marker would keep the site from being seeded.
            if (refusal == null && Files.isDirectory(directory.resolve("journal"))) {
                new BackupMarker(startMs, end.sequence(), exchange).write(directory);
            }
        } catch (final IOException ex) {
            warnings.accept("cannot record the backup in " + directory + ", so the site cannot report its age: " + ex);
        }
    }

    private Source.Batch read(final long first, final long last) {
        final Source.Batch batch = source.read(first, last, objectBytes);
        if (copied != null && (first <= copied.sequence()
            || first == copied.sequence() + 1 && batch.segment().before() != copied.checksum())) {
            throw new EverbookException("the journal in " + directory + " was replaced during the backup");
        }
        return batch;
    }

    private void commit(final Source.Batch batch) {
        batch.segment().end().write(store, batch.settings());
        copied = batch.segment().end();
        next = copied.sequence() + 1;
    }

    private void copyNewestSnapshot() {
        final List<Path> files = source.snapshots(copied.sequence());
        if (!files.isEmpty() && !files.get(0).equals(copiedSnapshot)) {
            final StoredSnapshot snapshot = describe(files.get(0));
            if (snapshot != null) {
                upload(files.get(0), snapshot, this::copyRecords);
            }
            copiedSnapshot = files.get(0);
        }
    }

    /** Returns null if the snapshot is unusable. */
    private StoredSnapshot describe(final Path file) {
        try {
            return source.describe(file, objectBytes);
        } catch (final EverbookException ex) {
            warnings.accept("a snapshot is not backed up: " + ex.getMessage());
            return null;
        }
    }

    private void upload(final Path file, final StoredSnapshot snapshot, final Runnable betweenTurns) {
        for (int part = 0; part < snapshot.parts(); part++) {
            if (!storedParts.contains(snapshot.partName(part))) {
                store.create(snapshot.partName(part),
                    Gzip.compress(Source.read(file, (long) part * objectBytes, objectBytes)));
                storedParts.add(snapshot.partName(part));
                if ((part + 1) % PARTS_PER_TURN == 0) {
                    betweenTurns.run();
                }
            }
        }
    }
}
