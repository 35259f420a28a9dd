package io.everbook.gateway.futures;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.Epoch;
import io.everbook.api.KeyRight;
import io.everbook.api.NewOrder;
import io.everbook.api.SetOrderLimits;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class FuturesApiTest extends FuturesFixture {
    private static final String BID = "POST v1/order side=BUY&type=LIMIT&price=99&quantity=1";
    private static final String STOP =
        "POST v1/algoOrder algoType=CONDITIONAL&type=STOP&side=SELL&quantity=1&price=120&triggerPrice=95";
    private static final String TRAIL =
        "POST v1/algoOrder algoType=CONDITIONAL&type=TRAILING_STOP_MARKET&side=SELL&quantity=1&callbackRate=";
    private static final String CLOSE = "POST v1/algoOrder algoType=CONDITIONAL&type=STOP_MARKET&side=SELL"
        + "&triggerPrice=95&workingType=MARK_PRICE&closePosition=true";

    @Test
    void shouldKeepPerpetualsAndSpotSymbolsApart() {
        final JsonClient stream = userStream();
        accepted(ANN, BID + "&newClientOrderId=future");
        order(ANN, "side=BUY&type=LIMIT&price=99&quantity=1&newClientOrderId=spot");

        assertThat(Stream.generate(() -> next(stream)).filter(event -> event.contains("executionReport")).findFirst()
            .orElseThrow()).contains("'c':'spot'");
        assertThat(List.of(get("exchangeInfo"), get("ticker/24hr"), call(ANN, "GET", "openOrders", ""),
            call(ANN, "GET", "/sapi/v1/asset/tradeFee", ""), call(ANN, "GET", "/sapi/v1/asset/assetDetail", ""),
            call(ANN, "GET", "account", "")))
            .allSatisfy(response -> assertThat(response).startsWith("200 ").doesNotContain(PAIR));
        assertThat(List.of(get("/fapi/v1/exchangeInfo"), get("/fapi/v1/ticker/24hr"),
            call(ANN, "GET", "/fapi/v1/openOrders", "")))
            .allSatisfy(response -> assertThat(values("symbol", response)).containsExactly(PAIR));
        assertThat(List.of(get("depth?symbol=" + PERPETUAL), get("ticker/price?symbols=" + PERPETUAL),
            get("/fapi/v1/depth?symbol=BTCUSDT"),
            call(ANN, "POST", "order", "side=BUY&type=MARKET&quantity=1&symbol=" + PERPETUAL),
            call(ANN, "POST", "/fapi/v1/order", "side=BUY&type=MARKET&quantity=1&symbol=BTCUSDT")))
            .allSatisfy(response -> assertThat(response).contains("-1121"));
        refused("DELETE v1/order origClientOrderId=spot", "-2011");
        assertThat(call(ANN, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=future")).contains("-2011");
        assertThat(get("/fapi/v1/exchangeInfo")).contains("'baseAsset':'BTC','quoteAsset':'USDC'");
    }

    @Test
    void shouldEnterAnOrderOnceAndReportItsPosition() {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=2");
        assertThat(accepted(ANN, "POST v1/leverage leverage=20")).contains("'maxNotionalValue':'5000.000000'");
        accepted(ANN, BID + "&newClientOrderId=a");
        refused("PUT v1/order origClientOrderId=a&side=SELL&price=100&quantity=3", "side is BUY");
        assertThat(accepted(ANN, "PUT v1/order origClientOrderId=a&side=BUY&price=100&quantity=3"))
            .contains("PARTIALLY_FILLED", "'avgPrice':'100'", "'executedQty':'2.00000000'");
        assertThat(accepted(ANN, "DELETE v1/order origClientOrderId=a")).contains("CANCELED");
        refused(BID + "&newClientOrderId=a", "Duplicate order sent");
        refused("PUT v1/order origClientOrderId=a&side=BUY&price=100&quantity=3", "-2013");
        mark(110);

        assertThat(accepted(BOB, "GET v3/positionRisk")).contains("'positionAmt':'-2.00000000','entryPrice':'100'",
            "'notional':'-220.000000','unRealizedProfit':'-20.000000'", "'maintMargin':'5.5'");
        assertThat(call(ANN, "GET", "/fapi/v3/balance", "")).contains("'walletBalance':'1000.000000'",
            "'marginBalance':'1020.000000'", "'availableBalance':'1009.000000','maxWithdrawAmount':'1000.000000'");
        assertThat(values("cum", futures(ANN, "GET v1/leverageBracket"))).containsExactly("0", "125");
        assertThat(accepted(ANN, "GET v1/adlQuantile"))
            .contains("'ahead':0,'behind':0,'adlQuantile':{'LONG':0,'SHORT':0,'BOTH':4}");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCancelPlainAndConditionalOrdersSeparately() {
        accepted(ANN, STOP + "&clientAlgoId=mark&workingType=MARK_PRICE");
        accepted(ANN, STOP + "&clientAlgoId=last");
        final Submitter ann = served.exchange().submitter(ANN);
        IntStream.rangeClosed(0, CancelAll.BATCH).mapToObj(i -> ann.submit(new NewOrder().instrument(INSTRUMENT)
            .clientOrderId("n" + i).side(Side.BUY).limit(5_000).quantity(100_000))).toList()
            .forEach(result -> assertThat(result.join().reason()).isEqualTo(Reason.NONE));

        accepted(ANN, "DELETE v1/allOpenOrders");
        assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
        assertThat(values("workingType", futures(ANN, "GET v1/openAlgoOrders")))
            .containsExactly("MARK_PRICE", "CONTRACT_PRICE");

        mark(95);
        accepted(ANN, "DELETE v1/algoOpenOrders");
        assertThat(values("clientOrderId", futures(ANN, "GET v1/openOrders"))).containsExactly("mark");
        assertThat(values("algoStatus", futures(ANN, "GET v1/allAlgoOrders limit=2")))
            .containsExactlyInAnyOrder("TRIGGERED", "CANCELED");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldCloseTheWholePositionOverSeveralPricesAndExpireTheTakeProfit() {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=3");
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=1");
        accepted(ANN, CLOSE + "&clientAlgoId=old");
        assertThat(accepted(ANN, CLOSE + "&clientAlgoId=loss&timeInForce=GTE_GTC"))
            .contains("'clientAlgoId':'loss'", "'closePosition':true", "'reduceOnly':true", "'quantity':'0.00000000'");
        accepted(ANN, CLOSE.replace("STOP", "TAKE_PROFIT").replace("95", "110") + "&clientAlgoId=profit");
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=2");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=95&quantity=1");

        mark(95);
        for (final String gateway : List.of("gateway", "other")) {
            assertThat(futures(ANN, "GET v1/algoOrder clientAlgoId=loss")).contains("'algoStatus':'NEW'",
                "'closePosition':true", "'quantity':'3.00000000'", "'executedQty':'1.00000000'");
            assertThat(values("clientAlgoId", futures(ANN, "GET v1/openAlgoOrders"))).containsExactly("loss", "profit");
            assertThat(futures(ANN, "GET v1/openOrders")).isEqualTo("200 []");
            restart(gatewayConfig().directory(directory.resolve(gateway)));
        }
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=94&quantity=5");
        mark(94);

        assertThat(values("algoStatus", futures(ANN, "GET v1/allAlgoOrders")))
            .containsExactly("CANCELED", "FINISHED", "EXPIRED");
        assertThat(futures(ANN, "GET v1/order origClientOrderId=loss"))
            .contains("'closePosition':true", "'status':'FILLED'", "'origQty':'3.00000000'");
        assertThat(futures(ANN, "GET v3/positionRisk")).isEqualTo("200 []");
    }

    @Test
    void shouldTrailTheMarkOrTheLastPrice() {
        final String onMark = TRAIL + "2.5&workingType=MARK_PRICE&activatePrice=104&clientAlgoId=mark";
        assertThat(accepted(ANN, onMark))
            .contains("'callbackRate':'2.50','activatePrice':'104.00'", "'orderType':'TRAILING_STOP_MARKET'");
        accepted(ANN, TRAIL + "1&clientAlgoId=last");
        IntStream.of(96, 108, 106).forEach(this::mark);
        refused(onMark, "Duplicate order sent");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=105&quantity=1");
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=103&quantity=2");
        assertThat(values("algoStatus", futures(ANN, "GET v1/allAlgoOrders"))).containsExactly("NEW", "NEW");

        mark(105);
        assertThat(values("algoStatus", futures(ANN, "GET v1/allAlgoOrders"))).containsExactly("FINISHED", "NEW");
        accepted(ANN, "POST v1/order side=SELL&type=MARKET&quantity=1");
        assertThat(futures(ANN, "GET v1/order origClientOrderId=last")).contains("FILLED", "'priceRate':'1.00'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag(Suite.MEDIUM)
    void shouldFindOnlyTheSessionsOwnStopWithoutASymbol(final boolean hasTwoPerpetuals) {
        if (hasTwoPerpetuals) {
            list(4, "ETH-PERP");
        }
        final String route = "/fapi/v1/algoOrder";
        final String byId = "algoId=" + values("algoId", accepted(ANN, STOP)).get(0);
        accepted(ANN, STOP + "&clientAlgoId=stop");
        order(ANN, "side=BUY&type=LIMIT&price=99&quantity=1&newClientOrderId=spot");

        assertThat(values("algoId", futures(ANN, "GET v1/openAlgoOrders " + byId))).hasSize(1);
        assertThat(List.of(call(BOB, "DELETE", route, byId), call(ANN, "DELETE", route, "clientAlgoId=spot")))
            .allMatch(response -> response.contains("-2011"));
        assertThat(List.of(call(BOB, "GET", route, byId), call(ANN, "GET", route, "clientAlgoId=spot")))
            .allMatch(response -> response.contains("-2013"));
        for (final String target : List.of(byId, "clientAlgoId=stop")) {
            assertThat(call(ANN, "GET", route, target)).contains("'symbol':'BTCUSDC'", "'algoStatus':'NEW'");
            assertThat(call(ANN, "DELETE", route, target)).contains("CANCELED", "'code':'200','msg':'success'");
            assertThat(call(ANN, "DELETE", route, target)).contains("-2011");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMoveMarginOnceForAnIdWhateverTheTimestamp() {
        final String move = "POST v1/positionMargin type=1&amount=5&clientTranId=";
        accepted(ANN, "POST v1/marginType marginType=ISOLATED");
        refused(move + "a", "-4054");
        accepted(ANN, BID + "&newClientOrderId=a");

        accepted(ANN, move + "a");
        accepted(ANN, move + "b");
        for (final String gateway : List.of("gateway", "other")) {
            restart(gatewayConfig().directory(directory.resolve(gateway)));
            refused(move + "a", "same clientTranId");
        }
        assertThat(values("isolatedWallet", futures(ANN, "GET v3/positionRisk"))).containsExactly("109.000000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseOrdersWithBinancesCodes() {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=99&quantity=1");
        refused(BID + "&timeInForce=GTX", "-5022");
        refused(BID + "&reduceOnly=true", "ReduceOnly Order is rejected");
        refused(BID + "&positionSide=LONG", "-4061");
        refused(BID + "&priceMatch=QUEUE", "-1104");
        refused(BID.replace("quantity=1", "quantity=20"), "-2019");
        refused(BID.replace("quantity=1", "quantity=2000"), "-2027");
        refused(BID.replace("LIMIT", "STOP"), "-4120");
        refused(STOP + "&closePosition=true", "-4136");
        refused(BID + "&closePosition=true", "-4136");
        refused(TRAIL + "1&closePosition=true", "-4136");
        Stream.of("0", "100", "42949673.96").forEach(rate -> refused(TRAIL + rate, "from 0.01 to 99.99"));
        refused(TRAIL + "0.001", "not a multiple of 0.01");
        refused(TRAIL + "1&activatePrice=99", "-2021");
        refused(TRAIL.replace("SELL", "BUY") + "1&activationPrice=101", "-2021");
        refused(TRAIL + "1&triggerPrice=95", "-1104");
        refused("POST v1/multiAssetsMargin multiAssetsMargin=true", "quote asset");
        refused(CLOSE + "&quantity=1", "must not be sent with closePosition");
        refused(STOP + "&timeInForce=GTE_GTC", "ReduceOnly Order is rejected");
        refused(CLOSE, "ReduceOnly Order is rejected");
        refused(STOP.replace("SELL", "BUY") + "&workingType=MARK_PRICE", "-2021");
        assertThat(call(ANN, "POST", "/fapi/v1/positionSide/dual", "dualSidePosition=true")).contains("Hedge mode");
        assertThat(futures(ANN, "GET v1/allOrders")).isEqualTo("200 []");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldChangeMarginOnlyAsTheRulesAllow() {
        refused("POST v1/leverage leverage=21", "-4028");
        refused("POST v1/leverage leverage=4294967297", "-4028");
        refused("POST v1/marginType marginType=CROSSED", "-4046");
        refused("POST v1/positionMargin type=1&amount=5", "-4049");
        accepted(ANN, "POST v1/marginType marginType=ISOLATED");
        accepted(ANN, "POST v1/leverage leverage=10");
        refused("POST v1/positionMargin type=1&amount=5", "-4054");
        accepted(ANN, BID.replace("99", "100"));
        refused("POST v1/marginType marginType=CROSSED", "-4047");
        accepted(BOB, "POST v1/order side=SELL&type=MARKET&quantity=1");
        refused("POST v1/marginType marginType=CROSSED", "-4048");
        refused("POST v1/leverage leverage=1", "-2028");
        refused("POST v1/positionMargin type=1&amount=-5", "-4055");
        refused("POST v1/positionMargin type=1&amount=991", "-4050");
        accepted(ANN, "POST v1/positionMargin type=1&amount=5");
        refused("POST v1/positionMargin type=2&amount=6", "-4051");
        final JsonClient stream = userStream();
        accepted(ANN, "POST v1/positionMargin type=2&amount=2");

        assertThat(next(stream)).contains("outboundAccountPosition", "'a':'USDC','f':'987.000000'");
        assertThat(call(ANN, "GET", "/fapi/v3/account", "")).contains("'walletBalance':'1000.000000'",
            "'crossWalletBalance':'987.000000'", "'isolatedWallet':'13.000000'");
    }

    @Test
    void shouldLetAReadOnlyKeyChangeNothing() {
        final NewKey key = NewKey.pair();
        signers.put(ANN, new Signer(key));
        served.administer(SandboxMarket.key(ANN, SandboxMarket.KEY, key).rights(KeyRight.DROP_COPY));
        mark(101);

        Stream.of(BID, STOP, "PUT v1/order", "DELETE v1/order", "DELETE v1/algoOrder", "DELETE v1/allOpenOrders",
            "DELETE v1/algoOpenOrders", "POST v1/leverage", "POST v1/marginType", "POST v1/positionMargin",
            "POST v1/batchOrders", "PUT v1/batchOrders", "DELETE v1/batchOrders")
            .forEach(request -> refused(request, "read-only"));
        assertThat(ask(socket("/ws-fapi/v1"), "order.cancel", "orderId=1&")).contains("read-only");
        Stream.of("GET v2/positionRisk", "GET v1/income", "GET v1/forceOrders").forEach(query -> accepted(ANN, query));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldMoveMarginOnceForARequestThatIsRepeatedAtAnyGateway() {
        final long sentMs = System.currentTimeMillis();
        final String move = "POST v1/positionMargin type=1&amount=5&recvWindow=60000&timestamp=";
        accepted(ANN, "POST v1/marginType marginType=ISOLATED");
        refused(move + sentMs, "-4054");
        accepted(ANN, BID);

        accepted(ANN, move + sentMs);
        refused(move + sentMs, "Duplicate request");
        accepted(ANN, move + (sentMs - 1));
        for (final String gateway : List.of("gateway", "other")) {
            restart(gatewayConfig().directory(directory.resolve(gateway)));
            refused(move + sentMs, "Duplicate request");
        }
        assertThat(values("isolatedWallet", futures(ANN, "GET v3/positionRisk"))).containsExactly("109.000000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldListVoidReportsAndSettleOrdersInDoubtAfterAPromotion() throws IOException {
        accepted(BOB, "POST v1/order side=BUY&type=LIMIT&price=50&quantity=1&newClientOrderId=kept");
        accepted(BOB, STOP + "&clientAlgoId=stop");
        accepted(BOB, "DELETE v1/algoOrder clientAlgoId=stop");
        final long kept = served.exchange().call(EmbeddedExchange::sequence).join();
        payFundingAndLiquidate();
        accepted(ANN, BID + "&newClientOrderId=lost");
        served.close();
        JournalCuts.promote(directory, kept, Epoch.SITES);
        restart(gatewayConfig());

        assertThat(futures(BOB, BID + "&newClientOrderId=kept")).contains("Duplicate order sent", "'price':'50.00'");
        assertThat(futures(BOB, STOP + "&clientAlgoId=stop")).contains("Duplicate order sent", "CANCELED");
        refused("GET v1/order origClientOrderId=lost", "-2013");
        Stream.of("GET v1/income", "GET v1/forceOrders", "GET v1/userTrades", "GET v3/positionRisk")
            .forEach(query -> assertThat(futures(ANN, query)).as(query).isEqualTo("200 []"));
        final String voided = call(ANN, "GET", "/fapi/v1/voidedReports", "");
        assertThat(values("clientOrderId", voided)).hasSize(3).contains("lost")
            .anyMatch(name -> name.startsWith("liquidation-"));
        assertThat(values("price", voided)).containsExactly("100.00", "91.00");
        assertThat(values("clientOrderId", call(BOB, "GET", "/fapi/v1/voidedReports", ""))).hasSize(2)
            .doesNotContainAnyElementsOf(values("clientOrderId", voided));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldPublishTheLimitOfStopsAndAnAuction() {
        assertThat(get("/fapi/v1/exchangeInfo")).contains("'status':'TRADING'", "'MAX_NUM_ALGO_ORDERS','limit':200}");
        served.administer(new SetOrderLimits().instrument(INSTRUMENT).maxParkedOrders(1));
        served.administer(new ChangeInstrumentState().instrument(INSTRUMENT).state(InstrumentState.OPENING_AUCTION));

        accepted(ANN, STOP);
        refused(STOP, "-4045,'msg':'Reach max stop order limit.'");
        assertThat(get("/fapi/v1/exchangeInfo"))
            .contains("'status':'TRADING','state':'OPENING_AUCTION'", "'MAX_NUM_ALGO_ORDERS','limit':1}");
        restart(gatewayConfig().jsonAuctionStatuses(true));
        assertThat(values("status", get("/fapi/v1/exchangeInfo"))).containsExactly("PENDING_TRADING");
        restart(gatewayConfig().jsonAuctionStatuses(true).jsonPairNames(false));
        assertThat(values("status", get("/fapi/v1/exchangeInfo"))).containsExactly("AUCTION_MATCH");
    }

    @Test
    void shouldCancelWhileEngineTimeIsAhead() {
        accepted(ANN, "POST v1/order side=BUY&type=LIMIT&price=99&quantity=1&newClientOrderId=a");
        accepted(ANN, "POST v1/order side=BUY&type=LIMIT&price=98&quantity=1");
        setClockError(Duration.ofHours(8));

        accepted(ANN, "DELETE v1/order origClientOrderId=a");
        accepted(ANN, "DELETE v1/allOpenOrders");
        assertThat(accepted(ANN, "GET v1/openOrders")).isEqualTo("200 []");
    }

    @Test
    void shouldCarryOutEachPartOfABatchInItsOrderAndOnce() {
        final String first = bid("a", 99);

        assertThat(values("(?:status|code)", batch("POST", first, bid("b", 9_000), first, "{}", bid("c", 98))))
            .containsExactly("NEW", "-2019", "-2010", "NEW", "-1102", "NEW");
        assertThat(values("price", batch("PUT", bid("a", 97).replace("newClient", "origClient")
            .replace("'type':'LIMIT',", "")))).containsExactly("97.00");
        assertThat(values("(?:status|code)", futures(ANN, "DELETE v1/batchOrders origClientOrderIdList="
            + encode("['c','b']")))).containsExactly("CANCELED", "-2011");
        assertThat(values("clientOrderId", futures(ANN, "GET v1/openOrders"))).containsExactly("a");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRefuseAWholeBatchThatIsMalformedOrBeyondALimit() {
        restart(gatewayConfig().jsonLimits(0, 2));
        final String order = bid("a", 99);

        assertThat(batch("POST", order, order, order, order, order, order)).contains("has 6 elements");
        assertThat(batch("POST", order, order, order)).contains("Too many new orders");
        restart(gatewayConfig());
        assertThat(batch("POST", order, "7")).contains("must be an array of objects");
        assertThat(batch("POST", order, "{")).contains("is not valid JSON");
        assertThat(batch("POST", order.replace("}", ",'price':1}"))).contains("'price' was sent twice");
        refused("DELETE v1/batchOrders", "Either 'orderIdList'");
        assertThat(futures(ANN, "GET v1/allOrders")).isEqualTo("200 []");
    }

    @Test
    void shouldTradeOverTheWebSocketApi() {
        final JsonClient line = socket("/ws-fapi/v1");

        assertThat(ask(line, "order.place", "newClientOrderId=a&price=99&quantity=1&side=BUY&type=LIMIT&"))
            .contains("'status':'NEW'", "'symbol':'BTCUSDC'");
        assertThat(ask(line, "order.cancel", "origClientOrderId=a&")).contains("'status':'CANCELED'");
        assertThat(ask(line, "orderList.place", "")).contains("-1020");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepCandlesOfTheMarkThatOpenAtThePreviousClose() {
        IntStream.of(104, 97, 101).forEach(this::mark);
        setClockError(Duration.ofDays(62));
        mark(102);

        for (final String gateway : List.of("gateway", "other")) {
            restart(gatewayConfig().directory(directory.resolve(gateway)));
            assertThat(get("/fapi/v1/markPriceKlines?interval=1M&symbol=" + PAIR)).contains("'104.00','97.00'",
                "'101.00','101.00','101.00','101.00'", "'101.00','102.00','101.00','102.00'");
        }
    }

    private static String bid(final String name, final int price) {
        return "{'symbol':'BTCUSDC','side':'BUY','type':'LIMIT','quantity':1,'price':'" + price
            + "','newClientOrderId':'" + name + "'}";
    }

    private String batch(final String method, final String... orders) {
        return call(ANN, method, "/fapi/v1/batchOrders", "batchOrders=" + encode('[' + String.join(",", orders) + ']'));
    }

    private static String encode(final String json) {
        return URLEncoder.encode(json.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    private String ask(final JsonClient line, final String method, final String more) {
        final String params = Stream.of((more + "apiKey=" + ANN + ".api&recvWindow=60000&symbol=" + PAIR + "&timestamp="
            + System.currentTimeMillis()).split("&")).sorted().collect(Collectors.joining("&"));
        line.send(JsonClient.request("1", method, params + "&signature=" + signers.get(ANN).sign(params)), true);
        return next(line);
    }

    private JsonClient userStream() {
        final JsonClient stream = socket("/ws-api/v3");
        final String params = "apiKey=" + ANN + ".api&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        stream.send(JsonClient.request("1", "userDataStream.subscribe.signature",
            params + "&signature=" + signers.get(ANN).sign(params)), true);
        assertThat(next(stream)).contains("subscriptionId");
        return stream;
    }

    private void refused(final String request, final String text) {
        assertThat(futures(ANN, request)).as(request).startsWith("4").contains(text);
    }
}
