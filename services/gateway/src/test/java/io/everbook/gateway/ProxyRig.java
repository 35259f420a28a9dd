package io.everbook.gateway;

import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.site.access.NewKey;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Plays a proxy on loopback. The rate limits' clock stands still, so that no interval ends during a test. */
abstract class ProxyRig extends GatewayFixture {
    static final String OFFICE = "192.0.2.1";
    static final String HOME = "192.0.2.2";
    static final String BID = "side=BUY&type=LIMIT&price=100&quantity=1";
    static final String PING = "GET /api/v3/ping HTTP/1.1\r\n";
    static final String HEALTH = "GET /health HTTP/1.1\r\n";

    @Override
    protected GatewayConfig gatewayConfig() {
        final GatewayConfig config = super.gatewayConfig().loadBalancer(trusting());
        config.rateClockMs = () -> 0;
        return config;
    }

    static LoadBalancerSettings trusting() {
        return new LoadBalancerSettings().trustedProxies("127.0.0.1", "198.51.100.0/24");
    }

    /** Adds a trader whose key is accepted only from these networks. */
    int restrictedTo(final String networks) {
        final int id = BOB + 1;
        final NewKey key = NewKey.pair();
        SandboxMarket.trader(id).forEach(served::administer);
        served.administer(SandboxMarket.key(id, SandboxMarket.KEY, key).networks(networks));
        signers.put(id, new Signer(key));
        // The response shows that the gateway has read the key's record.
        assertThat(order(BOB, BID + '&' + time())).startsWith("200");
        return id;
    }

    static String time() {
        return "recvWindow=60000&timestamp=" + System.currentTimeMillis();
    }

    static String from(final String addresses) {
        return "X-Forwarded-For: " + addresses + "\r\n";
    }

    static String upgrade(final String path) {
        return "GET " + path + " HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n";
    }

    String signed(final int trader, final String method, final String path, final String params) {
        final String query = "symbol=BTCUSDT&" + (params.isEmpty() ? "" : params + '&') + time();
        return method + " /api/v3/" + path + '?' + query + "&signature="
            + URLEncoder.encode(signers.get(trader).sign(query), UTF_8) + " HTTP/1.1\r\nX-MBX-APIKEY: " + trader
            + ".api\r\n";
    }

    /** Returns a signed request of weight 1. */
    String testOrder(final int trader) {
        return signed(trader, "POST", "order/test", BID);
    }

    SocketClient http() {
        return http(SocketClient.connect(served.gateway().jsonPort()));
    }

    SocketClient http(final Socket socket) {
        return closedLater(new SocketClient(socket) { });
    }

    /** Completes a request's head and returns the response's head. It skips the body of the previous response. */
    static String ask(final SocketClient line, final String head) {
        line.write((head + "Host: gateway\r\n\r\n").getBytes(UTF_8), true);
        line.readUntil("HTTP/1.1 ");
        return line.readUntil("\r\n\r\n");
    }

    /** Upgrades the connection, and returns the status of a logon. */
    String logOn(final SocketClient line, final int trader, final String headers) {
        assertThat(ask(line, upgrade("/ws-api/v3") + headers)).startsWith("101");
        final String params = "apiKey=" + trader + ".api&" + time();
        return status(line, "session.logon", params + "&signature=" + signers.get(trader).sign(params));
    }

    /** Sends a WebSocket request, padded to the length that needs a 16-bit field, and returns its status. */
    static String status(final SocketClient line, final String method, final String params) {
        final byte[] text = "%-126s".formatted(JsonClient.request("1", method, params)).getBytes(UTF_8);
        line.write(ByteBuffer.allocate(8 + text.length).putShort((short) 0x81FE).putShort((short) text.length)
            .putInt(0).put(text).array(), true);
        line.readUntil("\"1\",\"status\":");
        return line.readUntil(",").replace(",", "");
    }

    static void expectEof(final SocketClient line) {
        assertThatThrownBy(() -> line.readUntil("HTTP/1.1 ")).hasCauseInstanceOf(IOException.class)
            .cause().isNotInstanceOf(SocketTimeoutException.class);
    }

    static void await(final BooleanSupplier condition) {
        final long beganNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isLessThan(Duration.ofMinutes(1));
            LockSupport.parkNanos(5_000_000);
        }
    }
}
