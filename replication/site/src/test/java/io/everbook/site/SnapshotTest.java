package io.everbook.site;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.everbook.embedded.SnapshotFile;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class SnapshotTest {
    private static final List<Integer> ALL = TestFlow.ALL;
    private static final int KILLED = 2;
    /** A leader that takes a snapshot of Aeron's own says nothing meanwhile: too long for others on a busy machine. */
    private static final String PATIENT = "WAN";
    /** For tests that count snapshots. By default, the sites take one more if the clock passes a full hour. */
    private static final String ON_REQUEST = "0";

    @Test
    void shouldGoOnFromASnapshotAfterAllWereKilled() throws IOException {
        try (TestCluster sites = new TestCluster("snapshot")) {
            sites.set("timers.profile", PATIENT).set("snapshot.interval", ON_REQUEST).startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            final long traded = Journals.assertEqual(TestFlow.directories(sites, ALL), 25);
            snapshot(sites, 1);
            final long before = SnapshotFile.sequenceOf(snapshots(sites, 0).get(0));
            assertThat(before).isGreaterThanOrEqualTo(traded);
            ALL.forEach(site -> sites.process(site).kill());

            Files.writeString(sites.directory(2).resolve("running"), "an earlier boot");
            sites.start(2);
            sites.start(0);
            sites.await(() -> "gamma waits", () -> sites.process(2).out().contains("a leader to respond"));
            assertThat(sites.process(0).isReady()).isFalse();
            sites.start(1);
            ALL.forEach(sites::awaitReady);
            ALL.forEach(site -> assertThat(sites.process(site).out()).contains("restored sequence=" + before));
            TestFlow.trade(sites, "trader-2", 21, 20);
            Journals.assertEqual(TestFlow.directories(sites, ALL), before + 20);
            snapshot(sites, 2);
            assertEqualSnapshots(sites);

            sites.process(1).kill();
            IoUtil.delete(sites.directory(1).resolve("journal").toFile(), false);
            sites.start(1);
            sites.awaitReady(1);
            assertThat(sites.process(1).err())
                .contains("the journal ended at sequence 0, before the snapshot of the log")
                .contains("were copied from other sites");
            Journals.assertEqual(TestFlow.directories(sites, ALL), before + 20);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldComeBackFromAKillInTheMiddleOfTheFollowersSnapshot() {
        try (TestCluster sites = new TestCluster("midsnapshot")) {
            sites.set("timers.profile", PATIENT).set("snapshot.interval", ON_REQUEST).startAll();
            sites.process(KILLED).kill();
            sites.awaitLeader();
            sites.start(KILLED, "halt", "MID_SNAPSHOT");
            ALL.forEach(sites::awaitReady);
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);

            TestFlow.snapshot(sites);
            assertThat(sites.process(KILLED).awaitExit(20)).isEqualTo(TestSiteMain.HALTED);
            assertThat(snapshots(sites, KILLED)).isEmpty();
            TestFlow.trade(sites, "trader-2", 21, 20);

            sites.start(KILLED);
            sites.awaitReady(KILLED);
            TestFlow.trade(sites, "trader-3", 41, 20);
            Journals.assertEqual(TestFlow.directories(sites, ALL), 65);
            TestFlow.snapshot(sites);
            // who was killed takes the first one too, if its log brings it to where that was asked for once more
            ALL.forEach(site -> sites.await(() -> "snapshot of " + site,
                () -> snapshots(sites, 0).size() == 2 && newest(sites, site).equals(newest(sites, 0))));
            assertThat(sites.directory(KILLED).resolve("snapshots")).isDirectoryNotContaining("glob:**.unfinished");
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldTakeSnapshotsByTheClock() {
        try (TestCluster sites = new TestCluster("byclock")) {
            sites.set("snapshot.interval", "2000").set("timers.profile", "METRO").set("timers.sessionTimeout", "3000")
                .startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);

            ALL.forEach(site -> sites.await(() -> "snapshot of " + site, () -> !snapshots(sites, site).isEmpty()));
            final Path first = snapshots(sites, 0).get(0);
            ALL.forEach(site -> assertThat(snapshots(sites, site).get(0)).hasSameBinaryContentAs(first));
            ALL.forEach(site -> sites.await(() -> "the log's snapshot of " + site, () -> recorded(sites, site) > 0));

            final List<Long> before = Journals.opened(sites.directory(0));
            ALL.forEach(site -> sites.process(site).kill());
            ALL.forEach(sites::start);
            ALL.forEach(sites::awaitReady);
            ALL.forEach(site -> assertThat(sites.process(site).out()).contains("restored sequence="));
            TestFlow.trade(sites, "trader-2", 21, 20);
            Journals.assertEqual(TestFlow.directories(sites, ALL), 45);
            assertConnectionsSurvived(sites.directory(0), before);
            sites.succeeded();
        }
    }

    /** Their numbers aren't given again, and those whose clients are gone are closed. */
    private static void assertConnectionsSurvived(final Path site, final List<Long> before) {
        assertThat(Journals.opened(site)).startsWith(before.toArray(Long[]::new)).doesNotHaveDuplicates()
            .hasSizeGreaterThan(before.size());
        Deadline.await(30, () -> "the end of " + before + ", so far of " + Journals.closed(site),
            () -> Journals.closed(site).containsAll(before));
    }

    private static void snapshot(final TestCluster sites, final int count) {
        TestFlow.snapshot(sites);
        ALL.forEach(site -> sites.await(() -> "snapshot of " + site,
            () -> snapshots(sites, site).size() == count && recorded(sites, site) == count));
    }

    private static long recorded(final TestCluster sites, final int site) {
        try (RecordingLog log = new RecordingLog(sites.directory(site).resolve("cluster").toFile(), false)) {
            return log.entries().stream().filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                && entry.serviceId == ConsensusModule.Configuration.SERVICE_ID).count();
        }
    }

    private static String newest(final TestCluster sites, final int site) {
        final List<Path> all = snapshots(sites, site);
        return all.isEmpty() ? "none" : all.get(all.size() - 1).getFileName().toString();
    }

    private static List<Path> snapshots(final TestCluster sites, final int site) {
        try (Stream<Path> files = Files.list(sites.directory(site).resolve("snapshots"))) {
            return files.filter(file -> file.toString().endsWith(".everbook")).sorted().toList();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static void assertEqualSnapshots(final TestCluster sites) {
        final Path first = snapshots(sites, 0).get(1);
        for (final int site : List.of(1, 2)) {
            assertThat(snapshots(sites, site).get(1)).hasFileName(first.getFileName().toString());
            assertThat(snapshots(sites, site).get(1)).hasSameBinaryContentAs(first);
        }
    }
}
