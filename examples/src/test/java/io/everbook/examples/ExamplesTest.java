package io.everbook.examples;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.NewOrder;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.site.ReaderKind;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testkit.PolicyCheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Runs the examples that need no cluster, and checks the output that the manual quotes. */
@Timeout(120)
class ExamplesTest {
    private static final Path ROOT = Path.of(System.getProperty("everbook.root"));

    @TempDir
    private Path directory;
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTradeInDecimalsAndFindTheOrdersAfterARestart() throws Exception {
        final Path file = Files.writeString(directory.resolve("properties"), "site.dir=" + directory.resolve("data"));

        assertQuoted("start/embed.md", Output.of(FirstTrade::main, file),
            "bought 0.020 at 50000.25", "left at the best offer: 0.010");
        assertThat(Output.of(FirstTrade::main, file)).endsWith("left at the best offer: 0.020");
    }

    @Test
    void shouldTradeAndRecoverTheBook() throws Exception {
        assertQuoted("integrate/direct.md", Output.of(DirectTrade::main, directory),
            "BUY 20 at 10005", "SELL 20 at 10005", "left at the best offer: 10");
        assertQuoted("integrate/direct.md", Output.of(DirectTrade::main, directory),
            "BUY 10 at 10005", "SELL 10 at 10005", "left at the best offer: 0");
    }

    @Test
    void shouldEnterEveryOrderOfABatch() throws Exception {
        assertThat(Output.of(BatchOrders::main, directory)).containsExactly("refused: 0, bid levels: 20");
    }

