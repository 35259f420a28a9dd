package io.everbook.client;

import io.everbook.embedded.SnapshotFile;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Side;
import io.everbook.site.Journals;
import io.everbook.site.SiteBeginning;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three sites that keep little of their journals, over three hours of their clocks.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class DeletedRecordsTest {
    private static final List<Integer> ALL = List.of(0, 1, 2);
    private static final int LOST = 2;
    private static final int BUYER = 12;
    private static final int SELLER = 13;

    @Test
    void shouldDeleteWhatIsOldAndSeedFromWhatIsLeft() throws IOException {
        try (ClientsOfThreeSites three = new ClientsOfThreeSites("deleted")) {
            final TestCluster sites = three.sites.set("journal.cycle", "HOURLY").set("retention.minutes", "1")
                .set("snapshot.interval", "1000").set("snapshot.keep", "2").set("log.termLength", "1048576");
            start(sites, Duration.ofHours(-2));
            three.define(BUYER, SELLER);
            trade(three, 2_000);
            assertThat(first(sites, 0)).isEqualTo(1);
            stop(three);
            start(sites, Duration.ofHours(-1));
            trade(three, 2_000);
            stop(three);
            start(sites, Duration.ZERO);
            trade(three, 10_000);
            three.closeClients();
            sites.await(() -> "shorter journals and logs", () -> {
                trade(three, 400);
                three.closeClients();
                return ALL.stream().allMatch(
                    site -> first(sites, site) > 1 && !hasLogsBeginning(sites.directory(site)));
            });

            final ExchangeClient late = three.add(new ExchangeClient(three.config(BUYER, new EventTape())));
            three.await("a definite answer to who missed too much", () -> late.state() == ClientState.DIVERGED);
            three.closeClients();

            loseDisk(sites);
            sites.start(LOST, "seed", "alpha");
            sites.awaitReady(LOST);
            sites.await(() -> "caught up", () -> sites.process(LOST).out().contains("CAUGHT_UP gamma"));
            assertThat(sites.process(LOST).err()).contains("the other sites have deleted the first records");
            trade(three, 1_000);
            three.closeClients();
            assertThat(first(sites, LOST)).isGreaterThan(1);

            sites.process(LOST).kill();
            sites.start(LOST);
            sites.awaitReady(LOST);
            trade(three, 1_000);
            three.closeClients();
            Journals.assertEqual(ALL.stream().map(sites::directory).toList(), 6_000);

            assertSeedsItselfAfterItsSnapshotIsDeleted(three);
            assertSeedsItselfAfterTheGenerationsStartIsDeleted(three);
            sites.succeeded();
        }
    }

    /** The site stops after it has copied the log, and before it has opened its journal. */
    private static void assertSeedsItselfAfterItsSnapshotIsDeleted(final ClientsOfThreeSites three) {
        final TestCluster sites = three.sites;
        loseDisk(sites);
        sites.start(LOST, "slow", "600");
        sites.await(() -> "a copied log", () -> sites.process(LOST).out().contains("state=VOTING"));
        sites.process(LOST).kill();
        awaitOnlyNewerSnapshots(three);
        sites.start(LOST);
        assertJoins(three);
    }

    /** The log of the new generation is complete, but the records and snapshots before it are not. */
    private static void assertSeedsItselfAfterTheGenerationsStartIsDeleted(final ClientsOfThreeSites three)
        throws IOException {
        final TestCluster sites = three.sites;
        stop(three);
        final Path earlier = Files.move(sites.directory(0), sites.directory(0).resolveSibling("earlier"));
        for (final int site : ALL) {
            IoUtil.delete(sites.directory(site).toFile(), false);
            SiteBeginning.prepare(SiteConfig.load(sites.writeConfig(site)), earlier);
        }
        sites.startAll();
        awaitOnlyNewerSnapshots(three);
        loseDisk(sites);
        sites.awaitLeader();
        assertThat(hasLogsBeginning(sites.directory(0))).isTrue();
        sites.start(LOST);
        assertJoins(three);
    }

    private static void assertJoins(final ClientsOfThreeSites three) {
        three.sites.awaitReady(LOST);
        trade(three, 200);
        three.closeClients();
        Journals.assertEqual(ALL.stream().map(three.sites::directory).toList(), 6_000);
    }

    private static void loseDisk(final TestCluster sites) {
        sites.process(LOST).kill();
        IoUtil.delete(sites.directory(LOST).toFile(), false);
    }

    /** Logons make snapshots due, and add too little to the log for it to be purged. */
    private static void awaitOnlyNewerSnapshots(final ClientsOfThreeSites three) {
        final long last;
        try (JournalReader reader = JournalReader.open(three.sites.directory(0).resolve("journal"))) {
            last = reader.lastSequence();
        }
        while (hasSnapshotUpTo(three.sites, last)) {
            final List<Path> before = SnapshotFile.list(three.sites.directory(0).resolve("snapshots"));
            openBoth(three);
            three.closeClients();
            three.sites.await(() -> "another snapshot",
                () -> !before.equals(SnapshotFile.list(three.sites.directory(0).resolve("snapshots"))));
            assertThat(before).as("snapshots that retention has left").hasSizeLessThan(10);
        }
    }

    private static boolean hasSnapshotUpTo(final TestCluster sites, final long sequence) {
        return IntStream.range(0, LOST)
            .anyMatch(site -> SnapshotFile.newest(sites.directory(site).resolve("snapshots"), sequence) != null);
    }

    private static void start(final TestCluster sites, final Duration ahead) {
        ALL.forEach(site -> sites.start(site, "clock", Long.toString(ahead.toMillis())));
        ALL.forEach(sites::awaitReady);
    }

    private static void stop(final ClientsOfThreeSites three) {
        three.closeClients();
        ALL.forEach(site -> three.sites.process(site).kill());
    }

    private static List<ExchangeClient> openBoth(final ClientsOfThreeSites three) {
        return IntStream.of(BUYER, SELLER).mapToObj(session -> three.open(
            three.config(session, new EventTape()).resumeFromEvent(ClientConfig.NEW_EVENTS))).toList();
    }

    private static void trade(final ClientsOfThreeSites three, final int orders) {
        final List<ExchangeClient> both = openBoth(three);
        for (int i = 0; i < orders / 200; i++) {
            three.submitAll(both.get(0), Side.BUY, 100);
            three.submitAll(both.get(1), Side.SELL, 100);
        }
        three.await("answers", () -> both.stream().allMatch(client -> client.unanswered() == 0));
    }

    private static long first(final TestCluster sites, final int site) {
        try (JournalReader reader = JournalReader.open(sites.directory(site).resolve("journal"))) {
            return reader.firstSequence();
        }
    }

    private static boolean hasLogsBeginning(final Path site) {
        try (Stream<Path> files = Files.list(site.resolve("archive"))) {
            return files.anyMatch(file -> file.getFileName().toString().equals("0-0.rec"));
        } catch (final IOException ex) {
            throw new AssertionError(ex);
        }
    }
}
