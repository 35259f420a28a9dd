package io.everbook.gateway.transport;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class RequestMetricsTest extends GatewayFixture {
    @Test
    void shouldCountEachFixRequestOnceWithItsReason() {
        expectEnd(line(ANN, "EVERBOOK").logOn(signers.get(BOB), "|141=Y"), "");
        final FixClient line = trader(ANN);
        expect(line.send("D", FixClient.order("a", 1, "100")), "35=8|150=0");
        expect(line.send("D", FixClient.order("a", 1, "100")), "35=8|150=8");
        expect(line.send("D", FixClient.order("b", 1, "100").replace("BTC/USDT", "MY/TEXT")), "35=8|150=8");
        expect(line.send("D", "11=c"), "35=3");
        expect(line.send("F", "11=d|41=a|55=BTC/USDT|54=1|38=0.001|60=" + FixClient.now()), "35=8|150=4");
        expect(line.send("F", "11=e|41=x|55=BTC/USDT|54=1|38=0.001|60=" + FixClient.now()), "35=9");
        expect(line.send("g", "335=s|263=0"), "35=h");
        expect(line.send("1", "112=t"), "35=0");

        assertThat(counted()).containsExactly(
            "FIX ORDER 4 {DUPLICATE_CLIENT_ORDER_ID=1, MALFORMED=1, UNKNOWN_SYMBOL=1}",
            "FIX CANCEL 2 {UNKNOWN_ORDER=1}", "FIX LOGON 2 {LOGON_REFUSED=1}", "FIX OTHER 1 {}");
    }

    @Test
    void shouldCountRejectedRequestsForMarketData() {
        final FixClient line = line("ANY", "EVERBOOK-MD").send("A", "98=0|108=300|141=Y");
        expect(line, "35=A");
        expect(line.send("V", "262=a|263=0|264=1|267=1|269=0|146=1|55=BTC/USDT"), "35=W");
        expect(line.send("V", "262=b|263=1|264=0|267=1|269=0|146=1|55=NONE"), "35=Y");
        expect(line.send("V", "262=c|263=2|264=0|267=1|269=0|146=1|55=BTC/USDT"), "35=Y");
        expect(line.send("x", "320=d|559=1"), "35=y|560=1");
        expect(line.send("e", "324=e|55=NONE|263=0"), "35=f|326=20");
        expect(line.send("g", "335=f|263=1"), "35=h|340=2");
        expect(line.send("g", "335=f|263=1"), "35=h|340=6");
        expect(line.send("1", "112=t"), "35=0");

        assertThat(counted()).containsExactly("FIX LOGON 1 {}",
            "FIX OTHER 7 {DUPLICATE_REQUEST_ID=1, UNKNOWN_REQUEST_ID=1, UNKNOWN_SYMBOL=2, UNSUPPORTED=1}");
    }

    @Test
    void shouldCountEachJsonRequestOnceExceptHealthChecks() {
        final String buy = "side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.001&price=100&newClientOrderId=a";
        assertThat(order(ANN, buy)).startsWith("200");
        assertThat(order(BOB, buy.replace("=100", "=100.001"))).startsWith("400");
        assertThat(call(ANN, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=a")).startsWith("200");
        assertThat(call(ANN, "DELETE", "order", "symbol=BTCUSDT&origClientOrderId=x")).startsWith("400");
        assertThat(get("my-text")).startsWith("404");
        assertThat(get("/health")).startsWith("200");
        final JsonClient socket = socket("/ws-api/v3");
        for (final String method : List.of("ping", "order.place", "my-text")) {
            socket.send("{\"id\":1,\"method\":\"" + method + "\"}", true);
            assertThat(next(socket)).contains("'id':1");
        }

        assertThat(counted()).containsExactly("HTTP ORDER 2 {PRECISION=1}", "HTTP CANCEL 2 {UNKNOWN_ORDER=1}",
            "HTTP OTHER 1 {UNSUPPORTED=1}", "WEBSOCKET ORDER 1 {MISSING=1}", "WEBSOCKET OTHER 2 {UNSUPPORTED=1}");
    }

    private List<String> counted() {
        return served.gateway().requests().all().stream().filter(series -> series.sumNs() > 0).map(series -> {
            final TreeMap<String, Long> rejections = new TreeMap<>(series.rejections());
            rejections.values().removeIf(count -> count == 0);
            return series.protocol() + " " + series.kind() + " " + LongStream.of(series.buckets()).sum() + " "
                + rejections;
        }).toList();
    }
}
