package io.everbook.console;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.SetName;
import io.everbook.api.TradingSession;
import io.everbook.api.Transfer;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.protocol.Beacon;
import io.everbook.testing.Suite;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** An embedded exchange writes the journal in a site's directory. */
class PerpetualsConsoleTest {
    private static final long NOW_NS = 1_700_000_000_000_000_000L;
    private static final EventListener STRICT = new EventListener() {
        @Override
        public void onCommandRejected(final CommandRejectedDecoder event) {
            throw new AssertionError(event.reason() + " for template " + event.commandTemplate());
        }
    };

    private final TestCluster sites = new TestCluster("perpetuals-console").set("engine.risk", "SPOT");
    private final SiteConfig beforeRegistration = SiteConfig.load(sites.writeConfig(0));
    private final SiteConfig site = SiteConfig.load(sites.set("engine.extensions", Perpetuals.NAME).writeConfig(0));
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private long timeNs = NOW_NS;
    private TradingSession trader;
    private TradingSession prices;

    @AfterEach
    void close() {
        sites.succeeded();
        sites.close();
    }

    @Test
    void shouldReportAFailedExtension() {
        final ClusterView cluster = cluster(Map.of("extensionFailed1", 0L, "extensionFailed100", 1L));
        new SiteMetrics(registry, () -> cluster).register();

        assertThat(HealthWarnings.of(cluster, List.of()).toString()).contains("Extension 100 has failed")
            .doesNotContain("Extension 1 ");
        assertThat(MoneyHealthTest.values(registry, "everbook_extension_failed")).containsExactly(0.0, 1.0);
    }

