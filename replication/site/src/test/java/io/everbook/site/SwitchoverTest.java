package io.everbook.site;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.api.MoveLeader;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag(Suite.SYSTEM)
class SwitchoverTest {
    private static final List<String> NAMES = List.of("alpha", "beta", "gamma");

    private volatile long stalledUntilNs = System.nanoTime();

    @Test
    void shouldMoveTheLeadershipToTheNamedSiteAndRefuseWhatCannotTakeOver() {
        try (TestCluster sites = new TestCluster("switchover")) {
            sites.startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            final int leader = sites.awaitLeader();
            final int target = (leader + 2) % NAMES.size();
            try (MediaDriver driver = driver(sites);
                Switchover switchover =
                    new Switchover(SiteConfig.load(sites.writeConfig(0)), null, driver.aeronDirectoryName())) {
                sites.await(() -> "all are ready", () -> isReady(switchover));
                stalledUntilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(4);
                final Switchover.Moved moved = switchover.move(NAMES.get(target));

                assertThat(moved.moved()).as("although the operator's host has stalled").isTrue();
                assertThat(moved.from()).isEqualTo(NAMES.get(leader));
                assertThat(moved.to()).isEqualTo(NAMES.get(target));
                assertRefused(switchover, NAMES.get(target), "is already the leader");
                assertRefused(switchover, "delta", "there is no site delta");
                sites.process(leader).kill();
                assertRefused(switchover, NAMES.get(leader), NAMES.get(leader) + " does not respond");
                assertThat(switchover.move(NAMES.get((leader + 1) % NAMES.size())).moved())
                    .as("between the two that are left").isTrue();
            }
            sites.start(leader);
            sites.awaitReady(leader);
            TestFlow.trade(sites, "trader-2", 21, 20);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 40);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldHandOverWhenTheLeaderPausesAgainAndAgain() {
        try (TestCluster sites = new TestCluster("gray").set("gray.pauseMs", "50")) {
            sites.startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            final int leader = sites.awaitLeader();
            sites.await(() -> "the leader to hand over", () -> {
                pause(sites.process(leader), TimeUnit.MILLISECONDS.toNanos(90));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
                return sites.process(leader).err().contains("Z the leader hands over to member ");
            });
            sites.await(() -> "another leader", () -> "FOLLOWER".equals(sites.process(leader).role()));
            TestFlow.trade(sites, "trader-2", 21, 20);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 40);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldElectTheNextPreferredMemberAfterACrashAndReturnToTheFirst() {
        try (TestCluster sites = new TestCluster("preferred").set("cluster.leaders", "alpha, gamma")) {
            sites.startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 20);
            sites.await(() -> "alpha to lead", () -> "LEADER".equals(sites.process(0).role()));
            try (MediaDriver driver = driver(sites);
                Switchover switchover =
                    new Switchover(SiteConfig.load(sites.writeConfig(0)), null, driver.aeronDirectoryName())) {
                sites.await(() -> "alpha to publish its successors", () -> switchover.states().values().stream()
                    .anyMatch(state -> state.leads() && state.figures().getOrDefault("successorRank2", -1L) == 0));
            }
            // The followers read the leader's status once a second.
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(2));

            sites.process(0).kill();
            assertThat(sites.awaitLeader()).as("gamma, although beta is listed after alpha").isEqualTo(2);
            sites.start(0);
            sites.awaitReady(0);
            Deadline.await(90, () -> "alpha to lead again" + sites.describe(),
                () -> "LEADER".equals(sites.process(0).role()));
            TestFlow.trade(sites, "trader-2", 21, 20);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 40);
            sites.succeeded();
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldNotTakeUpARefusedSwitchoverUnderTheNextLeader() {
        try (TestCluster sites = new TestCluster("refused")) {
            sites.startAll();
            TestFlow.define(sites);
            final int leader = sites.awaitLeader();
            try (BareClient operator = new BareClient(sites, "mover", "1:" + TestCluster.OPERATOR_SECRET)) {
                operator.logon(TestFlow.OPERATOR);
                operator.awaitSignals(1);
                operator.send(new MoveLeader().target(NAMES.size()), TestFlow.OPERATOR, 4);
                sites.await(() -> "a refusal", () -> sites.process(leader).err().contains("was refused"));
            }

            sites.process(leader).kill();
            final int next = sites.awaitLeader();
            TestFlow.trade(sites, "trader", 1, 20);

            assertThat(sites.process(next).err()).doesNotContain("switchover");
            sites.succeeded();
        }
    }

    private static void pause(final SiteProcess site, final long nanoseconds) {
        site.signal("STOP");
        LockSupport.parkNanos(nanoseconds);
        site.signal("CONT");
    }

    private static boolean isReady(final Switchover switchover) {
        return switchover.states().values().stream().filter(state -> state.notReady().isEmpty()).count()
            == NAMES.size();
    }

    private static void assertRefused(final Switchover switchover, final String target, final String why) {
        assertThatThrownBy(() -> switchover.move(target)).isInstanceOf(EverbookException.class)
            .hasMessageContaining(why);
    }

    private MediaDriver driver(final TestCluster sites) {
        return MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(sites.aeronDirectory("operator"))
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .nanoClock(this::timeAfterStall)
            .termBufferSparseFile(true));
    }

    private long timeAfterStall() {
        while (stalledUntilNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(stalledUntilNs - System.nanoTime());
        }
        return System.nanoTime();
    }
}
