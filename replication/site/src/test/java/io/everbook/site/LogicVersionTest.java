package io.everbook.site;

import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.NewOrder;
import io.everbook.client.Credentials;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.LogicVersionChangedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.site.query.StateClient;
import io.everbook.standby.Standby;
import io.everbook.testing.Suite;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag(Suite.SYSTEM)
class LogicVersionTest {
    private static final int ACCEPTED = OrderAcceptedDecoder.TEMPLATE_ID;
    private static final int REJECTED = CommandRejectedDecoder.TEMPLATE_ID;
    private static final int CHANGED = LogicVersionChangedDecoder.TEMPLATE_ID;
    private static final long NEW_RULE = 22;
    private static final String[] OLDER = {"plant", "OLDER"};
    private static final String[] NEWER = {"plant", "NEWER"};

    private int connections;

    @Test
    void shouldRunMixedVersionsUntilEverySiteKnowsTheNewOne() {
        try (TestCluster sites = new TestCluster("mixed")) {
            sites.start(0, OLDER);
            sites.start(1, NEWER);
            sites.start(2, NEWER);
            TestFlow.ALL.forEach(sites::awaitReady);
            TestFlow.define(sites);
            assertThat(order(sites, 1)).isEqualTo(ACCEPTED);
            assertThat(change(sites, 4)).isEqualTo(REJECTED);

            fail(sites);
            assertThat(order(sites, 2)).isEqualTo(ACCEPTED);
            assertThat(change(sites, 5)).isEqualTo(REJECTED);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 9);

            restart(sites, 0, NEWER);
            long number = 6;
            for (int answer = change(sites, number); answer != CHANGED; answer = change(sites, number)) {
                assertThat(answer).isEqualTo(REJECTED);
                number++;
            }
            assertThat(order(sites, 3)).isEqualTo(REJECTED);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), 12);

            sites.process(0).kill();
            sites.start(0, OLDER);
            sites.await(() -> "the older binary halts", () -> !sites.process(0).isAlive());
            assertThat(sites.process(0).err()).contains("the log changes to logic version 2 at sequence")
                .contains("this build supports versions up to 1: nothing was applied");
            Journals.assertEqual(TestFlow.directories(sites, List.of(1, 2)), 12);
            sites.succeeded("the log changes to logic version 2", "sequence=");
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldOpenANewExchangeAtTheNewestVersionOnceEveryMemberHasJoined() {
        try (TestCluster sites = new TestCluster("initial")) {
            // The test client does not resend, so a pause must not cause an election.
            sites.set("timers.profile", "WAN").set("gray.pauseMs", "0").set("gray.commitMs", "0");
            sites.start(0);
            sites.start(1);
            final SiteConfig config = SiteConfig.load(sites.writeConfig(0));
            sites.await(() -> "both to wait", () -> statuses(config)
                .filter(status -> status.notReady().contains("a new exchange needs all its members")).count() == 2);
            new Standby(config).override("gamma is new too");
            sites.await(() -> "the wait for gamma",
                () -> statuses(config).anyMatch(status -> status.notReady().endsWith("waiting for gamma")));

            sites.awaitLeader();
            final CompletableFuture<?> early = CompletableFuture.supplyAsync(() -> venue(config), Suite.NEW_THREAD);
            assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> early.get(3, TimeUnit.SECONDS));

            sites.start(2);

            sites.await(() -> "the newest version", () -> statuses(config).filter(status ->
                status.notReady().isEmpty() && status.logicVersion() == status.maxLogicVersion()).count() == 3);
            sites.await(() -> "the end of the early query", early::isDone);
            assertThat(venue(config)).isNotEmpty();
            assertThat(change(sites, 1)).isEqualTo(CHANGED);
            sites.succeeded();
        }
    }

    private static List<byte[]> venue(final SiteConfig config) {
        final byte[] operator = ("1:" + TestCluster.OPERATOR_SECRET).getBytes(StandardCharsets.US_ASCII);
        try (StateClient state = new StateClient(config.sites(), Credentials.of(operator), config.host())) {
            return state.pages("venue", "");
        }
    }

    private static Stream<PeerStatus> statuses(final SiteConfig config) {
        return SiteStatuses.ask(config, config.host(), TimeUnit.SECONDS.toNanos(2)).values().stream();
    }

    private static void fail(final TestCluster sites) {
        final int leader = sites.awaitLeader();
        sites.process(leader).kill();
        sites.awaitLeader();
        start(sites, leader, leader == 0 ? OLDER : NEWER);
    }

    private static void restart(final TestCluster sites, final int site, final String... args) {
        sites.process(site).kill();
        start(sites, site, args);
    }

    private static void start(final TestCluster sites, final int site, final String... args) {
        sites.start(site, args);
        sites.awaitReady(site);
    }

    private int order(final TestCluster sites, final long number) {
        try (BareClient trader = connect(sites, "2:trader", TestFlow.TRADER)) {
            trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, number).limit(100)
                .quantity(NEW_RULE), TestFlow.TRADER, number);
            return template(trader.awaitNumbered(1).get(0));
        }
    }

    private int change(final TestCluster sites, final long number) {
        try (BareClient operator = connect(sites, "1:" + TestCluster.OPERATOR_SECRET, TestFlow.OPERATOR)) {
            operator.send(new ChangeLogicVersion().logicVersion(2), TestFlow.OPERATOR, number);
            final byte[] answer = operator.awaitNumbered(1).get(0);
            if (template(answer) == REJECTED) {
                assertThat(new CommandRejectedDecoder().wrapAndApplyHeader(
                    new UnsafeBuffer(answer), 0, new MessageHeaderDecoder()).reason())
                    .isEqualTo(Reason.LOGIC_VERSION_UNSUPPORTED);
            }
            return template(answer);
        }
    }

    private BareClient connect(final TestCluster sites, final String credentials, final int session) {
        final BareClient client = new BareClient(sites, "client-" + connections++, credentials);
        client.logon(session);
        client.awaitSignals(1);
        return client;
    }

    private static int template(final byte[] event) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(event), 0).templateId();
    }
}
