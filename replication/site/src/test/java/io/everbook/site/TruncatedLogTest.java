package io.everbook.site;

import io.aeron.cluster.RecordingLog;
import io.everbook.embedded.SnapshotFile;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class TruncatedLogTest {
    private static final int AWAY = 2;
    private static final int MESSAGES = 1_500;
    private static final List<Integer> STAYED = List.of(0, 1);

    @Test
    void shouldDeleteTheLogsBeginningAndBringBackWhoNeededIt() throws IOException {
        try (TestCluster sites = new TestCluster("truncated")) {
            sites.set("log.termLength", "65536").set("snapshot.keep", "2").set("snapshot.interval", "2000").startAll();
            TestFlow.define(sites);
            sites.process(AWAY).kill();
            for (int round = 1; round <= 3; round++) {
                final String before = newest(sites, 0);
                TestFlow.fill(sites, "filler-" + round, MESSAGES);
                awaitSnapshotAfter(before, sites);
            }
            STAYED.forEach(site -> sites.await(() -> "a shorter log of " + site, () -> !logFile(sites, site, 0)));
            TestFlow.trade(sites, "trader-1", 1, 10);

            STAYED.forEach(site -> sites.process(site).kill());
            STAYED.forEach(sites::start);
            STAYED.forEach(sites::awaitReady);
            STAYED.forEach(site -> assertThat(snapshots(sites, site)).hasSize(2));
            TestFlow.trade(sites, "trader-2", 11, 10);

            assertThat(sites.start(AWAY).awaitExit(30)).isEqualTo(2);
            assertThat(sites.process(AWAY).err()).contains("was away for too long").contains("--seed-from PEER");

            Files.move(sites.directory(AWAY), sites.directory(AWAY).resolveSibling("evidence"));
            sites.start(AWAY, "seed", "alpha");
            sites.awaitReady(AWAY);
            sites.await(() -> "caught up", () -> sites.process(AWAY).out().contains("CAUGHT_UP gamma"));
            assertThat(sites.process(AWAY).err()).contains("were copied from other sites");
            final String before = newest(sites, 0);
            TestFlow.trade(sites, "trader-3", 21, 10);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 3 * MESSAGES);

            awaitSnapshotAfter(before, sites);
            sites.process(AWAY).kill();
            sites.start(AWAY);
            sites.awaitReady(AWAY);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 3 * MESSAGES);
            assertSeedsItself(sites);
            assertRefusesWithoutItsRecordingLog(sites);
            sites.succeeded("was away for too long");
        }
    }

    /** The empty site waits while it would be needed for a majority, and copies the log once there is a leader. */
    private static void assertSeedsItself(final TestCluster sites) throws IOException {
        TestFlow.ALL.forEach(site -> sites.process(site).kill());
        final Path lost = Files.move(sites.directory(AWAY), sites.directory(AWAY).resolveSibling("lost"));
        // An interrupted copy leaves recordings without a recording log.
        final Path archive =
            Files.move(lost.resolve("archive"), Files.createDirectory(sites.directory(AWAY)).resolve("archive"));
        final File[] leftovers = archive.toFile().listFiles((parent, name) -> name.endsWith(".rec"));
        // The position of the earlier seeding must not be used again.
        Files.move(lost.resolve("seed"), archive.resolveSibling("seed"));
        sites.start(0);
        sites.start(AWAY);
        sites.await(() -> "gamma waits", () -> sites.process(AWAY).out().contains("waiting for a leader to respond"));

        sites.start(1);
        sites.awaitReady(AWAY);
        sites.await(() -> "caught up", () -> sites.process(AWAY).out().contains("CAUGHT_UP gamma"));
        assertThat(sites.process(AWAY).out()).contains("copying the log of");
        assertThat(leftovers).isNotEmpty().noneMatch(File::exists);
        Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 3 * MESSAGES);
    }

    /** A power cut leaves the file empty that was not forced yet, beside a log whose beginning is deleted. */
    private static void assertRefusesWithoutItsRecordingLog(final TestCluster sites) throws IOException {
        final int follower = sites.awaitLeader() == 0 ? 1 : 0;
        sites.process(follower).kill();
        Files.write(sites.directory(follower).resolve("cluster/recording.log"), new byte[0]);
        assertThat(sites.start(follower).awaitExit(30)).isEqualTo(2);
        assertThat(sites.process(follower).err()).contains("this site's log ends at position 0");
    }

    /** Those who stayed take another by the clock, since there is something new. */
    private static void awaitSnapshotAfter(final String before, final TestCluster sites) {
        STAYED.forEach(site -> sites.await(() -> "snapshot of " + site,
            () -> !newest(sites, 0).equals(before) && newest(sites, site).equals(newest(sites, 0))));
    }

    private static String newest(final TestCluster sites, final int site) {
        final List<Path> all = snapshots(sites, site);
        return all.isEmpty() ? "" : all.get(0).getFileName().toString();
    }

    private static List<Path> snapshots(final TestCluster sites, final int site) {
        return SnapshotFile.list(sites.directory(site).resolve("snapshots"));
    }

    private static boolean logFile(final TestCluster sites, final int site, final long position) {
        try (RecordingLog log = new RecordingLog(sites.directory(site).resolve("cluster").toFile(), false)) {
            return Files.exists(sites.directory(site).resolve("archive")
                .resolve(log.findLastTermRecordingId() + "-" + position + ".rec"));
        }
    }
}
