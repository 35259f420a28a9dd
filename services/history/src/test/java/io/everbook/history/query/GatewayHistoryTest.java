package io.everbook.history.query;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ExchangeListener;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.TradingSession;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Retention;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.ClientIds;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.HistoryWriter;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Queries through a real gateway, writer and SQLite. A gateway that has everything in memory is the reference. */
class GatewayHistoryTest extends GatewayFixture {
    private static final String BTC = "symbol=BTCUSDT&";
    private static final String OCO = BTC + "side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=110"
        + "&belowType=STOP_LOSS&belowStopPrice=90&listClientOrderId=";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    String url;
    private final HistoryConfig writerConfig = new HistoryConfig().partitionRecords(150);
    private HistoryWriter writer;
    private long clockMs;

    /** Takes an instrument, and bids for 3 at 100 for the command's account. */
    private record Bidder(ExtensionHost host) implements ExtensionFactory, Extension {
        private static final int ID = 100;
        private static final int OWN = 1;
        private static final int BID = 2;

        @Override
        public int id() {
            return ID;
        }

        @Override
        public Extension create(final ExtensionHost engine) {
            return new Bidder(engine);
        }

        @Override
        public Role roleFor(final int commandType) {
            return Role.SYSTEM;
        }

        @Override
        public Reason onCommand(final CommandView command) {
            return command.type() == OWN ? host.own(command.instrument(), false) : host.enterOrder(
                command.account(), command.instrument(), Side.BUY, 10_000, 300_000_000, TimeInForce.GTC, 1);
        }
    }

    String newDatabase() {
        return "jdbc:sqlite:" + directory.resolve("history.db");
    }

    @BeforeEach
    void chooseDatabase() {
        url = newDatabase();
    }

    @AfterEach
    void stopWriter() {
        CloseHelper.close(writer);
    }