    @Test
    void shouldReportAnUnplannedAuction() {
        final ClusterView cluster = cluster(Map.of("unplannedAuction7", 1L));
        new SiteMetrics(registry, () -> cluster).register();

        assertThat(HealthWarnings.of(cluster, List.of()).toString()).contains("Instrument 7 is in an auction");
        assertThat(MoneyHealthTest.values(registry, "everbook_unplanned_auction")).containsExactly(1.0);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFollowMarketsLiquidationsAndPositions() {
        final ClusterView cluster = cluster(Map.of("extensionFailed1", 0L));
        try (EmbeddedExchange exchange = open()) {
            liquidate(exchange);
            try (PerpetualsFollower all = follower(cluster, PerpetualsDetail.POSITIONS);
                PerpetualsFollower markets = follower(cluster, PerpetualsDetail.MARKETS)) {
                new PerpetualMetrics(registry, all::panel).register();
                sites.await(() -> all.panel().toString(), () -> all.panel().sequence() == exchange.sequence());

                assertThat(MoneyHealthTest.values(registry, "everbook_perpetual_mark_price")).containsExactly(92.0);
                assertThat(all.panel().concerns()).isEmpty();
                assertThat(all.panel().liquidations()).extracting(each -> each.quantity() + " at " + each.price())
                    .containsExactly("-1.0 at 92.00");
                assertThat(all.positions("Short")).isEqualTo(all.positions("12"))
                    .extracting(each -> each.size() + " gains " + each.unrealised())
                    .containsExactly("-1.0 gains 8.000");
                assertThat(all.positions("9999999999")).isEmpty();
                assertThat(markets.positions("12")).isNull();

                timeNs += TimeUnit.SECONDS.toNanos(20);
                exchange.poll();
                sites.await(() -> all.panel().toString(), () -> all.panel().sequence() == exchange.sequence());
                assertThat(MoneyHealthTest.values(registry, "everbook_perpetual_priced")).containsExactly(0.0);
                assertThat(all.panel().concerns().toList().toString()).contains("ABC-PERP has no index price");
            }
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportADeficitUntilTheFundHasPaidIt() {
        final ClusterView cluster = cluster(Map.of("extensionFailed1", 0L));
        try (EmbeddedExchange exchange = open();
            PerpetualsFollower follower = follower(cluster, PerpetualsDetail.MARKETS)) {
            new PerpetualMetrics(registry, follower::panel).register();
            final TradingSession operator = openPositions(exchange);
            operator.submit(new Transfer().requestId(new UUID(1, 1)).fromAccount(13)
                .toAccount(Perpetuals.FUND_ACCOUNT).asset(1).amount(100_000));
            operator.submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.CANCEL_ONLY));
            lowerIndex(exchange, 8_000);
            sites.await(() -> follower.panel().toString(), () -> follower.panel().sequence() == exchange.sequence());

            assertThat(values("negative_equity", "withdrawals_suspended", "fund_paid_total"))
                .containsExactly(9.0, 1.0, 0.0);
            assertThat(follower.panel().concerns().toList().toString())
                .contains("negative equity of 9.000", "are suspended");

            operator.submit(new ChangeInstrumentState().instrument(1).state(InstrumentState.CONTINUOUS));
            lowerIndex(exchange, 8_000);
            sites.await(() -> follower.panel().toString(), () -> follower.panel().sequence() == exchange.sequence());

            assertThat(values("negative_equity", "withdrawals_suspended", "fund_paid_total", "fund_limit"))
                .containsExactly(0.0, 0.0, 9.0, 500.0);
            assertThat(follower.panel().concerns()).isEmpty();
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFollowAnExtensionThatWasRegisteredAfterTheConsoleStarted() {
        try (EmbeddedExchange exchange = open()) {
            liquidate(exchange);
            try (PerpetualsReplica replica = new PerpetualsReplica(site.directory(), beforeRegistration.engine())) {
                assertThat(replica.markets()).extracting(each -> each.instrument()).containsExactly("ABC-PERP");
            }
        }
    }

    private EmbeddedExchange open() {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(site.directory())
            .engine(site.engine()).blockSize(1 << 20).clock(() -> timeNs).conclude());
    }

    private List<Double> values(final String... metrics) {
        return Stream.of(metrics).map(metric -> "everbook_perpetual_" + metric.replace("_total", ""))
            .flatMap(name -> MoneyHealthTest.values(registry, name).stream()).toList();
    }

    private void liquidate(final EmbeddedExchange exchange) {
        openPositions(exchange);
        trader.submit(order(13, Side.BUY, 9_200));
        exchange.snapshot().join();
        lowerIndex(exchange, 9_200);
    }

    private TradingSession openPositions(final EmbeddedExchange exchange) {
        final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, STRICT);
        for (int version = site.engine().logicVersion() + 1; version <= MatchingEngine.LOGIC_VERSION; version++) {
            operator.submit(new ChangeLogicVersion().logicVersion(version));
        }
        definitions().forEach(operator::submit);
        trader = exchange.logon(2, STRICT);
        prices = exchange.logon(3, STRICT);
        prices.submit(PerpetualCommands.setPrices(0, new PriceEntry(1, 10_000, 0, timeNs)));
        orders().forEach(trader::submit);
        return operator;
    }

    private void lowerIndex(final EmbeddedExchange exchange, final long index) {
        timeNs += TimeUnit.SECONDS.toNanos(2);
        prices.submit(PerpetualCommands.setPrices(0, new PriceEntry(1, index, 0, timeNs)));
        for (int records = 0; records < 10; records++) {
            exchange.poll();
        }
    }

    private static List<Command<?>> definitions() {
        final List<Command<?>> all = new ArrayList<>(List.of(
            new ChangePolicy().extension(Perpetuals.NAME), new DefineParticipant().participant(2),
            new DefineSession().newSession(2).participant(2),
            new DefineSession().newSession(3).participant(1).trader(false).prices(true),
            new DefineInstrument().instrument(1).priceRange(1, 100_000),
            new ChangeInstrumentTerms().instrument(1).decimals(2, 1, 1, 3),
            new ChangeInstrumentRules().instrument(1).assets(2, 1),
            new SetName().kind(NameKind.INSTRUMENT).id(1).name("ABC-PERP"),
            PerpetualCommands.definePerpetual(1, PerpetualSettings.builder().tier(0, 50_000, 10).maxPosition(1_000)
                .quorum(1).markMode(MarkMode.INDEX).graceMs(0).build())));
        for (int account = 11; account <= 13; account++) {
            all.add(new DefineAccount().account(account).participant(2));
            all.add(new AdjustBalance().account(account).asset(1).deposit(account == 11 ? 11_000 : 1_000_000));
        }
        all.add(new SetName().kind(NameKind.ACCOUNT).id(12).name("Short"));
        return all;
    }

    private static List<Command<?>> orders() {
        return List.of(PerpetualCommands.setLeverage(11, 1, 10), order(11, Side.BUY, 10_000),
            order(12, Side.SELL, 10_000));
    }

    private static NewOrder order(final int account, final Side side, final long price) {
        return new NewOrder().instrument(1).clientOrderId(0, account).account(account).side(side).limit(price)
            .quantity(10);
    }

    private PerpetualsFollower follower(final ClusterView cluster, final PerpetualsDetail detail) {
        return new PerpetualsFollower(List.of(site), () -> cluster, detail);
    }

    private ClusterView cluster(final Map<String, Long> figures) {
        return new ClusterView(site, Map.of(0, new PeerStatus(
            1, 0, "alpha", Beacon.LEADER, 0, 9, 0, 0, 0, 0, NOW_NS, 0, 7, 7, true, false, 0, "", "", figures)));
    }
}
