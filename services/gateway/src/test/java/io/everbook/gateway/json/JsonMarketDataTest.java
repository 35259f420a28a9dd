package io.everbook.gateway.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSetting;
import io.everbook.api.SetOrderLimits;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SettingKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class JsonMarketDataTest extends JsonRig {
    private static final String MINI =
        "symbol openPrice highPrice lowPrice lastPrice volume quoteVolume openTime closeTime firstId lastId count";
    private static final String FULL = MINI + " priceChange priceChangePercent weightedAvgPrice";

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAnswerWithBinancesFieldsAndNameBadParameters() {
        assertThat(get("ticker/24hr")).contains("'lastPrice':'0.00'", "'firstId':-1");
        assertThat(get("ticker/bookTicker")).contains("'bidQty':'0.00000000'");
        trade();
        assertThat(get("ticker/24hr")).contains("'lastPrice':'100.00'", "'firstId':1");
        assertThat(get("ticker/bookTicker")).contains("'bidQty':'1.00000000'");
        assertThat(text(send(request("ticker/24hr").header("X-MBX-TIME-UNIT", "MICROSECOND"))))
            .containsPattern("'closeTime':\\d{16},");
        Map.of("ticker/24hr?", FULL + " prevClosePrice lastQty bidPrice bidQty askPrice askQty",
            "ticker/24hr?type=MINI&", MINI, "ticker?", FULL, "ticker?type=MINI&windowSize=7d&", MINI,
            "ticker/tradingDay?timeZone=+8&", FULL, "ticker/tradingDay?type=MINI&", MINI,
            "avgPrice?", "mins price closeTime").forEach((path, fields) ->
            assertFields(JsonParser.parseString(send(request(path + BTC)).body()), fields));

        Map.of("ticker", "-1102", "ticker?windowSize=24h&" + BTC, "'windowSize' is 24h, but must be",
            "ticker/tradingDay?timeZone=-12:01&" + BTC, "'timeZone' is -12:01", "ticker/24hr?type=ALL", "FULL, MINI",
            "ticker/price?symbols=ETHUSDT&" + BTC, "-1104", "ticker?symbols=%5B%5D", "-1121",
            "depth?symbolStatus=HALT&" + BTC, "-1220", "referencePrice?symbol=ETHUSDT", "-2043",
            "ticker?symbols=" + IntStream.range(0, 101).mapToObj(i -> "S" + i).collect(Collectors.joining(",")),
            "has 101 symbols").forEach((path, error) -> assertThat(get(path)).startsWith("400").contains(error));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag(Suite.MEDIUM)
    void shouldShowTradingWhileOrdersAreAcceptedUnlessAuctionsHaveStatuses(final boolean hasStatuses) {
        if (hasStatuses) {
            restart(gatewayConfig().jsonAuctionStatuses(true));
        }
        for (final String step : List.of("POST_ONLY PRE_TRADING", "LIMIT_ONLY TRADING", "CLOSED BREAK",
            "PRE_OPEN PRE_TRADING", "OPENING_AUCTION AUCTION_MATCH", "CONTINUOUS TRADING")) {
            final String[] words =
                (hasStatuses ? step : step.replaceFirst("PRE_TRADING|AUCTION_MATCH", "TRADING")).split(" ");
            served.administer(new ChangeInstrumentState().instrument(1).state(InstrumentState.valueOf(words[0])));
            // The response comes after the gateway has read the change.
            order(ANN, "side=BUY&type=LIMIT&timeInForce=IOC&price=1&quantity=1");

            assertThat(get("exchangeInfo?symbolStatus=" + words[1]))
                .contains("'symbol':'BTCUSDT','status':'" + words[1] + "'");
        }
    }

    @Test
    void shouldDescribeTheRulesThatTheEngineEnforces() {
        assertThat(get("exchangeInfo")).contains("'permissionSets':[['SPOT']]", "'ICEBERG_PARTS','limit':100}",
                "'MAX_NUM_ALGO_ORDERS','maxNumAlgoOrders':200}", "Delta':9999")
            .doesNotContain("PERCENT_PRICE", "MAX_NUM_ORDERS");
        served.administer(new ChangeInstrumentState().instrument(2).state(InstrumentState.HALTED));
        served.administer(new ChangeInstrumentRules().instrument(1).assets(1, 3).staticPrice(10_000).bands(500, 100)
            .maxOpenOrders(7));
        served.administer(new SetOrderLimits().instrument(1).maxIcebergParts(1_000).maxParkedOrders(1));

        assertThat(order(ANN, "side=BUY&type=LIMIT&price=105.01&quantity=1")).contains("PERCENT_PRICE");
        assertThat(order(ANN, BID + "&icebergQty=0.002")).startsWith("200");
        assertThat(order(ANN, BID + "&icebergQty=0.00199")).contains("-1013", "Filter failure: ICEBERG_PARTS");
        assertThat(order(ANN, "side=SELL&type=STOP_LOSS&quantity=1&trailingDelta=9999")).startsWith("200");
        assertThat(order(ANN, "side=SELL&type=STOP_LOSS&quantity=1&trailingDelta=10000")).startsWith("400")
            .doesNotContain("ALGO");
        assertThat(order(ANN, "side=SELL&type=STOP_LOSS&quantity=1&stopPrice=90"))
            .contains("-1013", "Filter failure: MAX_NUM_ALGO_ORDERS");
        assertThat(get("exchangeInfo?symbolStatus=TRADING")).doesNotContain("ETHUSDT")
            .contains("'multiplierUp':'1.0500','multiplierDown':'0.9500'", "'maxNumOrders':7", "'limit':1000}",
                "'maxNumAlgoOrders':1}");
        assertThat(get("exchangeInfo?showPermissionSets=false")).contains("'permissionSets':[]");
        assertThat(get("exchangeInfo?permissions=MARGIN")).contains("'symbols':[]");
        assertThat(get("executionRules")).contains("'bidLimitMultUp':'1.0100','askLimitMultDown':'0.9900'");
        assertThat(get("referencePrice?" + BTC)).contains("'referencePrice':'100.00'");
        assertThat(get("ticker/price?symbolStatus=HALT")).isEqualTo("200 [{'symbol':'ETHUSDT','price':'0.00'}]");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWeighATickerByItsSymbols() {
        restart(gatewayConfig().jsonLimits(39, 0));

        assertThat(get("ticker/24hr?" + BTC)).startsWith("200");
        assertThat(get("ticker?symbols=A,B,C,D,E,F,G,H,I,J,K")).startsWith("429");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStreamBinancesFields() {
        final String mini = "e E s c o h l v q";
        final String rolling = mini + " p P w O C F L n";
        final Map<String, String> fields = Map.of("btcusdt@aggTrade", "e E s a p q f l T m M",
            "btcusdt@kline_1d@+08:00", "t T s i f L o c h l v n x q V Q B", "btcusdt@miniTicker", mini,
            "btcusdt@ticker", rolling + " x Q b B a A", "btcusdt@ticker_4h", rolling, "btcusdt@avgPrice", "e E s i w T",
            "btcusdt@referencePrice", "e s r t", "!miniTicker@arr", mini, "!ticker_1h@arr", rolling);
        final JsonClient client = socket("/stream?streams=" + String.join("/", fields.keySet()));
        trade();

        final Set<String> awaited = new TreeSet<>(fields.keySet());
        while (!awaited.isEmpty()) {
            final JsonObject message = JsonParser.parseString(client.receive()).getAsJsonObject();
            final String name = message.get("stream").getAsString();
            final JsonElement data = message.get("data");
            assertFields(name.startsWith("!") ? data.getAsJsonArray().get(0)
                : name.contains("kline") ? data.getAsJsonObject().get("k") : data, fields.get(name));
            if (data.toString().contains("\"100.00")) {
                awaited.remove(name);
            }
        }
        assertThat(next(socket("/ws/btcusdt@ticker"))).contains("'e':'24hrTicker'", "'c':'100.00'");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGiveEachSubscriberItsOwnFormat() {
        final JsonClient micros = socket("/ws/btcusdt@trade?timeUnit=MICROSECOND");
        final JsonClient client = socket("/ws/btcusdt@trade");
        trade();
        assertThat(next(micros)).containsPattern("'T':\\d{16},");
        assertThat(next(client)).startsWith("{'e':'trade'").containsPattern("'T':\\d{13},");

        assertThat(control(client, "SET_PROPERTY", "'combined',1")).contains("-1100");
        assertThat(control(client, "SET_PROPERTY", "'combined',true")).contains("'result':null");
        assertThat(control(client, "GET_PROPERTY", "'combined'")).contains("'result':true");
        assertThat(control(client, "SUBSCRIBE", "'btcusdt@aggTrade','btcusdt@kline_2m'")).contains("no stream");
        trade();
        assertThat(next(client)).startsWith("{'stream':'btcusdt@trade','data':").contains("'t':2");

        assertThat(control(client, "UNSUBSCRIBE", "'btcusdt@trade'")).contains("'result':null");
        trade();
        assertThat(next(micros) + next(micros)).containsSubsequence("'t':2", "'t':3");
        assertThat(control(client, "LIST_SUBSCRIPTIONS", "")).isEqualTo("{'id':1,'result':[]}");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldBoundTheRequestsOfASubscriberThatWaitForTheGatewaysThread() {
        final JsonClient client = socket("/ws/btcusdt@trade");
        client.send("{\"method\":\"SUBSCRIBE\",\"params\":\"btcusdt@depth\"}", true);
        assertThat(next(client)).contains("must be an array");

        // This occupies the gateway's thread, and writes more than the sockets can buffer.
        served.exchange().call(exchange -> {
            IntStream.range(0, 4_000).forEach(i -> client.send(" ".repeat(16_000), true));
            return null;
        }).join();

        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> client.receive()))
            .isInstanceOf(UncheckedIOException.class);
    }

    private void trade() {
        order(ANN, BID);
        assertThat(order(BOB, "side=SELL&type=MARKET&quantity=1")).contains("FILLED");
    }

    private static String control(final JsonClient client, final String method, final String params) {
        client.send(("{'id':1,'method':'" + method + "','params':[" + params + "]}").replace('\'', '"'), true);
        return next(client);
    }

    private static void assertFields(final JsonElement json, final String fields) {
        assertThat(json.getAsJsonObject().keySet()).containsExactlyInAnyOrder(fields.split(" "));
    }

    @Test
    void shouldPublishTheSharesAndTheClosingOnlyState() {
        assertThat(get("exchangeInfo")).contains(
            "'exchangeFilters':[],'maxNumOrders':50000,'maxNumIcebergOrders':2500,",
            "'closingOnly':false,'maxNumPeggedOrders':20");
        served.administer(new ChangeSetting().account(ANN).key(SettingKey.MAX_LIVE_ORDERS).value(7));
        served.administer(new ChangeSetting().instrument(1).key(SettingKey.CLOSING_ONLY).value(1));

        assertThat(order(ANN, BID)).startsWith("400");
        assertThat(get("exchangeInfo?" + BTC)).contains("'maxNumOrders':50000,", "'closingOnly':true");
        assertThat(call(ANN, "GET", "myFilters", BTC)).contains("'maxNumOrders':7}");
    }
}
