package io.everbook.gateway.json;

import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.gateway.transport.Refusal;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class HttpConnectionTest extends JsonRig {
    private static final String PING = "GET /api/v3/ping HTTP/1.1\r\n\r\n";

    @Test
    void shouldRespondInOrderToASenderThatHasClosedItsSide() throws IOException {
        final String order = signed("POST /api/v3/order", BTC + BID);
        assertThat(exchange(order)).contains("'status':'NEW'");
        assertThat(exchange(order + PING.repeat(300) + "nonsense\r\n\r\n").split("(?=HTTP/1.1 )")).hasSize(302)
            .satisfies(all -> assertThat(all[0]).contains("'status':'NEW'"))
            .satisfies(all -> assertThat(all[301]).contains(" 400 "));
        assertThat(exchange("GET /api/v3/ping HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"
            + "GET http://gateway/api/v3/time HTTP/1.0\r\n\r\n"))
            .containsSubsequence("connection: keep-alive", "connection: close", "serverTime");
    }

    @Test
    void shouldTakeAndReturnMicroseconds() {
        final long micros = System.currentTimeMillis() * 1_000;
        assertThat(order(ANN, BID + "&recvWindow=59000.346&timestamp=" + micros)).startsWith("200");
        assertThat(order(ANN, BID + "&recvWindow=60000.001")).contains("-1100");
        assertThat(order(ANN, BID + "&timestamp=" + (micros - 6_000_000))).contains("-1021");
        assertThat(call(ANN, "GET", "allOrders", BTC + "startTime=" + (micros - 60_000_000))).contains("'NEW'");
        assertThat(call(ANN, "GET", "allOrders", BTC + "endTime=" + (micros - 60_000_000))).isEqualTo("200 []");
        assertThat(text(send(request("time").header("X-MBX-TIME-UNIT", "microsecond")))).containsPattern(":\\d{16}}");
        assertThat(text(send(request("time").header("X-MBX-TIME-UNIT", "day")))).contains("-1194");

        final JsonClient line = socket("/ws-api/v3?timeUnit=MICROSECOND");
        line.send("{\"id\":1,\"method\":\"time\",\"params\":{\"returnRateLimits\":false}}", true);
        assertThat(next(line)).containsPattern("'serverTime':\\d{16}}}$");
    }

    @Test
    void shouldReturnRealDataOrAnError() throws IOException {
        final String coins = "GET /sapi/v1/capital/config/getall";
        assertThat(exchange(signed(coins, "recvWindow=60000"))).contains("'name':'BTC','free':'1000000.00000000'");
        assertThat(exchange(coins + " HTTP/1.1\r\n\r\n")).contains(" 400 ");
        assertThat(exchange(signed(coins, "recvWindow=60000").replace("2.api", "2.other"))).contains("-2015");
        assertThat(call(ANN, "POST", "order/test", BTC + BID + ".000001")).contains("LOT_SIZE");
        assertThat(get("exchangeInfo?permissions=MARGIN")).contains("'symbols':[]");
    }

    @Test
    void shouldNotReportLoadAsAWrongKey() {
        final String[] wrong = Collections.nCopies(100, "account.status apiKey=2.api&signature=AAAA")
            .toArray(String[]::new);
        final JsonClient line = socket("/ws-api/v3");

        assertThat(Stream.generate(() -> pipeline(line, wrong)).limit(10).flatMap(List::stream)
            .filter(each -> !each.contains("-2015")).findFirst()).get().asString().contains("-1003", "retryAfter");
        assertThat(Signatures.error(Refusal.OVERLOAD).json().toString()).contains("-1008");
    }

    @Test
    void shouldReadEveryParameterOfAFormOrRefuseTheRequest() throws IOException {
        final String route = "POST /api/v3/order";
        final String query = BTC + "side=BUY&type=LIMIT&price=100&quantity=1&recvWindow=60000";

        assertThat(exchange(signed(route, query, "newClientOrderId=a#1;?&timeInForce=IOC&side=BUY")))
            .contains("'clientOrderId':'a#1;?'", "'status':'EXPIRED'");
        assertThat(exchange(signed(route, query, "side=SELL"))).contains("-1100", "differs between");
        assertThat(exchange("GET /api/v3/depth?symbol=BTCUSDT#&limit=1 HTTP/1.1\r\n\r\n")).contains("-1100", "%23");
    }

    @Test
    void shouldRefuseARepeatedParameterOnAWebSocket() {
        final JsonClient line = socket("/ws-api/v3");
        line.send("{'id':7,'method':'depth','params':{'symbol':'BTCUSDT','limit':1,'limit':2}}".replace('\'', '"'),
            true);
        assertThat(next(line)).contains("'id':7", "-1100", "was sent twice");
    }

    private String signed(final String route, final String params) {
        return signed(route, params, "");
    }

    private String signed(final String route, final String params, final String body) {
        final String query = params + "&timestamp=" + System.currentTimeMillis();
        return route + '?' + query + "&signature=" + URLEncoder.encode(signers.get(ANN).sign(query + body), UTF_8)
            + " HTTP/1.1\r\nX-MBX-APIKEY: 2.api\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    private String exchange(final String requests) throws IOException {
        try (java.net.Socket socket = SocketClient.connect(served.gateway().jsonPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(requests.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8).replace('"', '\'');
        }
    }
}