    @Test
    void shouldRejectTheOrderThatExceedsTheExposureLimit() throws Exception {
        assertQuoted("integrate/policies.md", Output.of(ExposureLimit::main, directory),
            "buy 60: accepted", "buy 50: RISK_REFUSED", "buy 40: accepted");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLimitTheValueOfAnOrderOnceASpotExchangeHasSwitchedToTheCheck() {
        new PolicyCheck(EngineConfig.builder().namedPolicy("risk", "SPOT_1M").conclude()).commands(500).run();
        final NewOrder buy = new NewOrder().instrument(7).account(2).side(Side.BUY).limit(1_000);
        try (EmbeddedExchange exchange = open(EngineConfig.builder().spotRisk())) {
            List.of(new DefineParticipant().participant(2), new DefineSession().newSession(2).participant(2),
                new DefineAccount().account(2).participant(2), new DefineInstrument().instrument(7),
                new ChangeInstrumentRules().instrument(7).assets(2, 1),
                new AdjustBalance().account(2).asset(1).deposit(9_000_000))
                .forEach(command -> assertThat(reason(exchange, 1, command)).isEqualTo(Reason.NONE));
            assertThat(reason(exchange, 2, buy.quantity(1_001))).isEqualTo(Reason.NONE);
            exchange.call(EmbeddedExchange::snapshot).join().join();
        }
        final EngineConfig.Builder later = EngineConfig.builder().spotRisk().namedPolicy("laterRisk", "SPOT_1M");
        try (EmbeddedExchange exchange = open(later)) {
            assertThat(reason(exchange, 1, new ChangePolicy().risk("SPOT_1M"))).isEqualTo(Reason.NONE);
            assertThat(reason(exchange, 2, buy.quantity(1_000))).isEqualTo(Reason.NONE);
        }
        try (EmbeddedExchange exchange = open(later)) {
            assertThat(exchange.reserved(2, 1)).isEqualTo(2_001_000);
            assertThat(reason(exchange, 2, buy.quantity(1_001))).isEqualTo(Reason.RISK_REFUSED);
        }
        assertThat(warnings).isEmpty();
    }

    private EmbeddedExchange open(final EngineConfig.Builder engine) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(engine.conclude())
            .messages(warnings::add).conclude());
    }

    private static Reason reason(final EmbeddedExchange exchange, final int session, final Command<?> command) {
        return exchange.submitter(session).submit(command).join().reason();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCheckTheExtensionAndBookABlockTrade() throws Exception {
        assertQuoted("integrate/extensions.md", Output.of(BlockTradeExchange::main, directory),
            "proposed: account 2 buys 500 at 1002", "accepted: account 2 buys 500 at 1002",
            "account 2 has 500 gold and 498499 USD");
    }

    @Test
    void shouldCreditAndPayOnceAcrossRestarts() throws Exception {
        assertQuoted("integrate/wallet.md", Output.of(WalletService::main, directory),
            "balance after the deposits: 1000", "paid 300 to alice-at-her-bank", "balance after the withdrawal: 695");

        Files.writeString(directory.resolve("bank/statement.csv"), "tx-1,5,1,1000\ntx-2,5,1,50\ntx-3,5,1,9", APPEND);
        assertThat(Output.of(WalletService::main, directory))
            .containsExactly("balance after the deposits: 745", "balance after the withdrawal: 745");
    }

    @Test
    void shouldReadOnlyACompletePriceAndDateItByItsFile() throws Exception {
        final FilePrices source = new FilePrices(directory.resolve("price"), 3, 1);
        Files.setLastModifiedTime(Files.writeString(source.file(), "50000.26\r\n"), FileTime.fromMillis(7_000));
        assertThat(source.latest()).containsExactly(new PriceEntry(3, 500_003, 0, 7_000_000_000L));
        Files.writeString(source.file(), "50");
        assertThatThrownBy(source::latest).hasMessageContaining("one complete line");
    }

    @Test
    void shouldFindTheFeePolicyByName() {
        new PolicyCheck(EngineConfig.builder().spotRisk().namedPolicy("fees", "MIN5").conclude()).commands(500).run();
        assertThat(new MinimumFee().fees().due(1_000, 100)).isEqualTo(5);
        assertThat(new MinimumFee().fees().due(1_000, 100_000)).isEqualTo(100);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPrintEachTradeOfTheJournalOnce() throws Exception {
        Output.of(DirectTrade::main, directory);
        final Path journal = directory.resolve("journal");

        assertQuoted("integrate/feeds.md", Output.of(JournalTrades::main, journal), "trade 1: 20 at 10005");
        assertThat(Output.of(JournalTrades::main, journal)).isEmpty();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLookUpAnOrder() throws Exception {
        Output.of(DirectTrade::main, directory);

        assertQuoted("integrate/feeds.md", Output.of(OrderLookup::main, directory, 8), "PARTIALLY_FILLED 20 of 30");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPrintBestPricesUntilTheFeedStops() throws Exception {
        Output.of(DirectTrade::main, directory);
        final String driver = directory.resolve("driver").toString();
        final Readers readers = Readers.launch(ReadersConfig.builder().kinds(Set.of(ReaderKind.MARKET_DATA))
            .journal(directory.resolve("journal")).directory(directory.resolve("readers")).aeronDirectory(driver)
            .conclude());
        try (Output output = new Output()) {
            final CompletableFuture<Void> program = output.start(BestPrices::main, driver);
            try (readers) {
                output.await(program, "instrument 7: bid none, offer 10005");
            }
            // The subscriber either becomes stale or throws because the media driver has gone.
            program.exceptionally(failure -> null).get();
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTradeThroughAGatewayByFixAndJson() throws Exception {
        try (SandboxExchange exchange = new SandboxExchange(
            directory, SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0), System.err::println)) {
            final Path key = Files.writeString(directory.resolve("2.pem"), exchange.addTrader(2).pem());
            final NewKey password = NewKey.secret();
            exchange.administer(SandboxMarket.key(2, SandboxMarket.PASSWORD, password));

            assertThat(Output.of(FixOrder::main, exchange.gateway().fixPort(), password.own(), directory.resolve("s")))
                .singleElement().asString().contains("|35=8|", "|150=0|", "|55=BTC/USDT|");
            assertThat(Output.of(JsonOrder::main, "http://127.0.0.1:" + exchange.gateway().jsonPort(), key))
                .satisfiesExactly(placed -> assertThat(placed).contains("\"status\":\"NEW\""),
                    cancelled -> assertThat(cancelled).contains("\"status\":\"CANCELED\""));
        }
    }

    private static void assertQuoted(final String page, final List<String> printed, final String... expected) {
        assertThat(printed).containsExactly(expected);
        assertThat(ROOT.resolve("docs").resolve(page)).content(UTF_8).contains(expected);
    }
}
