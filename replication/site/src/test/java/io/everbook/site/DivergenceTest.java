package io.everbook.site;

import io.everbook.api.NewOrder;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.SYSTEM)
class DivergenceTest {
    @Test
    void shouldHaltTheOneSiteThatDiffersThoughItLeads() {
        try (TestCluster sites = new TestCluster("diverge")) {
            sites.start(0, "plant", "DIVERGENT");
            sites.start(1);
            sites.start(2);
            TestFlow.ALL.forEach(sites::awaitReady);
            makeLead(sites);
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, 5);

            order(sites, 6, 13);

            assertThat(sites.process(0).awaitExit(20)).isEqualTo(1);
            assertThat(sites.process(0).err())
            .contains(": this site has diverged from the other sites: compared with beta, at seq")
                .contains("this site's chain is 0x").contains("--seed-from");
            sites.awaitLeader();
            order(sites, 7, 10);
            Journals.assertEqual(TestFlow.directories(sites, List.of(1, 2)), 12);
            assertThat(sites.directory(0).resolve("differs")).exists();
            assertThat(sites.directory(1).resolve("differs")).doesNotExist();
            sites.succeeded("this site has diverged from the other sites", "in a message, sequence=");
        }
    }

    private static void makeLead(final TestCluster sites) {
        for (int leader = sites.awaitLeader(); leader != 0; leader = sites.awaitLeader()) {
            sites.process(leader).terminate();
            sites.process(leader).awaitExit(20);
            sites.awaitLeader();
            sites.start(leader);
            sites.awaitReady(leader);
        }
    }

    private static void order(final TestCluster sites, final long number, final long quantity) {
        try (BareClient trader = new BareClient(sites, "trader-" + number, "2:trader")) {
            trader.logon(TestFlow.TRADER);
            trader.awaitSignals(1);
            trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, number).limit(100)
                .quantity(quantity), TestFlow.TRADER, number);
            trader.awaitNumbered(1);
        }
    }
}
