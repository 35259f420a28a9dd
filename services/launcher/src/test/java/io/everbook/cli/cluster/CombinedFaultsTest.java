package io.everbook.cli.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.Commands;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.client.Loss;
import io.everbook.site.Journals;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.TestCluster;
import io.everbook.site.TestFlow;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Faults that meet a planned move, a promotion or a restored disk, on real sites. */
@Tag(Suite.SYSTEM)
class CombinedFaultsTest {
    private static final int DELTA = 3;

    @TempDir
    private Path directory;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Loss> losses = new ArrayList<>();
    private TestCluster sites;
    private ExchangeClient trader;
    private long orders;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(open);
    }

    @Test
    void shouldLoseNothingWhenTheLeaderDiesDuringAMoveWhileTheJournalsOfItsFollowersLag() throws IOException {
        // The test takes the next record for the move, so the sites must add no reports or timers.
        create("lagging-move").set("durability", "DISK_QUORUM").set("timers.profile", "WAN")
            .set("divergence.interval", "0").set("snapshot.interval", "0");
        for (final int site : TestFlow.ALL) {
            Files.writeString(Files.createDirectories(sites.directory(site)).resolve("sites"),
                "1 " + SiteMember.renderAll(config(site).members()));
            sites.start(site, "stall", directory.resolve("stall-" + site).toString());
        }
        connect(TestFlow.ALL);
        final int leader = sites.awaitLeader();
        final List<Integer> followers = TestFlow.ALL.stream().filter(site -> site != leader).toList();
        final long level = Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 1);
        for (final int site : followers) {
            Files.createFile(directory.resolve("stall-" + site));
        }
        final CompletableFuture<String> move = CompletableFuture.supplyAsync(
            () -> at(followers.get(0), "promote --planned --members alpha,beta,gamma --reason test"), Suite.NEW_THREAD);
        sites.await(() -> "the move to reach the log", () -> Journals.lastSequence(sites.directory(leader)) > level);
        submit();
        awaitOutput(leader, "generation=");
        at(leader, "status");
        sites.process(leader).kill();
        for (final int site : followers) {
            Files.delete(directory.resolve("stall-" + site));
        }

        order();
        assertThat(losses).isEmpty();
        assertThat(move.join()).endsWith("exit 0");
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldKeepServingAndReportAForkWhenAMemberReturnsToAStandbyThatMissedItsMoves() {
        startOneMemberAndAStandby("stale-standby");
        sites.process(DELTA).kill();
        for (int move = 0; move < 2; move++) {
            assertThat(at(0, "promote --planned --members alpha --reason test")).endsWith("exit 0");
            order();
        }
        sites.process(0).kill();
        sites.start(DELTA);
        await("the standby", () -> sites.process(DELTA).role().equals("STANDBY"));
        assertThat(at(DELTA, "promote --keep-trading --reason test")).contains("generation 35", "exit 0");
        order();
        assertThat(losses).extracting(Loss::firstCommand, Loss::lastCommand).containsExactly(tuple(2L, 3L));

        sites.start(0);
        await("the report", () -> sites.process(DELTA).err().contains("FORK: alpha is in generation 64"));
        order();
        assertThat(at(DELTA, "promote --force --reason test")).contains("generation 99", "exit 0");
        await("the end of the other branch", () -> sites.process(0).role().equals("SUPERSEDED"));
        order();
        assertThat(losses).hasSize(1);
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldBeginNoNewExchangeOnEmptyDisksWhileTheStandbyHoldsTheHistory() {
        create("empty-disks", "delta").set("site.acceptLostTail", "true").startAll();
        connect(TestFlow.ALL);
        Journals.assertEqual(TestFlow.directories(sites, List.of(0, DELTA)), 1);
        TestFlow.ALL.forEach(site -> sites.process(site).kill());
        for (final int site : List.of(0, 1)) {
            IoUtil.delete(sites.directory(site).toFile(), false);
            sites.start(site);
        }

        awaitOutput(0, "site.acceptLostTail, which takes effect again after one start without it");
        assertThat(at(DELTA, "promote --reason test")).endsWith("exit 0");
        order();
        assertThat(losses).isEmpty();
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldElectNobodyFromARestoredMemberAndOneThatWasAway() throws IOException {
        create("restored-member").startAll();
        connect(TestFlow.ALL);
        Stream.of(1, 2).forEach(site -> sites.process(site).kill());
        final Path backup = backUp(1);
        sites.start(1);
        order();
        Stream.of(0, 1).forEach(site -> sites.process(site).kill());
        restore(1, backup);

        assertLosesNothingWhileAlphaIsAway();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldElectNobodyFromAMemberThatHasGoneBackUnnoticedAndOneThatWasAway() throws IOException {
        create("restored-volume").startAll();
        connect(TestFlow.ALL);
        sites.process(1).kill();
        final Path snapshot = backUp(1);
        Files.delete(snapshot.resolve("original.inodes"));
        sites.start(1);
        order();
        awaitOutput(1, "CAUGHT_UP");
        stop(2);
        order();
        Stream.of(0, 1).forEach(site -> sites.process(site).kill());
        restore(1, snapshot);

        assertLosesNothingWhileAlphaIsAway();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldElectNobodyFromAMemberOfALaterGenerationWithoutItsLogAndOneThatWasAway() {
        create("lost-log").startAll();
        connect(TestFlow.ALL);
        assertThat(at(0, "promote --planned --members alpha,beta,gamma --reason test")).endsWith("exit 0");
        order();
        Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 2);
        sites.process(2).kill();
        order();
        Stream.of(0, 1).forEach(site -> sites.process(site).kill());
        Stream.of("archive", "cluster").forEach(log -> IoUtil.delete(sites.directory(1).resolve(log).toFile(), false));

        assertLosesNothingWhileAlphaIsAway();
    }

    @Test
    void shouldReportAnAcceptedLostTailAsALoss() throws IOException {
        create("lost-tail").set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0)).start(0);
        connect(List.of(0));
        sites.process(0).signal("STOP");
        final Path synced = backUp(0);
        sites.process(0).signal("CONT");
        order();
        sites.process(0).kill();
        restore(0, synced);
        Files.deleteIfExists(sites.directory(0).resolve("original.inodes"));
        Files.writeString(sites.directory(0).resolve("running"), "an earlier boot");
        sites.set("site.acceptLostTail", "true").start(0);

        order();
        assertThat(losses).extracting(Loss::firstCommand, Loss::lastCommand).containsExactly(tuple(2L, 2L));
        sites.succeeded();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldTellARemovedMemberThatItIsSupersededAndRecordItsRemoval() {
        startOneMemberAndAStandby("removed-member");
        sites.process(DELTA).kill();
        order();
        sites.process(0).kill();
        sites.start(DELTA);
        await("the standby", () -> sites.process(DELTA).role().equals("STANDBY"));
        assertThat(at(DELTA, "promote --reason test")).endsWith("exit 0");
        assertThat(at(DELTA, "replace --site alpha --reason unreachable")).endsWith("exit 0");
        sites.start(0);

        await("the end of the old member", () -> sites.process(0).role().equals("SUPERSEDED"));
        assertThat(Commands.run("audit " + sites.directory(DELTA).resolve("journal")))
            .containsSubsequence("members=1 kind=OVERRIDE", "reason: unreachable");
        sites.succeeded();
    }

    private void assertLosesNothingWhileAlphaIsAway() {
        Stream.of(1, 2).forEach(sites::start);
        awaitOutput(1, "beta may have lost acknowledged commands");
        sites.start(0);
        order();
        sites.awaitReady(1);
        assertThat(losses).isEmpty();
        Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 1);
        sites.succeeded();
    }

    private void stop(final int site) {
        sites.process(site).terminate();
        await("a stop", () -> !sites.process(site).isAlive());
    }

    private TestCluster create(final String name, final String... standbys) {
        sites = new TestCluster(name, standbys).set("timers.profile", "METRO")
            .set("gray.pauseMs", "0").set("gray.commitMs", "0");
        open.push(sites);
        return sites;
    }

    private void startOneMemberAndAStandby(final String name) {
        create(name, "delta").set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0));
        Stream.of(0, DELTA).forEach(sites::start);
        connect(List.of(0, DELTA));
        Journals.assertEqual(TestFlow.directories(sites, List.of(0, DELTA)), 1);
    }

    private void connect(final List<Integer> started) {
        started.forEach(site -> sites.await(() -> "a start", () -> sites.process(site).out().contains("CAUGHT_UP")));
        TestFlow.define(sites);
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(sites.aeronDirectory("clients")).termBufferSparseFile(true).dirDeleteOnShutdown(true));
        open.push(driver);
        final ClientConfig client = new ClientConfig().members(SiteMember.renderAll(config(0).members()))
            .participant(2).session(TestFlow.TRADER).secret("trader").aeronDirectory(driver.aeronDirectoryName())
            .lossListener(losses::add).listener(new EventListener() { });
        config(0).standbys().sites().forEach(standby -> client.standbys(standby.render()));
        trader = new ExchangeClient(client);
        open.push(trader);
        order();
    }

    private Path backUp(final int site) throws IOException {
        final Path copy = sites.directory(site).resolveSibling("backup");
        assertThat(new ProcessBuilder("cp", "-a", "--sparse=always", sites.directory(site).toString(), copy.toString())
            .start().onExit().join().exitValue()).isZero();
        return copy;
    }

    private void restore(final int site, final Path backup) throws IOException {
        IoUtil.delete(sites.directory(site).toFile(), false);
        Files.move(backup, sites.directory(site));
    }

    private boolean submit() {
        return trader.submit(new NewOrder().instrument(7).clientOrderId(1, ++orders).limit(5).quantity(1)) > 0;
    }

    private void order() {
        await("a logon", this::submit);
        await("an answer", () -> trader.unanswered() == 0);
    }

    private void awaitOutput(final int site, final String text) {
        await(text, () -> sites.process(site).out().contains(text));
    }

    private void await(final String what, final BooleanSupplier condition) {
        sites.await(() -> what + ", client " + trader.state(), () -> trader.poll() >= 0 && condition.getAsBoolean());
    }

    private SiteConfig config(final int site) {
        return SiteConfig.load(sites.writeConfig(site));
    }

    private String at(final int site, final String words) {
        return Commands.run(words + " --config " + sites.writeConfig(site));
    }
}
