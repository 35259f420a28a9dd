package io.everbook.engine;

import io.everbook.engine.reference.Snapshot;

import java.util.Arrays;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Engines made from the snapshots of others.
 */
final class SnapshotCopy {
    private SnapshotCopy() {
    }

    /** An engine that must be equal to the one whose snapshot it is made from, and write the same. */
    static MatchingEngine of(final MatchingEngine engine, final EngineConfig config) {
        final List<byte[]> records = records(engine);
        final MatchingEngine copy = restore(records, config);
        assertThat(copy.fullHash()).isEqualTo(engine.fullHash());
        assertThat(copy.nextDueNs()).isEqualTo(engine.nextDueNs());
        assertThat(records(copy)).usingElementComparator(Arrays::compare).containsExactlyElementsOf(records);
        return copy;
    }

    static List<byte[]> records(final MatchingEngine engine) {
        return Snapshot.of(engine).records();
    }

    static MatchingEngine restore(final List<byte[]> records, final EngineConfig config) {
        return MatchingEngine.restore(config, new Snapshot(records).source());
    }
}
