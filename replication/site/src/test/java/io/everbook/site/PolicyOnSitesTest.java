package io.everbook.site;

import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three sites go over to a policy that they registered one after another, while they run.
 */
@Tag(Suite.SYSTEM)
class PolicyOnSitesTest {
    private static final String[] WITHOUT = {"risk"};
    private static final String[] WITH = {"risk", "CLOSED"};

    private long operatorNumber = 4;
    private long traderNumber = 1;

    @Test
    @Tag(Suite.SLOW)
    void shouldChangeThePolicyOnceEverySiteHasIt() {
        try (TestCluster sites = new TestCluster("policies")) {
            TestFlow.ALL.forEach(site -> sites.start(site, WITHOUT));
            TestFlow.ALL.forEach(sites::awaitReady);
            TestFlow.define(sites);
            assertThat(operate(sites, new DefineAccount().account(5).participant(2))).isEqualTo(Reason.NONE);
            assertThat(operate(sites, new ChangeSession().targetSession(TestFlow.TRADER).account(5)))
                .isEqualTo(Reason.NONE);
            assertThat(order(sites)).isEqualTo(Reason.NONE);
            assertThat(change(sites, "CLOSED")).isEqualTo(Reason.UNKNOWN_TEMPLATE);

            for (final int site : TestFlow.ALL) {
                restart(sites, site, WITH);
                switch (site) {
                    case 0 -> changeUntil(sites, Reason.LOGIC_VERSION_UNSUPPORTED,
                        Set.of(Reason.UNKNOWN_TEMPLATE, Reason.INVALID_FIELD));
                    case 1 -> assertThat(change(sites, "CLOSED")).isEqualTo(Reason.LOGIC_VERSION_UNSUPPORTED);
                    default -> changeUntil(sites, Reason.NONE, Set.of(Reason.LOGIC_VERSION_UNSUPPORTED));
                }
                Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), operatorNumber);
            }
            assertThat(order(sites)).isEqualTo(Reason.RISK_REFUSED);
            assertThat(change(sites, "CLOSE")).isEqualTo(Reason.INVALID_FIELD);

            final int leader = sites.awaitLeader();
            restart(sites, leader, WITH);
            assertThat(order(sites)).isEqualTo(Reason.RISK_REFUSED);
            assertThat(change(sites, "OPEN")).isEqualTo(Reason.NONE);
            assertThat(order(sites)).isEqualTo(Reason.NONE);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), operatorNumber);

            sites.process(leader).kill();
            sites.start(leader, WITHOUT);
            sites.await(() -> "a site without the policy halts", () -> !sites.process(leader).isAlive());
            assertThat(sites.process(leader).err()).contains("the configuration registers no RISK policy 'CLOSED'");
            sites.succeeded("registers no RISK policy 'CLOSED'", "sequence=");
        }
    }

    /** The first reports arrive under logic version 1, which does not record policies. */
    @Test
    void shouldReportThePoliciesOfANewClusterWithoutPeriodicReports() {
        try (TestCluster sites = new TestCluster("first-policies").set("divergence.interval", "0")
            .set("engine.risk", "SPOT").set("engine.laterRisk", "POSITION")) {
            TestFlow.ALL.forEach(sites::start);
            TestFlow.ALL.forEach(sites::awaitReady);
            operatorNumber = 1;

            sites.await(() -> "the change is accepted", () -> change(sites, "SPOT") == Reason.NONE);
            sites.succeeded();
        }
    }

    private static void restart(final TestCluster sites, final int site, final String... args) {
        sites.process(site).kill();
        sites.start(site, args);
        sites.awaitReady(site);
        sites.awaitLeader();
    }

    /** A site tells the log its policies one by one, and is ready before it has told the last. */
    private void changeUntil(final TestCluster sites, final Reason awaited, final Set<Reason> meanwhile) {
        sites.await(() -> "the change is answered with " + awaited, () -> {
            final Reason answer = change(sites, "CLOSED");
            if (answer != awaited) {
                assertThat(answer).isIn(meanwhile);
            }
            return answer == awaited;
        });
    }

    private Reason change(final TestCluster sites, final String policy) {
        return operate(sites, new ChangePolicy().risk(policy));
    }

    private Reason operate(final TestCluster sites, final Command<?> command) {
        try (BareClient operator = new BareClient(sites, "operator", "1:" + TestCluster.OPERATOR_SECRET)) {
            operator.logon(TestFlow.OPERATOR);
            operator.awaitSignals(1);
            operator.send(command, TestFlow.OPERATOR, operatorNumber++);
            return reason(operator.awaitNumbered(1));
        }
    }

    private Reason order(final TestCluster sites) {
        try (BareClient trader = new BareClient(sites, "trader", "2:trader")) {
            trader.logon(TestFlow.TRADER);
            trader.awaitSignals(1);
            trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, traderNumber).limit(100)
                .quantity(10), TestFlow.TRADER, traderNumber++);
            return reason(trader.awaitNumbered(1));
        }
    }

    private static Reason reason(final List<byte[]> events) {
        final UnsafeBuffer event = new UnsafeBuffer(events.get(0));
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(event, 0);
        return header.templateId() != CommandRejectedDecoder.TEMPLATE_ID ? Reason.NONE
            : new CommandRejectedDecoder().wrapAndApplyHeader(event, 0, header).reason();
    }
}
