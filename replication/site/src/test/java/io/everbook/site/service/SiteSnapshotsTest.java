package io.everbook.site.service;

import io.everbook.embedded.CommandPipeline;
import io.everbook.embedded.EngineFactory;
import io.everbook.embedded.FollowerSettings;
import io.everbook.embedded.LogCommands;
import io.everbook.embedded.SnapshotFile;
import io.everbook.embedded.SnapshotFollower.Finished;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.journal.JournalConfig;
import io.everbook.journal.JournalWriter;
import io.everbook.site.Deadline;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.state.SiteState;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.everbook.site.service.SnapshotSharing.OFFERED;
import static io.everbook.site.service.SnapshotSharing.PROMISED;
import static io.everbook.site.service.SnapshotSharing.TERMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Member 1 has restarted from a snapshot at sequence 1 and is at sequence 2. It is the writer while member 2 leads. */
class SiteSnapshotsTest {
    private static final String ENGINE = "snapshotEngine";

    private final SiteConfig config = SiteConfigTest.load("site.dir", "/x");
    private final EngineFactory engines = EngineFactory.of(version(7).conclude());
    private final MatchingEngine engine = engines.genesis();
    private final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[256]), config.engine().partition());
    private final SiteState state = new SiteState();
    @TempDir
    private Path directory;
    private JournalWriter journal;
    private CommandPipeline pipeline;
    private FollowerSettings settings;
    private SiteSnapshots snapshots;
    private Finished first;
    private Path remote;
    private long nowNs;
    private volatile long tickNs;

    @BeforeEach
    void open() {
        journal = JournalWriter.open(JournalConfig.builder().directory(directory.resolve("journal")).conclude());
        pipeline = new CommandPipeline(engine, 0, journal, StopPoints.NONE, sequence -> false);
        settings = new FollowerSettings(journal.directory(), directory.resolve("snapshots"), engines,
            sequence -> false, 0, StopPoints.NONE, message -> { });
        advance();
        first = new Finished(1, engine.fullHash(), write("snapshots", pipeline.chain()));
        start(engine);
        advance();
        remote = write("writer", pipeline.chain());
        lead(0);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(snapshots, pipeline, journal);
    }

    @Test
    void shouldFetchWithoutASecondEngineAndWithoutVoting() {
        final CompletableFuture<Finished> result = take(true);
        offer(2);

        assertThat(result.join().file()).hasSameBinaryContentAs(write("expected", pipeline.chain()));
        assertThat(state.snapshotSequence()).isEqualTo(2);
        assertThat(metric(ENGINE)).isZero();
        assertThat(state.reportedHash()).isEqualTo(state.hashed()).isEqualTo(new SiteState.Hashed(0, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"down", "stalled", "skipped", "missing", "damaged", "diverged", "older"})
    @Tag(Suite.MEDIUM)
    void shouldComputeWhatItCannotFetch(final String fault) throws IOException {
        final Path expected = write("expected", pipeline.chain());
        switch (fault) {
            case "missing" -> Files.delete(remote);
            case "damaged" -> Files.write(remote, new byte[1], StandardOpenOption.APPEND);
            case "diverged" -> write("writer", pipeline.chain() + 1);
            case "older" -> Files.write(remote, Files.readAllBytes(first.file()));
            default -> { }
        }
        final CompletableFuture<Finished> result = take(true);
        advance();
        switch (fault) {
            case "down" -> state.readyPeers(List.of());
            case "stalled" -> tickNs = TimeUnit.HOURS.toNanos(1);
            case "skipped" -> offer(1);
            default -> offer(2);
        }

        assertThat(result.join().file()).hasSameBinaryContentAs(expected);
        assertThat(state.reportedHash()).isEqualTo(state.hashed())
            .isEqualTo(new SiteState.Hashed(2, SnapshotFile.load(expected).fullHash()));
        assertThat(settings.snapshots()).isDirectoryNotContaining("glob:**.unfinished");
    }

    @Test
    void shouldComputeBothSnapshotsWhenAnOperatorAsksDuringAFetch() {
        final CompletableFuture<Finished> earlier = take(true);
        advance();

        assertThat(take(false).join().sequence()).isEqualTo(3);
        assertThat(earlier.join().sequence()).isEqualTo(2);
    }

    @Test
    void shouldStopWaitingForTheWriterWhenClosed() {
        final CompletableFuture<Finished> result = take(true);
        snapshots.close();

        assertThatThrownBy(result::join).hasMessageContaining("is closed");
    }

    @Test
    void shouldOfferAsTheWriterAndReleaseTheSecondEngineAsTheLeader() {
        lead(2);
        take(true).join();
        assertThat(List.of(metric(PROMISED), metric(OFFERED), metric(ENGINE))).containsExactly(2L, 2L, 1L);
        assertThat(state.reportedHash()).isEqualTo(new SiteState.Hashed(2, engine.fullHash()));
        assertThat(state.hashed().sequence()).isZero();

        lead(1);
        advance();
        assertThat(take(true).join().sequence()).isEqualTo(3);
        Deadline.await(10, () -> "the release", () -> metric(ENGINE) == 0);
    }

    @Test
    void shouldDiscardASnapshotOnWhichItsEnginesDisagree() {
        final MatchingEngine diverged = SnapshotFile.load(first.file()).restore(engines::restore);
        diverged.apply(2, 7_777, 0, commands.buffer(), 0, commands.timeAdvanced(), new EventBuffer());
        start(diverged);
        lead(2);

        assertThatThrownBy(take(true)::join).hasMessageContaining("but its second engine has 0x");
        assertThat(SnapshotFile.list(settings.snapshots())).containsExactly(first.file());
        assertThat(List.of(metric(PROMISED), metric(OFFERED), metric(TERMS), metric(ENGINE))).containsOnly(0L);
    }

    @Test
    void shouldComputeWhileAnotherSiteDiffers() {
        state.figures().add("sitesDiffering", () -> 1);
        take(true).join();

        assertThat(state.hashed().sequence()).isEqualTo(2);
        assertThat(metric(TERMS)).isZero();
    }

    @Test
    void shouldShareOnlyFromVersionSevenAndWithBuiltInRiskPolicies() {
        final EngineConfig.Builder custom = version(7).risk("MINE", SpotRisk::new);

        assertThat(List.of(version(7).spotRisk(), version(6), custom))
            .map(builder -> SnapshotSharing.allows(MatchingEngine.create(builder.conclude())))
            .containsExactly(true, false, false);
    }

    private static EngineConfig.Builder version(final int version) {
        return EngineConfig.builder().maxOrders(1_000).logicVersion(version);
    }

    private void start(final MatchingEngine live) {
        snapshots = new SiteSnapshots(config, state, new EngineSnapshot(live, 0, first), settings,
            new SnapshotFetcher(config, state, settings, this::tick,
                (member, sequence, to, isCancelled) -> remote.toFile().renameTo(to.toFile())));
    }

    private long tick() {
        nowNs += tickNs;
        return nowNs;
    }

    private CompletableFuture<Finished> take(final boolean mayShare) {
        return snapshots.take(pipeline.chain(), mayShare).copy().orTimeout(20, TimeUnit.SECONDS);
    }

    private void advance() {
        final long timeAndPosition = 1_000 * (engine.sequence() + 1);
        pipeline.process(timeAndPosition, timeAndPosition, 0, commands.buffer(), 0, commands.timeAdvanced());
    }

    private Path write(final String name, final long chain) {
        return SnapshotFile.write(engine, chain, directory.resolve(name), StopPoints.NONE);
    }

    private void lead(final int leader) {
        state.leader(leader);
        state.readyPeers(SnapshotSharingTest.peers(1, leader, metric(TERMS)));
    }

    private void offer(final long sequence) {
        state.readyPeers(List.of(SnapshotSharingTest.status(2, false, 2, Map.of(OFFERED, sequence))));
    }

    private long metric(final String name) {
        return state.figures().value(name);
    }
}