    @Override
    protected EngineConfig engineConfig() {
        return EngineConfig.builder().spotRisk().extension("BIDDER", new Bidder(null)).conclude().amongSites();
    }

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().jsonLimits(0, 0);
    }

    @Override
    protected HttpRequest.Builder request(final String path) {
        return super.request(path).timeout(TIMEOUT);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRespondLikeMemoryFromIndexRanges() throws SQLException {
        served.administer(new SetFees().rates(100, 200));
        served.administer(new SetOrderLimits().instrument(1).feeInReceivedAsset(true));
        place(ANN, "side=SELL&type=LIMIT_MAKER&price=100&quantity=9&strategyId=7");
        Stream.of(BOB, ANN, BOB, BOB).forEach(id -> place(id, "side=BUY&type=MARKET&quoteOrderQty=100"));
        place(ANN, "side=BUY&type=TAKE_PROFIT_LIMIT&price=80&stopPrice=81&quantity=1");
        place(ANN, "side=SELL&type=STOP_LOSS&trailingDelta=100&quantity=1");
        place(ANN, "side=BUY&type=LIMIT&price=70&quantity=2&icebergQty=1&selfTradePreventionMode=EXPIRE_MAKER");
        Stream.of("a", "b").forEach(name -> ok(signed(ANN, "POST", "orderList/oco?" + OCO + name)));
        served.administer(new BustTrade().instrument(1).bust(3));
        served.administer(new BustTrade().instrument(1).correct(4, 10_001));
        ok(signed(ANN, "DELETE", "orderList?" + BTC + "listClientOrderId=a"));
        final String trade = own(ANN, "myTrades?" + BTC + "fromId=2");
        final List<String> paths = new ArrayList<>(List.of("allOrders?" + BTC + "orderId=1", "allOrderList?fromId=0",
            "myTrades?" + BTC + "fromId=0&limit=2", "myTrades?" + BTC + "orderId=" + numbers(trade, "orderId").get(0)));
        for (final String route : List.of("myTrades?" + BTC, "allOrders?" + BTC, "allOrderList?")) {
            final long timeMs = numbers(trade, "time").get(0);
            Stream.of("limit=99", "limit=2", "startTime=" + timeMs, "endTime=" + timeMs, "startTime=0&limit=1")
                .forEach(page -> paths.add(route + page));
        }
        final Supplier<List<String>> responses =
            () -> Stream.of(ANN, BOB).flatMap(id -> paths.stream().map(path -> ok(own(id, path)))).toList();
        final List<String> expected = responses.get();

        useDatabase();

        assertThat(responses.get()).containsExactlyElementsOf(expected);
        QueryPlans.requireIndexRanges(HistoryDatabase.of(url));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldShowAmendsAndPreventedMatchesOnlyToTheirSession() {
        final String order = BTC + "orderId="
            + numbers(place(ANN, "side=BUY&type=LIMIT&price=100&quantity=9&newClientOrderId=a"), "orderId").get(0);
        final String sell = "side=SELL&type=LIMIT&price=100&quantity=2&selfTradePreventionMode=";
        ok(signed(ANN, "PUT", "order/amend/keepPriority?" + order + "&newQty=8&newClientOrderId=b"));
        place(ANN, sell + "DECREMENT");
        final long second =
            numbers(signed(ANN, "PUT", "order/amend/keepPriority?" + order + "&newQty=5"), "executionId").get(0);
        place(ANN, sell + "EXPIRE_MAKER");
        assertThat(own(ANN, "order/amendments?" + order)).contains("-1020", "history database");
        useDatabase();

        assertThat(own(ANN, "order/amendments?" + order + "&limit=1")).containsOnlyOnce("origQty")
            .contains("'a','newClientOrderId':'b','origQty':'9.00000000','newQty':'8.00000000'");
        assertThat(own(ANN, "order/amendments?" + order + "&fromExecutionId=" + second)).containsOnlyOnce("origQty")
            .contains("'b','newClientOrderId':'b','origQty':'6.00000000','newQty':'5.00000000'");
        assertThat(own(ANN, "myPreventedMatches?" + order + "&limit=1"))
            .endsWith("'takerPreventedQuantity':'2.00000000','makerPreventedQuantity':'2.00000000'}]");
        final String byId = "myPreventedMatches?" + BTC + "preventedMatchId=2";
        assertThat(own(ANN, "myPreventedMatches?" + order + "&fromPreventedMatchId=2")).isEqualTo(own(ANN, byId))
            .contains("EXPIRE_MAKER", "'makerPreventedQuantity':'5.00000000'").doesNotContain("takerPrevented");
        assertThat(Stream.of(byId, "myPreventedMatches?" + order, "order/amendments?" + order,
            "order/amendments?" + BTC + "orderId=0").map(path -> own(BOB, path))).containsOnly("200 []");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGiveAnExtensionsOrdersToTheOwnerInBothProtocolsAndInTheHistory() {
        Stream.of(new SetFees().rates(1_000, 2_000), new ChangePolicy().extension("BIDDER"),
            ExtensionCommand.administrative(Bidder.ID, Bidder.OWN).instrument(1)).forEach(served::administer);
        final JsonClient stream = closedLater(JsonClient.loggedOn(served.gateway().jsonPort(), ANN, signers.get(ANN)));
        stream.send("{\"id\":1,\"method\":\"userDataStream.subscribe\"}", true);
        assertThat(next(stream)).contains("'subscriptionId':0");
        final FixClient fix = trader(ANN);
        place(BOB, "side=SELL&type=LIMIT&price=100&quantity=1");

        final String first = bidForAnn(fix);
        expect(fix, "150=F|11=" + first + "|14=1.00000000|151=2.00000000|851=2|12=0.200000");
        place(BOB, "side=SELL&type=LIMIT&price=100&quantity=1");
        expect(fix, "150=F|11=" + first + "|14=2.00000000|151=1.00000000|851=1|12=0.100000");
        expect(fix.send("AF", "584=all|585=7"), "150=I|11=" + first + "|39=1|911=1");
        expect(fix.send("F", "11=end|41=" + first + "|55=BTC/USDT|54=1|60=" + FixClient.now()),
            "150=4|11=end|41=" + first);
        final String second = bidForAnn(fix);
        assertThat(own(ANN, "openOrders?symbol=BTCUSDT")).containsOnlyOnce("'orderId'").contains(second);
        assertThat(own(BOB, "openOrders?symbol=BTCUSDT")).isEqualTo("200 []");
        assertThat(signed(BOB, "DELETE", "order?" + BTC + "origClientOrderId=" + second)).contains("-2011");
        assertThat(signed(ANN, "DELETE", "order?" + BTC + "origClientOrderId=" + second)).contains("'CANCELED'");
        expect(fix, "150=4|41=" + second);
        final String third = bidForAnn(fix);
        served.administer(new ChangeAccount().account(ANN).enabled(false));
        expect(fix, "150=4|11=" + third + "|58=KILL_SWITCH");

        assertThat(Stream.generate(() -> next(stream)).filter(event -> event.contains("executionReport")).limit(8))
            .zipSatisfy(List.of("'x':'NEW'", "'n':'0.200000'", "'n':'0.100000'", "'C':'" + first, "'c':'" + second,
                "'C':'" + second, "'c':'" + third, "KILL_SWITCH"), (event, text) -> assertThat(event).contains(text));
        final Supplier<List<String>> responses = () -> Stream.of("allOrders?", "myTrades?")
            .map(route -> ok(own(ANN, route + BTC + "startTime=0"))).toList();
        final List<String> expected = responses.get();
        assertThat(expected.get(0)).containsSubsequence(first, "CANCELED", second, "CANCELED", third, "CANCELED");
        assertThat(expected.get(1)).containsSubsequence("'commission':'0.200000'", "'commission':'0.100000'");
        useDatabase();
        assertThat(responses.get()).containsExactlyElementsOf(expected);
        assertThat(own(BOB, "allOrders?symbol=BTCUSDT")).doesNotContain(first, second, third);
    }

    /** Returns the ClOrdID. */
    private String bidForAnn(final FixClient fix) {
        served.administer(ExtensionCommand.administrative(Bidder.ID, Bidder.BID).instrument(1).account(ANN));
        final String report = expect(fix, "150=0|1=2|54=1|38=3.00000000|40=2|44=100.00|59=1");
        assertThat(report).doesNotContain("|58=");
        return FixClient.field(report, 11);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPageBeyondMemoryAndSeeTheLatestRecord() {
        useDatabase();
        final long first = numbers(place(ANN, "side=BUY&type=LIMIT&price=1&quantity=1&newClientOrderId=first"),
            "orderId").get(0);
        ok(signed(ANN, "POST", "orderList/oco?" + OCO + "old"));
        ok(signed(ANN, "DELETE", "openOrders?symbol=BTCUSDT"));
        final String status = ok(own(ANN, "order?" + BTC + "orderId=" + first));
        final Submitter ann = served.exchange().submitter(ANN);
        IntStream.range(0, 2_020).mapToObj(id -> ann.submit(crossing(id, 100))).toList()
            .forEach(CompletableFuture::join);
        place(BOB, "side=BUY&type=LIMIT&price=1&quantity=1");

        assertThat(all(id -> own(ANN, "myTrades?" + BTC + "limit=333&fromId=" + id), "id"))
            .isEqualTo(LongStream.range(2, 2_022).map(id -> id / 2).boxed().toList());
        assertThat(all(id -> get("aggTrades?" + BTC + "fromId=" + id), "a"))
            .isEqualTo(LongStream.rangeClosed(1, 1_010).boxed().toList());
        assertThat(all(id -> own(ANN, "allOrders?" + BTC + "orderId=" + id), "orderId")).hasSize(2_023);
        assertThat(own(ANN, "allOrderList?fromId=0")).contains("'old'", "ALL_DONE");
        assertThat(own(ANN, "order?" + BTC + "origClientOrderId=first")).isEqualTo(status);
        assertThat(own(BOB, "order?" + BTC + "orderId=" + first)).contains("-2013");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTradeButRefuseHistoryWhileTheDatabaseIsAbsentOrBehind() {
        restart(gatewayConfig().history(new HistorySettings(url).timeoutMs(200)));
        assertThat(own(ANN, "allOrders?symbol=BTCUSDT")).startsWith("503").contains("-1001", "History is unavailable");

        startWriter(served.exchange());
        writer.close();
        place(ANN, "side=BUY&type=LIMIT&price=1&quantity=1");

        assertThat(own(ANN, "allOrders?symbol=BTCUSDT")).startsWith("503").contains("-1001", "History is unavailable");
        assertThat(get("trades?symbol=BTCUSDT")).isEqualTo("200 []");
    }

    @Test
    void shouldHaveAFlatCandleForEachIntervalWithoutTrades() {
        tradeInThePast();
        final long nowMs = System.currentTimeMillis();
        for (final String page : List.of("&startTime=0", "&startTime=" + clockMs, "&endTime=" + clockMs, "")) {
            final List<String[]> rows = Stream.of(ok(get("klines?" + BTC + "interval=1m" + page)).split("\\[+")).skip(1)
                .map(row -> row.split(",")).toList();
            assertThat(rows).hasSize(500).anyMatch(row -> "0".equals(row[8]));
            for (int i = 1; i < rows.size(); i++) {
                assertThat(Long.parseLong(rows.get(i)[0])).isEqualTo(Long.parseLong(rows.get(i - 1)[6]) + 1);
                if ("0".equals(rows.get(i)[8])) {
                    assertThat(Arrays.copyOfRange(rows.get(i), 1, 6)).containsOnly(rows.get(i - 1)[4], "'0.00000000'");
                }
            }
            assertThat(Long.parseLong(rows.get(499)[6]) >= nowMs).isEqualTo(page.isEmpty());
        }
        assertThat(get("klines?" + BTC + "interval=1m&startTime=" + (nowMs + Candles.DAY))).isEqualTo("200 []");
        assertThat(get("klines?" + BTC + "interval=1M&endTime=1")).isEqualTo("200 []");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMissNoOrderOfAProgramThatPollsFromItsHighestId() {
        tradeInThePast();
        deleteOldRecords();
        restart(gatewayConfig().directory(directory.resolve("no-database")));
        pollFromHighestId();
        useDatabase();
        pollFromHighestId();
    }

    private void pollFromHighestId() {
        final Supplier<Long> enter =
            () -> numbers(place(ANN, "side=BUY&type=LIMIT&price=1&quantity=1"), "orderId").get(0);
        long highest = enter.get();
        for (int round = 0; round < 3; round++) {
            final List<Long> entered = Stream.generate(enter).limit(3).toList();
            ok(signed(ANN, "DELETE", "openOrders?symbol=BTCUSDT"));
            assertThat(numbers(ok(own(ANN, "allOrders?" + BTC + "orderId=" + (highest + 1))), "orderId"))
                .isEqualTo(entered);
            highest = entered.get(2);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepCandlesAndTickersAfterRetention() throws SQLException {
        tradeInThePast();
        final List<String> paths = new ArrayList<>(List.of("ticker/price?symbol=BTCUSDT", "trades?symbol=BTCUSDT"));
        for (final String interval : List.of("1s", "15m", "2h&timeZone=5:45", "1d&timeZone=-8", "1w&timeZone=5:45")) {
            final long middleMs = clockMs - 3 * Candles.HOUR;
            Stream.of("&endTime=" + clockMs, "&limit=1&endTime=" + (clockMs + Candles.DAY),
                "&limit=2&startTime=" + middleMs + "&endTime=" + clockMs, "&limit=3&endTime=" + middleMs)
                .forEach(page -> paths.add("uiKlines?" + BTC + "interval=" + interval + page));
        }
        final List<String> expected = paths.stream().map(path -> ok(get(path))).toList();
        startWriter(served.exchange());
        deleteOldRecords();
        useDatabase();

        assertThat(paths.stream().map(this::get)).containsExactlyElementsOf(expected);
        final long startNs = System.nanoTime();
        while (!get("ticker?" + BTC + "windowSize=7d").contains("'count':200")) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(TIMEOUT);
        }
        assertThat(own(ANN, "order?" + BTC + "origClientOrderId=n0")).contains("'FILLED'");
        assertThat(own(ANN, "order?" + BTC + "origClientOrderId=never")).contains("-2013");
        assertThat(reportedSides(clockMs - Candles.DAY) + reportedSides(clockMs)).isEqualTo(400);
    }

    private long reportedSides(final long dayMs) throws SQLException {
        final List<String> rows = new ArrayList<>();
        try (Connection connection = HistoryDatabase.of(url).connect()) {
            final DayReport day = new DayReport(connection, LocalDate.ofEpochDay(dayMs / Candles.DAY), ZoneOffset.UTC);
            final DayReport.Sink sink = cells -> rows.add(Arrays.toString(cells));
            day.trades(sink);
            day.balances(sink);
            day.fees(sink);
        }
        assertThat(rows).anyMatch(row -> row.startsWith("[3, 2, ") && row.endsWith(" 1000000.00000000]"));
        return rows.stream().filter(row -> row.contains("TRADED")).count();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefusePagesThatReachIntoAGap() {
        tradeInThePast();
        deleteOldRecords();
        restart(gatewayConfig().directory(directory.resolve("no-database")));
        Stream.of("BUY", "SELL").forEach(side -> place(ANN, "type=LIMIT&price=100&quantity=1&side=" + side));
        signers.put(4, served.addTrader(4));
        assertThat(own(4, "myTrades?symbol=BTCUSDT")).isEqualTo("200 []");
        final Supplier<List<String>> responses = () -> List.of(own(ANN, "myTrades?symbol=BTCUSDT"),
            own(ANN, "allOrders?" + BTC + "orderId=0"), get("aggTrades?" + BTC + "fromId=200"),
            get("klines?" + BTC + "interval=1h"));
        assertThat(responses.get()).allMatch(response -> response.contains("-2026"));

        useDatabase();
        assertThat(responses.get()).allMatch(response -> response.contains("-2026"));
        assertThat(numbers(own(ANN, "myTrades?" + BTC + "fromId=201"), "id")).containsExactly(201L, 201L);
        final long sinceMs = numbers(responses.get().get(0), "completeSince").get(0);
        assertThat(numbers(own(ANN, "myTrades?" + BTC + "startTime=" + sinceMs), "id")).containsExactly(201L, 201L);

        useDatabase(new HistorySettings(url).since(Instant.ofEpochMilli(sinceMs)));
        responses.get().forEach(GatewayHistoryTest::ok);
        assertThat(own(ANN, "myTrades?" + BTC + "startTime=0")).contains("-2026");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSayThatHistoryWasArchivedAndServeTheRest() {
        tradeInThePast();
        final String candles = "klines?" + BTC + "interval=15m&endTime=" + clockMs;
        final String expected = ok(get(candles));
        writerConfig.partitionRecords(300).retention(Duration.ofDays(1), directory.resolve("archive"));
        useDatabase();
        final long startNs = System.nanoTime();
        while (own(ANN, "myTrades?" + BTC + "fromId=1").startsWith("200")) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(TIMEOUT);
        }

        final List<String> refused = Stream.of("myTrades?fromId=1", "myTrades?startTime=0", "allOrders?orderId=0",
            "allOrders?endTime=" + clockMs).map(path -> own(ANN, path + "&symbol=BTCUSDT")).toList();
        assertThat(refused).allMatch(response -> response.contains("-2026") && response.contains("archived"));
        final List<Long> left = numbers(ok(own(ANN, "myTrades?symbol=BTCUSDT")), "id");
        assertThat(left).doesNotContain(1L).endsWith(200L);
        assertThat(numbers(ok(own(ANN, "myTrades?" + BTC + "fromId=199")), "id")).hasSize(4);
        final long sinceMs = numbers(refused.get(0), "completeSince").get(0);
        assertThat(numbers(ok(own(ANN, "myTrades?" + BTC + "startTime=" + sinceMs)), "id"))
            .containsAll(left.subList(2, left.size()));
        assertThat(get(candles)).isEqualTo(expected);
    }

    /** Replaces the exchange with one that had 200 trades around a midnight three days ago. */
    private void tradeInThePast() {
        served.close();
        directory = directory.resolve("old");
        clockMs = (System.currentTimeMillis() / Candles.DAY - 3) * Candles.DAY - 9 * Candles.HOUR;
        final Random random = new Random(1);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(engineConfig()).clock(() -> TimeUnit.MILLISECONDS.toNanos(clockMs)).conclude())) {
            Stream.of(SandboxMarket.market(), SandboxMarket.trader(ANN), SandboxMarket.trader(BOB))
                .flatMap(List::stream)
                .forEach(exchange.logon(SandboxMarket.OPERATOR, new ExchangeListener() { })::submit);
            final TradingSession ann = exchange.logon(ANN, new ExchangeListener() { });
            for (int id = 0; id < 400; id += 2) {
                clockMs += random.nextInt(700_000);
                final long price = 10_000 + random.nextInt(1_000);
                ann.submit(crossing(id, price));
                ann.submit(crossing(id + 1, price));
            }
        }
        restart(gatewayConfig());
        for (final int id : List.of(ANN, BOB)) {
            final NewKey key = NewKey.pair();
            served.administer(SandboxMarket.key(id, SandboxMarket.KEY, key));
            signers.put(id, new Signer(key));
        }
    }

    private void deleteOldRecords() {
        stopWriter();
        served.close();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(engineConfig()).retention(new Retention(TimeUnit.HOURS.toNanos(1), 1, true)).conclude())) {
            exchange.snapshot().join();
        }
    }

    final void useDatabase() {
        useDatabase(new HistorySettings(url));
    }

    /** The first such gateway has no checkpoint. */
    private void useDatabase(final HistorySettings settings) {
        stopWriter();
        restart(gatewayConfig().directory(directory.resolve("second")).history(settings.timeoutMs(60_000)));
        startWriter(served.exchange());
    }

    private void startWriter(final EmbeddedExchange exchange) {
        writer = HistoryWriter.launch(writerConfig.database(HistoryDatabase.of(url)).acceptGap(true)
            .directory(directory.resolve("writer")), exchange);
        assertThat(writer.awaitReady()).isTrue();
    }

    private static NewOrder crossing(final int id, final long price) {
        return new NewOrder().instrument(1).clientOrderId(ClientIds.of("n" + id))
            .side(id % 2 == 0 ? Side.BUY : Side.SELL).limit(price).quantity(SandboxMarket.LOT);
    }

    private String place(final int trader, final String terms) {
        return ok(signed(trader, "POST", "order?" + BTC + terms));
    }

    final String own(final int trader, final String path) {
        return signed(trader, "GET", path);
    }

    private String signed(final int trader, final String method, final String path) {
        return call(trader, method, path.split("\\?")[0], path.split("\\?")[1] + "&recvWindow=60000");
    }

    private static String ok(final String response) {
        assertThat(response).startsWith("200");
        return response;
    }

    private static List<Long> all(final LongFunction<String> pageFrom, final String field) {
        final List<Long> ids = new ArrayList<>();
        long next = 0;
        while (ids.addAll(numbers(ok(pageFrom.apply(next)), field))) {
            next = ids.get(ids.size() - 1) + 1;
        }
        return ids;
    }

    private static List<Long> numbers(final String response, final String field) {
        return Pattern.compile("'" + field + "':'?(\\d+)").matcher(response).results()
            .map(found -> Long.valueOf(found.group(1))).toList();
    }
}
