package io.everbook.site.recovery;

import io.everbook.api.EverbookException;
import io.everbook.embedded.SnapshotFile;
import io.everbook.files.AtomicFiles;
import io.everbook.journal.JournalWriter;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.log.ServiceSnapshot;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Completes a journal that ends before the log snapshot with records from peers (design rule 10). Each record's
 * checksum must follow from its predecessor, and the last must equal the snapshot's chain. No record is discarded.
 *
 * <p>If the peers have deleted their first records, an empty journal starts after one of their engine snapshots. They
 * may have deleted that too by now, so {@link LogSeed} reserves a copy. The copy is used only if the records are
 * unavailable, because a site that replays them verifies them. Not thread safe.
 */
public final class MissingRecords {
    private static final Log LOGGER = Log.of(MissingRecords.class);
    private static final String RESERVED = "seed.reserved";

    private final SiteConfig config;
    private final List<SiteMember> peers;
    private final JournalWriter journal;
    private final Path snapshots;

    /** Prepares to complete the journal and snapshots from the given peers. */
    public MissingRecords(
        final SiteConfig config, final List<SiteMember> peers, final JournalWriter journal, final Path snapshots) {
        this.config = config;
        this.peers = peers;
        this.journal = journal;
        this.snapshots = snapshots;
    }

    /** Stores the peer's newest engine snapshot at or before a sequence for {@link #fill}, if the peer has one. */
    static boolean reserve(final SiteConfig config, final SiteMember peer, final long maxSequence) throws IOException {
        final Path snapshots = config.directory().resolve("snapshots");
        Files.deleteIfExists(snapshots.resolve(RESERVED));
        final Path copy = download(config, peer, snapshots, maxSequence);
        if (copy != null) {
            AtomicFiles.commit(copy, snapshots.resolve(RESERVED));
        }
        return copy != null;
    }

    /**
     * Copies what is missing.
     *
     * @param snapshot of the log; null: none, so that nothing is missing.
     * @throws EverbookException if no peer has it all.
     */
    public void fill(final ServiceSnapshot snapshot) {
        if (snapshot != null && journal.lastSequence() < snapshot.sequence()) {
            copyUpTo(snapshot);
        }
        if (journal.lastSequence() > 0) {
            IoUtil.deleteIfExists(snapshots.resolve(RESERVED).toFile());
        }
    }

    private void copyUpTo(final ServiceSnapshot snapshot) {
        final long had = journal.lastSequence();
        askAll(snapshot.sequence(), false);
        if (journal.lastSequence() == 0) {
            beginLater(snapshot);
        }
        if (journal.lastSequence() < snapshot.sequence()) {
            throw new EverbookException("the journal ends at sequence " + journal.lastSequence()
                + ", before the snapshot of the log at sequence " + snapshot.sequence() + ", and no other site"
                + " supplied the missing records: start the other sites, then restart this site. If they have deleted"
                + " those records, move this site's directory away and start it with --seed-from");
        }
        journal.force();
        LOGGER.warn("the journal ended at sequence " + had + ", before the snapshot of the log; records to "
            + snapshot.sequence() + " were copied from other sites");
    }

    /** Starts an empty journal with the record after the first peer's newest snapshot. */
    public void begin() {
        if (beginAfterSnapshot(peers.get(0), Long.MAX_VALUE)) {
            try (PeerCopy from = new PeerCopy(config, peers.get(0))) {
                from.records(journal, journal.lastSequence() + 1);
            }
        }
    }

    /** A reserved snapshot that is older than the log's also needs the peers' records, so theirs is preferred. */
    private void beginLater(final ServiceSnapshot snapshot) {
        final SnapshotFile reserved = reserved();
        if (reserved == null || reserved.sequence() != snapshot.sequence() || reserved.chain() != snapshot.chain()) {
            askAll(snapshot.sequence(), true);
        }
        if (journal.lastSequence() == 0 && reserved != null && reserved.sequence() <= snapshot.sequence()) {
            beginAfter(reserved.path(), "the snapshot that was copied with the log");
            askAll(snapshot.sequence(), false);
        }
    }

    private SnapshotFile reserved() {
        final Path file = snapshots.resolve(RESERVED);
        try {
            return Files.exists(file) ? SnapshotFile.load(file) : null;
        } catch (final EverbookException ex) {
            LOGGER.warn("skipping an engine snapshot: " + ex.getMessage());
            return null;
        }
    }

    private void askAll(final long toSequence, final boolean beginsLater) {
        for (final SiteMember peer : peers) {
            if (journal.lastSequence() < toSequence) {
                ask(peer, toSequence, beginsLater);
            }
        }
    }

    private void ask(final SiteMember peer, final long toSequence, final boolean beginsLater) {
        if (beginsLater && journal.lastSequence() == 0) {
            beginAfterSnapshot(peer, toSequence);
        }
        try (PeerCopy from = new PeerCopy(config, peer)) {
            from.records(journal, toSequence);
        }
    }

    private boolean beginAfterSnapshot(final SiteMember peer, final long maxSequence) {
        final Path copy = download(config, peer, snapshots, maxSequence);
        if (copy != null) {
            beginAfter(copy, "a snapshot from " + peer.name());
        }
        return copy != null;
    }

    private static Path download(
        final SiteConfig config, final SiteMember peer, final Path snapshots, final long maxSequence) {
        return PeerCopy.snapshot(config, peer, snapshots, maxSequence, text -> LOGGER.warn(peer.name() + ": " + text));
    }

    private void beginAfter(final Path copy, final String source) {
        final SnapshotFile snapshot = SnapshotFile.adopt(copy);
        journal.beginAt(snapshot.sequence() + 1, snapshot.chain());
        LOGGER.warn("the other sites have deleted the first records: this site's journal begins with sequence "
            + (snapshot.sequence() + 1) + ", after " + source);
    }
}
