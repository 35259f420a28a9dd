package io.everbook.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Market-maker protection, countdowns and JSON's cancel-on-disconnect, as a customer uses them. */
class ProtectionsTest extends FuturesFixture {
    private static final String BTC = "symbol=BTCUSDT";
    private static final String BID = "side=BUY&type=LIMIT&price=100&quantity=1";
    private static final String STOP =
        "POST v1/algoOrder algoType=CONDITIONAL&side=SELL&type=STOP_MARKET&triggerPrice=90&quantity=0.1";
    private static final String ARMED = "297=0|58=ARMED limit=0.00100000 windowMs=600000 executed=0.00000000";
    private static final String TERMS = "qtyLimit=0.5&windowTimeInMilliseconds=600000";

    @Test
    @Tag(Suite.MEDIUM)
    void shouldProtectOrdersAndQuotesOverFixAndResendTheReportsAfterARestart() {
        final FixClient ann = trader(ANN);
        expect(ann.send("a", "649=q|55=BTC/USDT"), "35=AI|649=q|297=0|58=OFF");
        expect(ann.send("a", "55=BTC/USDT|9100=0.001|9101=600000"), ARMED);
        expect(ann.send("D", FixClient.order("near", 1, "100")), "150=0");
        expect(ann.send("D", FixClient.order("far", 1, "99")), "150=0");
        expect(ann.send("i", "117=q|301=0|296=1|302=1|304=1|295=1|299=1|55=BTC/USDT|133=200|135=0.001"), "150=0");

        order(BOB, "side=SELL&type=MARKET&quantity=0.001");
        expect(ann, "11=near|150=F");
        expect(ann, "35=AI|34=8|55=BTC/USDT|297=6");
        expect(ann, "11=far|150=4|58=MARKET_MAKER_PROTECTION");
        expect(ann, "11=q|150=4|58=MARKET_MAKER_PROTECTION");
        expect(ann.send("D", FixClient.order("late", 1, "99")), "150=8|58=MARKET_MAKER_PROTECTION");

        restartElsewhere();
        final FixClient again = line(ANN, "EVERBOOK").next(8).logOn(signers.get(ANN), "");
        expect(again, "35=A|34=12");
        expect(again.send("2", "7=3|16=3"), "35=AI|43=Y|" + ARMED);
        expect(again.send("a", "55=BTC/USDT"),
            "297=6|58=TRIGGERED limit=0.00100000 windowMs=600000 executed=0.00100000");
        expect(again.send("a", "55=BTC/USDT|9102=Y"), ARMED);
        expect(again.send("D", FixClient.order("next", 1, "99")), "150=0");
    }

