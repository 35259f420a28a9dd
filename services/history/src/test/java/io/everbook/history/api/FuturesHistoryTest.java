package io.everbook.history.api;

import io.everbook.api.ChangePolicy;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetFees;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.history.HistoryConfig;
import io.everbook.history.HistoryDatabase;
import io.everbook.history.HistoryWriter;
import io.everbook.protocol.Audience;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class FuturesHistoryTest extends FuturesFixture {
    /** Command 1 takes the spot instrument, and command 2 books a trade in it. */
    private record Cross(ExtensionHost host) implements ExtensionFactory, Extension {
        @Override
        public int id() {
            return 100;
        }

        @Override
        public Extension create(final ExtensionHost engine) {
            return new Cross(engine);
        }

        @Override
        public Role roleFor(final int commandType) {
            return Role.SYSTEM;
        }

        @Override
        public Reason onCommand(final CommandView command) {
            if (command.type() == 1) {
                return host.own(1, false);
            }
            host.publish(Audience.ACCOUNT, 1, ANN, 1);
            return host.bookTrade(ANN, BOB, 1, 10_000, 100_000_000, 1);
        }
    }

    @Override
    protected EngineConfig engineConfig() {
        return PerpetualScript.engine().extension("CROSS", new Cross(null)).conclude().amongSites();
    }

    @Test
    void shouldListTheSpotTradesOfAnExtensionAmongThoseOfTheSession() {
        served.administer(new ChangePolicy().extension("CROSS"));
        served.administer(ExtensionCommand.administrative(100, 1));
        for (int i = 0; i < 2; i++) {
            served.administer(ExtensionCommand.administrative(100, 2));
            call(BOB, "POST", "order", "symbol=BTCUSDT&side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=1");
            call(ANN, "POST", "order", "symbol=BTCUSDT&side=BUY&type=MARKET&quantity=1");
        }
        final String all = spotTrades(ANN, "");
        final String ofOrder = "&orderId=" + values("orderId", all).get(0);

        withDatabase(() -> {
            assertThat(spotTrades(ANN, "")).isEqualTo(all);
            assertThat(values("id", spotTrades(ANN, "&limit=2"))).containsExactly("3", "4");
            assertThat(values("id", spotTrades(ANN, "&limit=2&fromId=2"))).containsExactly("2", "3");
            assertThat(values("id", spotTrades(ANN, ofOrder))).containsExactly("1");
            assertThat(spotTrades(BOB, ofOrder)).isEqualTo("200 []");
        });
    }

    private String spotTrades(final int trader, final String more) {
        return call(trader, "GET", "myTrades", "symbol=BTCUSDT" + more);
    }

    @Test
    void shouldGiveTheSamePagesFromMemoryFromACheckpointAndFromTheDatabase() {
        payFundingAndLiquidate();
        accepted(ANN, "POST v1/algoOrder algoType=CONDITIONAL&type=STOP_MARKET&side=SELL&quantity=1&triggerPrice=50"
            + "&workingType=MARK_PRICE&reduceOnly=true");
        final String funding = futures(ANN, "GET v1/income incomeType=FUNDING_FEE");
        final String endTime = values("fundingTime", get("/fapi/v1/fundingRate?limit=1")).get(0);

        assertThat(values("income", funding)).isNotEmpty().allMatch(amount -> amount.startsWith("-0."));
        assertThat(values("income", futures(BOB, "GET v1/income incomeType=REALIZED_PNL")))
            .containsExactly("18.000000");
        assertThat(values("realizedPnl", futures(ANN, "GET v1/userTrades"))).containsExactly("0.000000", "-18.000000");
        assertThat(values("avgPrice", futures(ANN, "GET v1/forceOrders autoCloseType=LIQUIDATION")))
            .containsExactly("91");
        assertThat(futures(ANN, "GET v1/forceOrders autoCloseType=ADL")).isEqualTo("200 []");
        assertThat(values("fundingRate", get("/fapi/v1/fundingRate?limit=1"))).containsExactly("0.0000100000");
        final String forced = values("orderId", futures(ANN, "GET v1/forceOrders")).get(0);
        assertThat(values("clientOrderId", futures(ANN, "GET v1/allOrders"))).hasSize(2)
            .endsWith("autoclose-" + forced);
        assertThat(values("status", futures(ANN, "GET v1/order origClientOrderId=autoclose-" + forced)))
            .containsExactly("FILLED");
        assertThat(futures(BOB, "GET v1/order orderId=" + forced)).contains("-2013");
        assertThat(futures(ANN, "GET v1/order origClientOrderId=adl_autoclose-" + forced)).contains("-2013");
        final List<String> pages = pages(endTime);

        restart(gatewayConfig());
        assertThat(pages(endTime)).isEqualTo(pages);

        withDatabase(() -> assertThat(pages(endTime)).isEqualTo(pages));
    }

    @Test
    void shouldFindAForcedOrderInTheDatabaseOnceMemoryHasLostIt() {
        payFundingAndLiquidate();
        final String forced = values("orderId", futures(ANN, "GET v1/forceOrders")).get(0);
        final String order = accepted(ANN, "GET v1/order orderId=" + forced);
        final Submitter ann = served.exchange().submitter(ANN);
        IntStream.rangeClosed(0, SessionOrderCache.KEPT).mapToObj(i -> ann.submit(new NewOrder().instrument(1)
            .clientOrderId("n" + i).side(Side.BUY).limit(1).quantity(1_000).timeInForce(TimeInForce.IOC))).toList()
            .forEach(CompletableFuture::join);

        withDatabase(() -> {
            assertThat(futures(ANN, "GET v1/order orderId=" + forced)).isEqualTo(order);
            assertThat(futures(ANN, "GET v1/order origClientOrderId=autoclose-" + forced)).isEqualTo(order);
            assertThat(futures(BOB, "GET v1/order orderId=" + forced)).contains("-2013");
        });
    }

    @Test
    void shouldReadEveryRowWhenMoreThanAPageHaveOneTime() {
        final int trades = 1_100;
        served.administer(new SetFees().instrument(INSTRUMENT).rates(0, 1_000));
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=100&quantity=2");
        accepted(ANN, "POST v1/order side=SELL&type=MARKET&quantity=2");
        final String stop = "algoId=" + values("algoId", accepted(BOB, "POST v1/algoOrder algoType=CONDITIONAL"
            + "&type=TRAILING_STOP_MARKET&side=SELL&quantity=1&callbackRate=9&activatePrice=120")).get(0);
        accepted(BOB, "DELETE v1/algoOrder " + stop);
        final String cancelled = call(BOB, "GET", "/fapi/v1/algoOrder", stop);
        final Submitter bob = served.exchange().submitter(BOB);
        IntStream.range(0, trades).mapToObj(i -> bob.submit(new NewOrder().instrument(INSTRUMENT)
            .clientOrderId("n" + i).side(Side.SELL).limit(10_100).quantity(100_000))).toList()
            .forEach(result -> assertThat(result.join().reason()).isEqualTo(Reason.NONE));
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=1.1");

        final List<String> rows = allIncome(true);
        assertThat(values("time", futures(ANN, "GET v1/income limit=1000")).stream().distinct()).hasSize(1);
        assertThat(rows).hasSize(1 + 2 * trades).doesNotHaveDuplicates().isEqualTo(allIncome(false));
        assertThat(futures(ANN, "GET v1/income page=0")).contains("must be from 1");
        assertThat(call(BOB, "GET", "/fapi/v1/algoOrder", stop)).contains("-2026");
        withDatabase(() -> {
            assertThat(rows).isEqualTo(allIncome(true)).isEqualTo(allIncome(false));
            assertThat(call(BOB, "GET", "/fapi/v1/algoOrder", stop)).isEqualTo(cancelled);
        });
    }

    /** An odd limit separates the profit of a trade from its fee, which has the same id. */
    private List<String> allIncome(final boolean isForward) {
        final List<String> rows = new ArrayList<>();
        for (int page = 1; page <= 4; page++) {
            final String response =
                accepted(ANN, "GET v1/income limit=999&page=" + page + (isForward ? "&startTime=0" : ""));
            rows.addAll(isForward ? rows.size() : 0,
                Pattern.compile("\\{.*?}").matcher(response).results().map(MatchResult::group).toList());
        }
        return rows;
    }

    @Test
    void shouldStoreOrdersThatTheEngineSizesAndParksAgain() {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=3");
        final NewOrderList bracket = new NewOrderList().instrument(INSTRUMENT).bracket(
            new OrderLeg().clientOrderId("entry").side(Side.BUY).limit(10_000).quantity(500_000_000),
            new OrderLeg().clientOrderId("exit").side(Side.SELL).marketIfTouched(11_000));
        SandboxMarket.require(bracket, served.exchange().submitter(ANN).submit(bracket).join().reason());
        accepted(ANN, "POST v1/algoOrder algoType=CONDITIONAL&type=STOP_MARKET&side=SELL&triggerPrice=95"
            + "&workingType=MARK_PRICE&closePosition=true");
        accepted(BOB, "POST v1/order side=SELL&type=MARKET&quantity=1");
        accepted(ANN, "DELETE v1/order origClientOrderId=entry");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=95&quantity=1");
        mark(95);
        accepted(ANN, "DELETE v1/algoOpenOrders");
        final String orders = futures(ANN, "GET v1/allAlgoOrders");

        assertThat(values("closePosition", orders)).containsExactly("false", "true");
        assertThat(values("quantity", orders)).containsExactly("4.00000000", "4.00000000");
        assertThat(values("executedQty", orders)).containsExactly("0.00000000", "1.00000000");
        withDatabase(() -> assertThat(futures(ANN, "GET v1/allAlgoOrders")).isEqualTo(orders));
    }

    @Test
    void shouldLeaveListsOfPerpetualsOutOfTheSpotApi() {
        enterList(1, "spot");
        enterList(INSTRUMENT, "future");
        checkLists();

        withDatabase(this::checkLists);
    }

    private void enterList(final int instrument, final String name) {
        final NewOrderList list = new NewOrderList().instrument(instrument).oto(
            new OrderLeg().clientOrderId(name).side(Side.BUY).limit(9_000).quantity(100_000),
            new OrderLeg().clientOrderId(name + "-exit").side(Side.SELL).limit(11_000).quantity(100_000));
        SandboxMarket.require(list, served.exchange().submitter(ANN).submit(list).join().reason());
    }

    private void checkLists() {
        assertThat(values("listClientOrderId", call(ANN, "GET", "allOrderList", "limit=1"))).containsExactly("spot");
        assertThat(values("listClientOrderId", call(ANN, "GET", "allOrderList", "fromId=0"))).containsExactly("spot");
        assertThat(call(ANN, "GET", "orderList", "origClientOrderId=spot")).startsWith("200 ");
        assertThat(call(ANN, "GET", "orderList", "origClientOrderId=future")).contains("-2013");
    }

    private void withDatabase(final Runnable check) {
        final String database = "jdbc:sqlite:" + directory.resolve("history.db");
        restart(gatewayConfig().history(new HistorySettings(database).timeoutMs(60_000)));
        try (HistoryWriter writer = HistoryWriter.launch(new HistoryConfig().directory(directory.resolve("writer"))
            .database(HistoryDatabase.of(database)), served.exchange())) {
            assertThat(writer.awaitSequence(1, Duration.ofMinutes(1))).isTrue();
            check.run();
        }
    }

    private List<String> pages(final String endTime) {
        final Stream<String> own = Stream.of("income", "userTrades", "forceOrders", "allOrders", "allAlgoOrders",
            "forceOrders page=2", "allOrders limit=1", "allOrders orderId=1&limit=1", "allOrders startTime=1")
            .map(route -> accepted(ANN, "GET v1/" + route));
        return Stream.concat(own, Stream.of("", "&limit=1&page=2", "&limit=1&page=2&startTime=0")
            .map(more -> get("/fapi/v1/fundingRate?endTime=" + endTime + more))).toList();
    }
}
