package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Compares a replaying engine with each snapshot that it reaches, by state hash and chained checksum. */
final class SnapshotHashes {
    private final Deque<Path> due = new ArrayDeque<>();
    private final List<String> passedOver;
    private long next;
    private long compared;

    /**
     * Creates the comparison.
     *
     * @param behind only snapshots after this sequence are compared.
     * @param passedOver receives a description of each unreadable snapshot.
     */
    SnapshotHashes(final Path snapshots, final long behind, final List<String> passedOver) {
        this.passedOver = passedOver;
        for (final Path file : SnapshotFile.list(snapshots)) {
            if (SnapshotFile.sequenceOf(file) > behind) {
                due.push(file);
            }
        }
        next = sequenceOfNext();
    }

    private long sequenceOfNext() {
        return due.isEmpty() ? Long.MAX_VALUE : SnapshotFile.sequenceOf(due.peek());
    }

    /**
     * The sequence of the next snapshot.
     *
     * @return {@link Long#MAX_VALUE} if there is none.
     */
    long next() {
        return next;
    }

    /**
     * Compares the next snapshot with the engine.
     *
     * @param engine an engine at the snapshot's sequence.
     * @param chain the checksum of the record at that sequence.
     * @return the difference, or null if there is none.
     */
    JournalFault compare(final MatchingEngine engine, final long chain) {
        final Path file = due.pop();
        next = sequenceOfNext();
        try {
            return compare(SnapshotFile.load(file), engine, chain);
        } catch (final EverbookException e) {
            passedOver.add(e.getMessage());
            return null;
        }
    }

    private JournalFault compare(final SnapshotFile snapshot, final MatchingEngine engine, final long chain) {
        compared++;
        if (snapshot.chain() != chain) {
            return JournalFault.ofSnapshot(snapshot.path(), engine.sequence(),
                "the snapshot was taken of other records: its chain differs from the journal's at this sequence",
                snapshot.chain(), chain);
        }
        final long hash = engine.fullHash();
        return hash == snapshot.fullHash() ? null : JournalFault.ofSnapshot(snapshot.path(), engine.sequence(),
            "the snapshot's state hash differs from that of the replayed engine", hash, snapshot.fullHash());
    }

    long compared() {
        return compared;
    }
}
