package io.everbook.site.service;

import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.engine.MatchingEngine;
import io.everbook.logging.Log;
import io.everbook.site.aeron.log.ServiceSnapshot;

import java.nio.file.Path;

/**
 * The engine that a site starts with.
 *
 * @param engine   restored, or of genesis.
 * @param chain    checksum of the record at its sequence.
 * @param finished the snapshot it was restored from.
 */
record EngineSnapshot(MatchingEngine engine, long chain, Finished finished) {
    private static final Log LOGGER = Log.of(EngineSnapshot.class);

    /**
     * Restores the newest intact engine snapshot at or before the log snapshot. Without one, it creates the initial
     * engine.
     *
     * @throws EverbookException if the log's snapshot names it with another hash.
     */
    static EngineSnapshot restore(
        final Path directory, final EngineFactory engines, final ServiceSnapshot snapshot) {
        final long newest = snapshot == null ? 0 : snapshot.sequence();
        for (final Path file : SnapshotFile.list(directory)) {
            final EngineSnapshot restored =
                SnapshotFile.sequenceOf(file) > newest ? null : load(file, engines, snapshot);
            if (restored != null) {
                return restored;
            }
        }
        return new EngineSnapshot(engines.genesis(), 0, Finished.NONE);
    }

    private static EngineSnapshot load(
        final Path path, final EngineFactory engines, final ServiceSnapshot snapshot) {
        try {
            final SnapshotFile file = SnapshotFile.load(path);
            requireNamed(file, snapshot);
            return new EngineSnapshot(file.restore(engines::restore), file.chain(),
                new Finished(file.sequence(), file.fullHash(), path));
        } catch (final EverbookException ex) {
            LOGGER.warn("skipping an engine snapshot: " + ex.getMessage());
            return null;
        }
    }

    private static void requireNamed(final SnapshotFile file, final ServiceSnapshot snapshot) {
        if (file.sequence() == snapshot.engineSequence() && file.fullHash() != snapshot.engineHash()) {
            throw new EverbookException("the snapshot " + file.path() + " has the full hash 0x"
                + Long.toHexString(file.fullHash()) + ", but the log's snapshot expects 0x"
                + Long.toHexString(snapshot.engineHash()));
        }
    }
}
