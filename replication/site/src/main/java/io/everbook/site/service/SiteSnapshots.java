package io.everbook.site.service;

import io.everbook.api.internal.Feature;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.SnapshotFollower;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.SiteState;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes a site's engine snapshots in the background, and publishes their hashes for the comparison between sites
 * (design rules 9 and 11). The thread that applies the records calls {@link #take}.
 */
final class SiteSnapshots implements AutoCloseable {
    /** A member of release 0.2.0 or 0.3.0 reads these zeros as a refusal to share snapshots. */
    private static final List<String> METRICS_OF_SHARING =
        List.of("snapshotTerms", "snapshotPromised", "snapshotOffered");

    private final SiteState state;
    private final MatchingEngine engine;
    private final SnapshotFollower writer;
    private final boolean verifies;
    private volatile Finished newest;
    private volatile long newestMs;

    SiteSnapshots(
        final SiteConfig config, final SiteState state, final EngineSnapshot start, final FollowerSettings settings) {
        this.state = state;
        engine = start.engine();
        writer = new SnapshotFollower(settings);
        verifies = config.verifiesSnapshots();
        store(start.finished());
        // Those releases may have fetched the snapshot from another member, whose vote must not count twice.
        if (newest.sequence() > 0
            && (!Feature.SHARED_SNAPSHOTS.isIn(engine.logicVersion()) || engine.riskPolicy() != null)) {
            state.hashed(newest.sequence(), newest.fullHash());
        }
        METRICS_OF_SHARING.forEach(name -> state.figures().add(name, () -> 0));
        state.figures().add("snapshotSequence", state::snapshotSequence);
        state.figures().add("snapshotMs", () -> newestMs);
        state.figures().add("snapshotEngine", () -> writer.hasSecondEngine() ? 1 : 0);
    }

    Finished newest() {
        return newest;
    }

    /** Requests a snapshot at the engine's sequence, given the checksum of that record. */
    CompletableFuture<Finished> take(final long chain) {
        return writer.take(engine, chain, verifies).thenApply(snapshot -> {
            state.hashed(snapshot.sequence(), snapshot.fullHash());
            store(snapshot);
            return snapshot;
        });
    }

    private void store(final Finished snapshot) {
        newest = snapshot;
        newestMs = snapshot.file() == null ? 0 : snapshot.file().toFile().lastModified();
        state.snapshotSequence(snapshot.sequence());
    }

    @Override
    public void close() {
        writer.close();
    }
}
