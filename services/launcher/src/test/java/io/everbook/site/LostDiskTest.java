package io.everbook.site;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class LostDiskTest {
    private static final int LOST = 2;

    @Test
    void shouldComeBackSeededFromAPeer() throws IOException {
        try (TestCluster sites = new TestCluster("lostdisk")) {
            startAndDefine(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            TestFlow.snapshot(sites);
            sites.process(LOST).kill();
            assertThat(seed(sites)).contains("is not empty");
            TestFlow.trade(sites, "trader-2", 21, 10);

            IoUtil.delete(sites.directory(LOST).toFile(), false);
            sites.start(LOST, "seed", "alpha");
            sites.awaitReady(LOST);
            sites.await(() -> "caught up", () -> sites.process(LOST).out().contains("CAUGHT_UP gamma"));

            assertThat(sites.directory(LOST).resolve("seed")).exists();
            assertThat(Files.getPosixFilePermissions(sites.directory(LOST)))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            assertThat(sites.directory(LOST).resolve("incomplete")).doesNotExist();
            TestFlow.trade(sites, "trader-3", 31, 10);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 45);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldEndAndNotWaitForEverIfTheArchiveLacksWhatTheClusterCountsOn() {
        try (TestCluster sites = new TestCluster("lostarchive")) {
            startAndDefine(sites);
            TestFlow.snapshot(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            sites.await(() -> "gamma's snapshot", () -> hasSnapshot(sites.directory(LOST)));
            sites.process(LOST).kill();

            IoUtil.delete(sites.directory(LOST).resolve("archive").toFile(), false);

            assertThat(sites.start(LOST).awaitExit(30)).isEqualTo(1);
            assertThat(sites.process(LOST).err()).contains("unknown recording", "FATAL ", "--seed-from");
            sites.succeeded("consensus module", "service container", "ended because of the error logged above");
        }
    }

    @Test
    void shouldVoteOnlyWhereALeaderAnswersUntilItHasCaughtUp() throws IOException {
        try (TestCluster sites = new TestCluster("votes")) {
            startAndDefine(sites);
            TestFlow.ALL.forEach(site -> sites.process(site).kill());

            IoUtil.delete(sites.directory(LOST).toFile(), false);
            sites.start(0);
            sites.start(LOST);
            assertWaitsForALeader(sites);
            sites.process(LOST).kill();
            Files.createDirectories(sites.directory(LOST));
            Files.writeString(sites.directory(LOST).resolve("incomplete"), "an earlier start");
            sites.start(LOST);
            assertWaitsForALeader(sites);
            assertThat(sites.process(0).isReady()).isFalse();

            sites.start(1);
            TestFlow.ALL.forEach(sites::awaitReady);
            sites.await(() -> "caught up", () -> sites.process(LOST).out().contains("CAUGHT_UP gamma"));
            assertThat(sites.directory(LOST).resolve("incomplete")).doesNotExist();
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 5);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldVoteByTheOperatorsWord() {
        try (TestCluster sites = new TestCluster("word")) {
            startAndDefine(sites);
            TestFlow.ALL.forEach(site -> sites.process(site).kill());
            IoUtil.delete(sites.directory(LOST).toFile(), false);

            sites.start(0);
            sites.set("site.acceptLostTail", "true").start(LOST);

            List.of(0, LOST).forEach(sites::awaitReady);
            Journals.assertEqual(TestFlow.directories(sites, List.of(0, LOST)), 5);
            sites.succeeded();
        }
    }

    /** The test clients do not resend, so a pause must not cause an election. Any one site can lag behind a commit. */
    private static void startAndDefine(final TestCluster sites) {
        sites.set("timers.profile", "WAN").set("gray.pauseMs", "0").set("gray.commitMs", "0").startAll();
        TestFlow.ALL.forEach(site ->
            sites.await(() -> "caught up", () -> sites.process(site).out().contains("CAUGHT_UP")));
        TestFlow.define(sites);
        Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 5);
    }

    private static boolean hasSnapshot(final Path site) {
        try (RecordingLog log = new RecordingLog(site.resolve("cluster").toFile(), false)) {
            return log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID) != null;
        }
    }

    private static void assertWaitsForALeader(final TestCluster sites) {
        sites.await(() -> "gamma waits", () -> sites.process(LOST).out().contains("waiting for a leader to respond"));
    }

    private static String seed(final TestCluster sites) {
        final StringWriter said = new StringWriter();
        final Path config = sites.writeConfig(LOST);
        assertThat(Everbook.commandLine().setErr(new PrintWriter(said))
            .execute("site", "--config", config.toString(), "--seed-from", "alpha")).isEqualTo(ExitCode.NOT_ABLE);
        return said.toString();
    }
}
