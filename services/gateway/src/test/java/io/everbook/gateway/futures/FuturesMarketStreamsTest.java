package io.everbook.gateway.futures;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.sandbox.FuturesFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class FuturesMarketStreamsTest extends FuturesFixture {
    /** Gives a spot symbol the name of the perpetual's pair. */
    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().symbol(1, "BTC/USDC");
    }

    @Test
    void shouldChooseTheMarketByThePathAndRepeatTheNameThatWasSubscribed() {
        final JsonClient spot = socket("/ws/btcusdc@trade");
        final List<JsonClient> byPair = Stream.of("/fapi/ws/", "/public/ws/0/", "/fapi/market/ws/",
            "/fapi/stream?streams=", "/market/stream?streams=").map(path -> socket(path + "btcusdc@trade")).toList();
        final List<JsonClient> byName =
            Stream.of("/ws/", "/public/ws/").map(path -> socket(path + "btcusdc-perp@trade")).toList();

        trade();
        call(ANN, "POST", "order", "symbol=BTCUSDC&side=SELL&type=LIMIT&price=7&quantity=1");
        call(BOB, "POST", "order", "symbol=BTCUSDC&side=BUY&type=MARKET&quantity=1");

        assertThat(next(spot)).contains("'s':'BTCUSDC'", "'p':'7.00'");
        byPair.forEach(each -> assertThat(next(each)).contains("'s':'BTCUSDC'", "'p':'100.00'"));
        byName.forEach(each -> assertThat(next(each)).contains("'s':'BTCUSDC-PERP'", "'p':'100.00'"));
        assertThatThrownBy(() -> socket("/fapi/ws/ethusdt@trade")).hasMessageContaining(" 400 ");
        assertThatThrownBy(() -> socket("/ws/ethusdt@markPrice")).hasMessageContaining(" 400 ");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStreamTheFieldsOfBinancesFutures() {
        final String depth = "e E T s U u pu b a";
        final String best = "e E T s u b B a A";
        final String mark = "e E s p i P r T";
        final String ticker = "e E s p P w c Q o h l v q O C F L n";
        final Map<String, String> fields = Map.of("btcusdc@aggTrade", "e E s a p q f l T m", "btcusdc@depth@0ms", depth,
            "btcusdc@depth20@500ms", depth, "btcusdc@bookTicker", best, "!bookTicker", best, "btcusdc@ticker", ticker,
            "!ticker@arr", ticker, "btcusdc@markPrice@1s", mark, "!markPrice@arr", mark, "btcusdc@kline_1m", "e E s k");
        final JsonClient client = socket("/market/stream?streams=" + String.join("/", fields.keySet()));
        trade();

        for (final Set<String> awaited = new TreeSet<>(fields.keySet()); !awaited.isEmpty();) {
            final JsonObject message = JsonParser.parseString(client.receive()).getAsJsonObject();
            final String name = message.get("stream").getAsString();
            final JsonElement data = message.get("data");
            assertThat((name.endsWith("@arr") ? data.getAsJsonArray().get(0) : data).getAsJsonObject().keySet())
                .as(name).contains(fields.get(name).split(" "));
            assertThat(data.toString()).contains("\"s\":\"BTCUSDC\"").doesNotContain("PERP", "ETH");
            if (data.toString().contains("\"100.00")) {
                awaited.remove(name);
            }
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldChainDepthUpdatesFromTheSnapshotOfAQuietBook() {
        trade();
        final JsonClient client = socket("/public/ws/btcusdc@depth");
        String previous = values("lastUpdateId", get("/fapi/v1/depth?symbol=BTCUSDC")).get(0);

        for (final String price : List.of("98.00", "99.00")) {
            accepted(ANN, "POST v1/order side=BUY&type=LIMIT&quantity=1&price=" + price);
            final String update = next(client);
            assertThat(update).contains("'U':" + previous + ',', "'pu':" + previous + ',', "'b':[['" + price);
            previous = values("u", "200 " + update).get(0);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStreamLiquidations() {
        final JsonClient client = socket("/market/ws/btcusdc@forceOrder/!forceOrder@arr");
        payFundingAndLiquidate();

        assertThat(next(client)).isEqualTo(next(client))
            .contains("'o':{'s':'BTCUSDC','S':'SELL'", "'q':'2.00000000','p':'91.00'");
    }

    @Test
    void shouldNotServeSpotMethodsAtTheFuturesAddress() {
        final JsonClient client = socket("/ws-fapi/v1");
        client.send(JsonClient.request("1", "avgPrice", "symbol=BTCUSDC"), true);

        assertThat(next(client)).contains("-1020");
    }

    private void trade() {
        accepted(BOB, "POST v1/order side=SELL&type=LIMIT&price=100&quantity=2");
        accepted(ANN, "POST v1/order side=BUY&type=MARKET&quantity=1");
    }
}
