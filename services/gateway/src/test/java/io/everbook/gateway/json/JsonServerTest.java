package io.everbook.gateway.json;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.SetOrderLimits;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class JsonServerTest extends GatewayFixture {
    private static final String OFFER = "side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=2";

    @Test
    void shouldReportWhetherTheMinimumNotionalAppliesToMarketOrders() {
        assertThat(get("exchangeInfo?symbol=BTCUSDT")).contains("'applyMinToMarket':false");
        served.administer(new SetOrderLimits().instrument(1).minimumsOnMarket(true));
        served.administer(new ChangeInstrumentRules().instrument(1).assets(1, 3).minNotional(5_000_000));
        order(ANN, OFFER);

        assertThat(get("exchangeInfo?symbol=BTCUSDT")).contains("'minNotional':'5.000000','applyMinToMarket':true");
        assertThat(order(BOB, "side=BUY&type=MARKET&quoteOrderQty=4")).contains("Filter failure: NOTIONAL");
    }

    @Test
    void shouldTradeAndTellOrdersTradesAndBalancesExactly() {
        assertThat(get("exchangeInfo?symbol=BTCUSDT"))
            .contains("'status':'TRADING'", "'tickSize':'0.01'", "'stepSize':'0.00001000'");
        assertThat(order(ANN, OFFER + "&newClientOrderId=a%22%3Cb%3E")).contains("200 ", "'status':'NEW'", "a\\'<b>");
        assertThat(order(BOB, "side=BUY&type=MARKET&quoteOrderQty=50")).contains("'status':'FILLED'",
            "'executedQty':'0.50000000'", "'fills':[{'price':'100.00','qty':'0.50000000','commission':'0.000000'");

        assertThat(call(ANN, "GET", "openOrders", "symbol=BTCUSDT")).contains("'status':'PARTIALLY_FILLED'");
        assertThat(call(ANN, "GET", "myTrades", "symbol=BTCUSDT")).contains("'isBuyer':false,'isMaker':true");
        assertThat(call(ANN, "GET", "account", "recvWindow=60000")).contains(
            "{'asset':'BTC','free':'999998.00000000','locked':'1.50000000'}", "'free':'100000000050.000000'");
        assertThat(get("depth?symbol=BTCUSDT")).contains("'bids':[],'asks':[['100.00','1.50000000']]");
        assertThat(get("trades?symbol=BTCUSDT")).contains("'id':1,'price':'100.00'", "'isBuyerMaker':false");
        assertThat(get("ticker/24hr?symbol=BTCUSDT")).contains("'lastPrice':'100.00','volume':'0.50000000'");
        assertThat(Stream.of("1s", "15m", "1w", "1M").map(each -> get("klines?symbol=BTCUSDT&interval=" + each)))
            .allMatch(candles -> candles.contains("'100.00','100.00','100.00','100.00','0.50000000'"));
    }

    @Test
    void shouldAmendReplaceAndCancel() {
        order(ANN, OFFER + "&newClientOrderId=first");
        assertThat(call(ANN, "PUT", "order/amend/keepPriority", "symbol=BTCUSDT&origClientOrderId=first&newQty=3"))
            .contains("-2038");
        assertThat(call(ANN, "PUT", "order/amend/keepPriority", "symbol=BTCUSDT&origClientOrderId=first&newQty=1"))
            .contains("'amendedOrder'", "'qty':'1.00000000'");
        final String replace = "symbol=BTCUSDT&" + OFFER + "&cancelOrigClientOrderId=first&cancelReplaceMode=";
        assertThat(call(ANN, "POST", "order/cancelReplace", replace + "STOP_ON_FAILURE&newClientOrderId=second"))
            .startsWith("200 {'cancelResult':'SUCCESS','newOrderResult':'SUCCESS'");
        assertThat(call(ANN, "POST", "order/cancelReplace", replace + "STOP_ON_FAILURE"))
            .contains("400 {'code':-2022", "'newOrderResult':'NOT_ATTEMPTED'");
        assertThat(call(ANN, "POST", "order/cancelReplace", replace + "ALLOW_FAILURE"))
            .contains("409 {'code':-2021", "'newOrderResult':'SUCCESS'");
        assertThat(call(BOB, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=second")).contains("-2011");
        assertThat(call(ANN, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=second"))
            .contains("'status':'CANCELED'", "'origClientOrderId':'second'");
        assertThat(call(ANN, "DELETE", "openOrders", "symbol=BTCUSDT")).containsOnlyOnce("CANCELED");
        assertThat(call(ANN, "GET", "allOrders", "symbol=BTCUSDT").split("CANCELED")).hasSize(4);
    }

    @Test
    void shouldEnterLists() {
        assertThat(call(ANN, "POST", "orderList/oco", "symbol=BTCUSDT&side=SELL&quantity=1&aboveType=LIMIT_MAKER"
            + "&abovePrice=110&belowType=STOP_LOSS&belowStopPrice=90&belowClientOrderId=the-stop-below-the-market"))
            .contains("'contingencyType':'OCO'", "'clientOrderId':'the-stop-below-the-market'", "'stopPrice':'90.00'");
        assertThat(call(BOB, "POST", "orderList/oto", "symbol=BTCUSDT&workingType=LIMIT&workingSide=BUY"
            + "&workingPrice=110&workingQuantity=1&pendingType=LIMIT&pendingSide=SELL&pendingPrice=120"
            + "&pendingQuantity=1")).contains("'status':'FILLED'", "'listOrderStatus':'EXECUTING'");

        assertThat(call(ANN, "GET", "order", "symbol=BTCUSDT&origClientOrderId=the-stop-below-the-market"))
            .contains("'status':'EXPIRED'");
        assertThat(get("depth?symbol=BTCUSDT")).contains("'asks':[['120.00','1.00000000']]");
    }

    @Test
    void shouldTradeARetryOnceAndTellWhatBecameOfItAtAnotherGatewayToo() {
        final String buy = "side=BUY&type=MARKET&quantity=1&newClientOrderId=retried-after-a-long-silence";
        order(ANN, OFFER);
        order(BOB, buy);
        restart(gatewayConfig());

        assertThat(order(BOB, buy)).contains("400 {'code':-2010,'msg':'Duplicate order sent.'", "'status':'FILLED'");
        assertThat(get("depth?symbol=BTCUSDT")).contains("[['100.00','1.00000000']]");
        assertThat(call(BOB, "GET", "order", "symbol=BTCUSDT&origClientOrderId=retried-after-a-long-silence"))
            .contains("'status':'FILLED'");
        assertThat(call(BOB, "GET", "order", "symbol=BTCUSDT&origClientOrderId=never")).contains("-2013");
    }

    @Test
    void shouldNameWhatIsWrongAndEnterNothing() {
        Map.of(OFFER + "&stopLoss=5", "-1104,'msg':'Not all sent parameters were read: [stopLoss]",
            OFFER + "&price=3", "-1100,'msg':'Parameter 'price' was sent twice",
            OFFER + "e3", "-1100,'msg':'Parameter 'quantity' is not a valid decimal number",
            OFFER + ".000000001", "-1111", OFFER + ".000001", "-1013,'msg':'Filter failure: LOT_SIZE",
            "side=SELL&type=LIMIT&price=1", "-1102", "side=UP&type=MARKET&quantity=1", "-1100",
            OFFER + "&timestamp=" + (System.currentTimeMillis() - 6_000), "-1021",
            OFFER + "&newClientOrderId=%0A", "-1100").forEach((params, error) ->
                assertThat(order(ANN, params)).startsWith("400 {'code':" + error));
        assertThat(call(ANN, "GET", "account", "timestamp=" + (System.currentTimeMillis() - 6_000))).contains("-1021");
        assertThat(call(ANN, "POST", "order/test", "symbol=BTCUSDT&" + OFFER)).isEqualTo("200 {}");
        assertThat(get("depth?symbol=NONE")).contains("-1121");
        assertThat(get("nothing")).startsWith("404 {'code':-1020");
        signers.put(ANN, signers.get(BOB));
        assertThat(order(ANN, OFFER)).startsWith("401 {'code':-2015");
        assertThat(get("depth?symbol=BTCUSDT")).contains("'asks':[]");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldHoldEachToItsLimitsAndTellThem() {
        restart(gatewayConfig().jsonLimits(100, 2));
        assertThat(Stream.generate(() -> order(ANN, OFFER)).limit(5))
            .anyMatch(each -> each.contains("429 {'code':-1015"));
        assertThat(order(BOB, OFFER)).startsWith("200");
        assertThat(Stream.generate(() -> send(request("depth?symbol=BTCUSDT"))).limit(9)).anyMatch(each ->
            text(each).contains("429 {'code':-1003") && each.headers().firstValue("Retry-After").isPresent()
                && each.headers().firstValueAsLong("X-MBX-USED-WEIGHT-1M").orElse(0) > 75);
    }

    @Test
    void shouldStreamMarketsToAllAndOrdersToTheirOwner() {
        final JsonClient depth = socket("/ws");
        depth.send("{\"id\":1,\"method\":\"SUBSCRIBE\",\"params\":[\"btcusdt@depth@100ms\"]}", true);
        assertThat(next(depth)).isEqualTo("{'id':1,'result':null}");
        final JsonClient trades = socket("/stream?streams=btcusdt@trade/btcusdt@bookTicker");
        final JsonClient ann = closedLater(JsonClient.loggedOn(served.gateway().jsonPort(), ANN, signers.get(ANN)));
        ann.send("{\"id\":2,\"method\":\"userDataStream.subscribe\"}", true);
        assertThat(next(ann)).contains("'subscriptionId':0");

        ann.send(JsonClient.order("mine", 2, "100"), true);
        assertThat(next(ann)).contains("'e':'executionReport'", "'c':'mine'", "'x':'NEW'");
        assertThat(next(ann)).contains("{'a':'BTC','f':'999999.99900000','l':'0.00100000'}");
        assertThat(next(ann)).contains("'id':'mine','status':200");
        final JsonObject first = JsonParser.parseString(depth.receive()).getAsJsonObject();
        assertThat(next(trades)).contains("'stream':'btcusdt@bookTicker'", "'a':'100.00','A':'0.00100000'");

        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        assertThat(next(ann)).contains("'c':'mine'", "'x':'TRADE','X':'FILLED'", "'m':true");
        assertThat(next(depth))
            .contains("'U':" + (first.get("u").getAsLong() + 1) + ',', "'a':[['100.00','0.00000000']]");
        assertThat(next(trades)).contains("'e':'trade'", "'p':'100.00'");
    }
}
