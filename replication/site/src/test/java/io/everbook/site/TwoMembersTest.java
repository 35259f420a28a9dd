package io.everbook.site;

import io.everbook.standby.Promotion;
import io.everbook.standby.PromotionReport;
import io.everbook.standby.Standby;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two voting members, of which a majority is both. */
@Tag(Suite.SYSTEM)
class TwoMembersTest {
    private static final List<Integer> BOTH = List.of(0, 1);
    private static final int ORDERS = 20;

    private final TestCluster sites = new TestCluster("pair");
    private int leader;

    @BeforeEach
    void trade() {
        sites.set("cluster.members", "alpha=0@" + sites.ingressEndpoint(0) + ";beta=1@" + sites.ingressEndpoint(1));
        BOTH.forEach(sites::start);
        BOTH.forEach(sites::awaitReady);
        TestFlow.define(sites);
        TestFlow.trade(sites, "before", 1, ORDERS);
        leader = sites.awaitLeader();
    }

    @AfterEach
    void close() {
        sites.close();
    }

    @Test
    void shouldStopWithoutTheLeaderUntilTheFollowerIsPromotedByForce() {
        // A promotion keeps the journal, and a follower journals a command only after the leader has acknowledged it.
        Journals.assertEqual(TestFlow.directories(sites, BOTH), ORDERS);
        sites.process(leader).kill();

        promoteByForce(1 - leader);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldStopWithoutTheFollowerUntilTheFormerLeaderIsPromotedByForce() {
        sites.process(1 - leader).kill();
        awaitNoLeader(leader);

        promoteByForce(leader);
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldContinueWithEveryCommandWhenTheLeaderReturns() {
        sites.process(leader).kill();
        awaitNoLeader(1 - leader);
        sites.start(leader);
        sites.awaitReady(leader);

        assertThat(TestFlow.trade(sites, "after", ORDERS + 1, 1)).hasSize(1);
        sites.succeeded();
    }

    private void promoteByForce(final int survivor) {
        final Standby operator =
            new Standby(SiteConfig.load(sites.writeConfig(survivor))).site(TestCluster.NAMES.get(survivor));
        awaitNoLeader(survivor);
        assertThatThrownBy(() -> operator.promote(new Promotion("test"))).hasMessageContaining("--force");

        assertThat(operator.promote(new Promotion("test").force(true).keepTrading(true)).sessions()).last()
            .extracting(PromotionReport.Session::keptCommand).isEqualTo((long) ORDERS);
        assertThat(TestFlow.trade(sites, "after", ORDERS + 1, 1)).hasSize(1);
        sites.succeeded();
    }

    private void awaitNoLeader(final int survivor) {
        sites.await(() -> "the survivor has no leader", () -> {
            final String out = sites.process(survivor).out();
            return out.lastIndexOf("why: no leader") > out.lastIndexOf("CAUGHT_UP");
        });
    }
}
