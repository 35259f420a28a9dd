package io.everbook.site.service;

import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.LogCommands;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.state.SiteState;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class SiteSnapshotsTest {
    private final EngineFactory engines = EngineFactory.of(engine().conclude());
    private final MatchingEngine engine = engines.genesis();
    private final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[256]), 0);
    private final SiteState state = new SiteState();
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"snapshot.keep, 3, 0", "snapshot.verify, true, 1", "snapshot.share, false, 1"})
    void shouldWriteAndReportTheStateOfTheRequest(final String key, final String value, final long secondEngines) {
        final SiteConfig config = SiteConfigTest.load(key, value);
        final FollowerSettings settings = new FollowerSettings(directory.resolve("journal"),
            directory.resolve("snapshots"), engines, sequence -> false, 0, StopPoints.NONE, message -> { });
        try (JournalWriter journal =
                JournalWriter.open(JournalConfig.builder().directory(settings.journal()).conclude());
            CommandPipeline pipeline = new CommandPipeline(engine, 0, journal, StopPoints.NONE);
            SiteSnapshots snapshots =
                new SiteSnapshots(config, state, new EngineSnapshot(engine, 0, Finished.NONE), settings)) {
            pipeline.process(1_000, 1_000, 0, commands.buffer(), 0, commands.timeAdvanced());
            final Path expected =
                SnapshotFile.write(engine, pipeline.chain(), directory.resolve("expected"), StopPoints.NONE);

            final CompletableFuture<Finished> taken = snapshots.take(pipeline.chain());
            pipeline.process(2_000, 2_000, 0, commands.buffer(), 0, commands.timeAdvanced());

            assertThat(taken.orTimeout(20, TimeUnit.SECONDS).join().file()).hasSameBinaryContentAs(expected);
            assertThat(state.hashed()).isEqualTo(new SiteState.Hashed(1, SnapshotFile.load(expected).fullHash()));
            assertThat(state.figures().value("snapshotEngine")).isEqualTo(secondEngines);
        }
    }

    @Test
    void shouldVerifyACustomPolicyUnlessToldOtherwise() {
        final EngineConfig custom = engine().risk("MINE", SpotRisk::new).conclude();

        assertThat(new SiteConfig().engine(custom).verifiesSnapshots()).isTrue();
        assertThat(new SiteConfig().engine(custom).verifySnapshots(false).verifiesSnapshots()).isFalse();
        assertThat(new SiteConfig().engine(engine().spotRisk().conclude()).verifiesSnapshots()).isFalse();
    }

    private static EngineConfig.Builder engine() {
        return EngineConfig.builder().maxOrders(1_000).logicVersion(MatchingEngine.LOGIC_VERSION);
    }
}
