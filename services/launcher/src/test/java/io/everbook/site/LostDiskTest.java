package io.everbook.site;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.cli.Everbook;
import io.everbook.cli.support.ExitCode;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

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
    @Tag(Suite.SLOW)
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

    /** The snapshot's log is longer than any position that the member commits afterwards, but of an earlier term. */
    @Test
    @Tag(Suite.SLOW)
    void shouldNotVoteFromARestoredVolumeWithALongUncommittedTail(@TempDir final Path snapshot) throws IOException {
        try (TestCluster sites = new TestCluster("longtail")) {
            startAndDefine(sites);
            final int former = sites.awaitLeader();
            final List<Integer> others = TestFlow.ALL.stream().filter(site -> site != former).toList();
            appendUncommitted(sites, former, others);
            copyVolume(sites.directory(former), snapshot);
            others.forEach(sites::start);
            others.forEach(sites::awaitReady);
            sites.start(former);
            sites.awaitReady(former);
            TestFlow.trade(sites, "trader-2", 1, 20);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 25);
            final int leader = sites.awaitLeader();
            final int witness = others.get(others.get(0) == leader ? 1 : 0);
            TestFlow.ALL.stream().filter(site -> site != witness).forEach(site -> sites.process(site).kill());

            IoUtil.delete(sites.directory(former).toFile(), false);
            copyVolume(snapshot, sites.directory(former));
            final SiteProcess restored = sites.start(former);

            sites.await(() -> "a decision", () -> restored.out().matches("(?s).*(VOTING|has gone back).*"));
            assertThat(restored.out()).doesNotContain("VOTING");
            sites.start(3 - former - witness);
            TestFlow.ALL.forEach(sites::awaitReady);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 25);
            sites.succeeded();
        }
    }

    /** Leaves all members dead, and the leader with 100 kB of log that no other member has. */
    private static void appendUncommitted(final TestCluster sites, final int leader, final List<Integer> others) {
        try (BareClient trader = new BareClient(sites, "trader-1", "2:trader")) {
            others.forEach(site -> sites.process(site).signal("STOP"));
            for (int i = 0; i < 100; i++) {
                trader.send(new byte[1_000]);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
            TestFlow.ALL.forEach(site -> sites.process(site).kill());
        }
        assertThat(Journals.lastSequence(sites.directory(leader))).isLessThan(100);
    }

    /** The files of a restored volume do not reveal that they are copies. */
    private static void copyVolume(final Path from, final Path to) throws IOException {
        final Process copy = new ProcessBuilder("cp", "-pR", from + "/.", to.toString()).start();
        assertThat(copy.onExit().join().exitValue()).isZero();
        Files.deleteIfExists(to.resolve("original.inodes"));
        Files.deleteIfExists(to.resolve("original"));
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
