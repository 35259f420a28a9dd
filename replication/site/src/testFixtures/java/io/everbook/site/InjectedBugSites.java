package io.everbook.site;

import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.SnapshotSource;
import io.everbook.site.state.SiteParts;
import org.agrona.concurrent.EpochNanoClock;

import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Sites with another engine than the real one.
 */
public final class InjectedBugSites {
    private InjectedBugSites() {
    }

    /**
     * Starts one in this process.
     *
     * @param config     of the site.
     * @param stopPoints reached on the way.
     * @param wall       in place of the machine's clock.
     * @param genesis    makes the engine of a site without a snapshot.
     * @return the running site.
     */
    public static Site launch(
        final SiteConfig config,
        final StopPoints stopPoints,
        final EpochNanoClock wall,
        final Function<EngineConfig, MatchingEngine> genesis) {
        return Site.launch(config, SiteParts.real(stopPoints, Halt.PROCESS, System.out).with(wall)
            .withEngines(engines(genesis, MatchingEngine::restore)));
    }

    static Function<EngineConfig, EngineFactory> engines(
        final Function<EngineConfig, MatchingEngine> genesis,
        final BiFunction<EngineConfig, SnapshotSource, MatchingEngine> restore) {
        return config -> new EngineFactory() {
            @Override
            public MatchingEngine genesis() {
                return genesis.apply(config);
            }

            @Override
            public MatchingEngine restore(final SnapshotSource source) {
                return restore.apply(config, source);
            }
        };
    }
}
