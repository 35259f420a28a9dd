package io.everbook.embedded;

import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;

/**
 * Creates engines that have identical settings and therefore produce identical events.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use
 * {@link EmbeddedConfig.Builder#engine} instead.
 *
 * @hidden
 */
public interface EngineFactory {
    /**
     * Creates an engine in its genesis state.
     *
     * @return the engine, at sequence 0.
     */
    MatchingEngine genesis();

    /**
     * Restores an engine from a snapshot.
     *
     * @param source the snapshot's records.
     * @return the engine, at the snapshot's sequence.
     */
    MatchingEngine restore(SnapshotSource source);

    /**
     * Creates a factory for a configuration.
     *
     * @param config the engine's settings.
     * @return the factory.
     */
    static EngineFactory of(final EngineConfig config) {
        return new EngineFactory() {
            @Override
            public MatchingEngine genesis() {
                return MatchingEngine.forLog(config);
            }

            @Override
            public MatchingEngine restore(final SnapshotSource source) {
                return MatchingEngine.restore(config, source);
            }
        };
    }
}
