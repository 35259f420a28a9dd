package io.everbook.site;

import io.everbook.journal.JournalReader;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class ReadinessTest {
    @Test
    void shouldNotBeReadyWithAClockThatIsOffAndGoOn() {
        try (TestCluster sites = new TestCluster("skewed")) {
            sites.start(0);
            sites.start(1);
            sites.start(2, "clock", "-80");
            TestFlow.ALL.forEach(sites::awaitReady);

            sites.await(() -> "gamma says that its clock is off", () -> sites.process(2).out().lines().anyMatch(
                line -> line.matches("SITE gamma .*ready=false why: its clock is -(7|8)\\d ms ahead of its .*")));
            TestFlow.ALL.forEach(site -> sites.await(() -> "caught up " + site,
                () -> sites.process(site).out().contains("CAUGHT_UP " + TestCluster.NAMES.get(site))));
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 5);

            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 5);
            List.of(0, 1).forEach(site -> assertThat(sites.process(site).out())
                .contains("ready=true").doesNotContain("its clock"));
            sites.succeeded();
        }
    }

    @Test
    void shouldReportALeaderThatDoesNotServeAndReplaceItOnceAnotherMemberWouldDoBetter(@TempDir final Path hangs)
        throws IOException {
        try (TestCluster sites = new TestCluster("hanging")) {
            TestFlow.ALL.forEach(site -> sites.start(site, "hang", hangs.resolve(site.toString()).toString()));
            TestFlow.ALL.forEach(sites::awaitReady);
            TestFlow.define(sites);
            try (BareClient trader = new BareClient(sites, "trader-1", "2:trader")) {
                final int leader = sites.awaitLeader();
                for (final Integer site : TestFlow.ALL) {
                    Files.createFile(hangs.resolve(site.toString()));
                }
                trader.logon(TestFlow.TRADER);

                sites.await(() -> "the leader's report", () -> sites.process(leader).out()
                    .contains("ready=false why: not serving: its engine or journal does not complete a command"));
                assertThat(sites.process(leader).err()).doesNotContain("steps aside");

                for (final Integer site : TestFlow.ALL.stream().filter(site -> site != leader).toList()) {
                    Files.delete(hangs.resolve(site.toString()));
                }
                sites.await(() -> "another leader", () -> TestFlow.ALL.stream()
                    .anyMatch(site -> site != leader && sites.process(site).role().equals("LEADER")));
                assertThat(sites.process(leader).err()).contains("the leader steps aside for 10 s");
            }
            TestFlow.trade(sites, "trader-2", 1, 5);
            IoUtil.delete(hangs.toFile(), false);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 5);
            sites.succeeded();
        }
    }

    /** The follower with the wrong clock has the longer log, so no other member can be elected. */
    @Test
    @Tag(Suite.SLOW)
    void shouldKeepTheTrueTimeWhenOnlyAMemberWithAWrongClockCanLeadAndThenHandOver() {
        try (TestCluster sites = new TestCluster("clock-ahead")) {
            sites.start(0);
            sites.start(1);
            sites.start(2, "clock", Long.toString(TimeUnit.HOURS.toMillis(8)));
            TestFlow.ALL.forEach(site -> sites.await(() -> "caught up " + site,
                () -> sites.process(site).out().contains("CAUGHT_UP")));
            TestFlow.define(sites);
            final int leader = sites.awaitLeader();
            assertThat(leader).isNotEqualTo(2);
            sites.process(1 - leader).kill();
            TestFlow.trade(sites, "before", 1, 5);
            sites.process(leader).kill();

            sites.start(1 - leader);
            assertThat(sites.awaitLeader()).isEqualTo(2);
            sites.start(leader);
            sites.await(() -> "a switchover", () -> sites.process(2).err().contains("hands over to member")
                && !sites.process(2).role().equals("LEADER"));

            TestFlow.trade(sites, "after", 6, 1);
            try (JournalReader journal = JournalReader.open(sites.directory(2).resolve("journal"))) {
                journal.seek(journal.lastSequence());
                assertThat(Instant.EPOCH.plusNanos(journal.next().timeNs())).isBefore(Instant.now().plusSeconds(1));
            }
            sites.succeeded();
        }
    }
}