    @Test
    void shouldNameWhatIsWrongWithARequestAndChangeNothing() {
        final FixClient ann = trader(ANN);
        Map.of("9100=1", "9101", "9101=5", "9100", "9100=-0.00000001|9101=5", "9100", "9102=N", "9102",
            "9102=Y|9100=1", "9102", "1=2|9100=1|9101=5", "tag 1 ").forEach((fields, cause) -> assertThat(
                FixClient.field(expect(ann.send("a", "55=BTC/USDT|" + fields), "35=AI|297=5"), 58)).contains(cause));
        expect(ann.send("a", "55=NONE"), "55=NONE|297=5|58=unknown Symbol (55)");
        Map.of("qtyLimit=1", "'windowTime", "qtyLimit=1&windowTimeInMilliseconds=0", "from 1 to",
            "qtyLimit=-0.00000001", "'qtyLimit'", TERMS + "&deltaLimit=1", "deltaLimit").forEach((params, cause) ->
                assertThat(call(ANN, "POST", "mmpSet", BTC + '&' + params)).startsWith("400 ").contains(cause));
        assertThat(futures(ANN, "POST v1/countdownCancelAll countdownTime=-1")).startsWith("400 ");
        assertThat(ask(loggedOn(ANN), "session.cancelOnDisconnect", "timeout=999")).contains("from 1000 to");
        assertThat(call(ANN, "GET", "mmp", BTC)).contains("'status':'OFF'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldProtectSpotOrdersOverJson() {
        final JsonClient ann = loggedOn(ANN);
        order(ANN, BID);
        assertThat(ask(ann, "mmp.set", BTC + '&' + TERMS)).contains("'status':'ARMED'");
        ask(ann, "userDataStream.subscribe", "returnRateLimits=false");

        order(BOB, "side=SELL&type=MARKET&quantity=0.6");
        await(() -> next(ann), "'e':'mmpTriggered'");
        await(() -> next(ann), "'endReason':'MARKET_MAKER_PROTECTION'");
        assertThat(order(ANN, BID)).contains("'code':-2010", "mmpReset");
        assertThat(call(ANN, "GET", "mmp", BTC)).contains("'status':'TRIGGERED'", "'executedQty':'0.60000000'");
        assertThat(call(ANN, "POST", "mmpReset", BTC)).contains("'status':'ARMED'", "'qtyLimit':'0.50000000'");
        assertThat(order(ANN, BID)).startsWith("200 ");
        assertThat(call(ANN, "POST", "mmpSet", BTC + "&qtyLimit=0")).contains("'status':'OFF'");
    }

    @Test
    void shouldProtectFuturesOrdersAndLetThePositionBeClosed() {
        final JsonClient stream =
            socket("/private/ws?listenKey=" + values("listenKey", call(ANN, "POST", "/fapi/v1/listenKey", "")).get(0));
        accepted(ANN, "POST v1/mmpSet " + TERMS);
        accepted(ANN, "POST v1/order " + BID);
        accepted(ANN, STOP);

        accepted(BOB, "POST v1/order side=SELL&type=MARKET&quantity=0.6");
        await(() -> next(stream).replaceFirst("'E':\\d+,", ""), "'e':'MMP_TRIGGERED','s':'BTCUSDC','q':'0.60000000'");
        assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
        assertThat(values("algoStatus", futures(ANN, "GET v1/openAlgoOrders"))).containsExactly("NEW");
        assertThat(futures(ANN, "POST v1/order " + BID)).startsWith("400 ").contains("MARKET_MAKER_PROTECTION");
        accepted(ANN, "POST v1/order side=SELL&type=LIMIT&price=101&quantity=0.6&reduceOnly=true");
        accepted(ANN, "POST v1/mmpReset");
        accepted(ANN, "POST v1/order " + BID);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRenewACountdownThroughAnotherGatewayAndEndItWithoutEither() {
        order(ANN, BID);
        accepted(ANN, "POST v1/order " + BID);
        accepted(ANN, STOP);
        assertThat(futures(ANN, "POST v1/countdownCancelAll countdownTime=600000"))
            .isEqualTo("200 {'symbol':'BTCUSDC-PERP','countdownTime':'600000'}");
        restartElsewhere();
        accepted(ANN, "POST v1/countdownCancelAll countdownTime=1200000");
        restartElsewhere();

        setClockError(Duration.ofMinutes(11));
        assertThat(futures(ANN, "GET v1/openOrders")).contains("'NEW'");
        setClockError(Duration.ofMinutes(21));
        assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
        assertThat(futures(ANN, "GET v1/openAlgoOrders")).contains("'NEW'");
        assertThat(openOrders(ANN)).contains("'NEW'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCancelOnlyWhenTheLastConnectionThatAskedForItIsLost() {
        final JsonClient staying = protectedSocket(BOB, 2_000);
        order(BOB, BID);
        protectedSocket(BOB, 2_000).close();
        final JsonClient leaving = protectedSocket(ANN, 2_500);
        loggedOn(ANN);
        order(ANN, BID);
        accepted(ANN, "POST v1/order " + BID);

        leaving.close();
        await(() -> ask(staying, "mmp.status", BTC) + openOrders(ANN), "200 []");
        assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
        assertThat(openOrders(BOB)).contains("'NEW'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCancelWhenAConnectionStopsRespondingToPings() {
        final JsonClient responding = protectedSocket(BOB, 2_000);
        final CompletableFuture<String> reading = CompletableFuture.supplyAsync(responding::receive, Suite.NEW_THREAD);
        order(BOB, BID);
        protectedSocket(ANN, 2_500);
        order(ANN, BID);

        await(() -> openOrders(ANN), "200 []");
        assertThat(openOrders(BOB)).contains("'NEW'");
        assertThat(reading).isNotDone();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCancelAfterTheLossOfTheGatewayOnlyForASessionThatStillAsksForIt() {
        final int released = BOB + 1;
        signers.put(released, served.addTrader(released));
        loggedOn(released);
        protectedSocket(ANN, 600_000);
        assertThat(ask(protectedSocket(BOB, 600_000), "session.cancelOnDisconnect", "timeout=0"))
            .contains("'timeout':0");
        IntStream.of(ANN, BOB, released).forEach(trader -> order(trader, BID));

        served.gateway().close();
        restartElsewhere();
        assertThat(openOrders(ANN)).contains("'NEW'");
        setClockError(Duration.ofMinutes(13));
        assertThat(openOrders(ANN)).isEqualTo("200 []");
        assertThat(List.of(openOrders(BOB), openOrders(released))).allMatch(orders -> orders.contains("'NEW'"));
    }

    /** The next gateway has no checkpoint. */
    private void restartElsewhere() {
        final int port = reserveFixPort();
        restart(SandboxMarket.gatewayConfig(directory.resolve("gateway-" + port), port, 0));
    }

    private String openOrders(final int trader) {
        return call(trader, "GET", "openOrders", BTC);
    }

    private JsonClient loggedOn(final int trader) {
        return closedLater(JsonClient.loggedOn(served.gateway().jsonPort(), trader, signers.get(trader)));
    }

    private JsonClient protectedSocket(final int trader, final int timeoutMs) {
        final JsonClient socket = loggedOn(trader);
        assertThat(ask(socket, "session.cancelOnDisconnect", "timeout=" + timeoutMs))
            .contains("'result':{'timeout':" + timeoutMs + '}');
        return socket;
    }

    private static String ask(final JsonClient socket, final String method, final String params) {
        socket.send(JsonClient.request(
            "1", method, params + "&recvWindow=60000&timestamp=" + System.currentTimeMillis()), true);
        return next(socket);
    }
}
