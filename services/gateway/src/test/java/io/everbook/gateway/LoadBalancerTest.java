package io.everbook.gateway;

import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class LoadBalancerTest extends ProxyRig {
    private static final String V1 = "PROXY TCP4 " + OFFICE + " 127.0.0.1 1 2\r\n";
    private static final String V2 = "0d0a0d0a000d0a515549540a";

    @Test
    void shouldTakeTheRightmostUntrustedAddressOfEachRequest() {
        final int trader = restrictedTo(OFFICE + ",2001:db8::1");
        final String request = testOrder(trader);
        final SocketClient proxy = http();

        assertThat(List.of(from(OFFICE), from("nonsense, " + OFFICE + ",198.51.100.7"), from(HOME) + from(OFFICE),
            from(OFFICE + ":50000"), from("::ffff:" + OFFICE), from("2001:DB8::1"), from("[2001:db8::1]:443")))
            .allMatch(headers -> ask(proxy, request + headers).startsWith("200"));
        assertThat(List.of("", from(OFFICE + ", " + HOME), from(OFFICE + ",198.51.101.7"), from("2001:db8::2")))
            .allMatch(headers -> ask(proxy, request + headers).startsWith("401"));
        assertThat(List.of(OFFICE + ",unknown", OFFICE + ',', "localhost", "192.0.2.257", "[", ""))
            .allMatch(entries -> ask(http(), request + from(entries)).startsWith("400"));
        assertThat(logOn(http(), trader, from(OFFICE))).isEqualTo("200");
        assertThat(logOn(http(), trader, from(HOME))).isEqualTo("401");

        restart(gatewayConfig().loadBalancer(trusting().trustedProxies(HOME).jsonProxyProtocol(true)));
        assertThat(ask(http(), testOrder(trader) + from(OFFICE))).startsWith("401");
        assertThat(ask(http(), V1 + testOrder(trader))).startsWith("400");
    }

    @Test
    void shouldRequireEitherVersionOfTheProxyProtocol() {
        final int trader = restrictedTo(OFFICE);
        restart(gatewayConfig().loadBalancer(trusting().fixProxyProtocol(true).jsonProxyProtocol(true)));

        for (final byte[] header : List.of(V1.getBytes(UTF_8),
            HexFormat.of().parseHex(V2 + "21110010" + "c00002017f00000100010002" + "ea000101"))) {
            final SocketClient json = http();
            json.write(header, false);
            assertThat(ask(json, testOrder(trader) + from(HOME))).startsWith("200");
            final FixClient fix = line(trader, "EVERBOOK");
            fix.write(header, false);
            expect(fix.logOn(signers.get(trader), "|141=Y"), "35=A");
        }
        final SocketClient local = http();
        local.write(HexFormat.of().parseHex(V2 + "20000000"), false);
        assertThat(ask(local, HEALTH)).startsWith("200");
        assertThat(ask(http(), "PROXY UNKNOWN\r\n" + testOrder(trader) + from(OFFICE))).startsWith("401");
        expectEnd(line(ANN, "EVERBOOK").logOn(signers.get(ANN), ""), "no valid PROXY protocol header");
    }

    @Test
    void shouldAcceptAListenKeyOnlyFromTheNetworksOfItsApiKey() {
        final String request = upgrade("/ws/" + listenKey(restrictedTo("127.0.0.1," + OFFICE), "userDataStream"));

        assertThat(ask(http(), request + from(OFFICE))).startsWith("101");
        assertThat(ask(http(), request + from(HOME))).startsWith("401");
    }

    @Test
    void shouldLimitEachAddressAndEachAuthenticatedKey() {
        restart(gatewayConfig().jsonLimits(3, 0).jsonKeyWeight(2));
        final SocketClient proxy = http();
        final String forged = testOrder(BOB).replace("3.api", "2.api");

        assertThat(Stream.of(":1", ":2", "0:0:1::", ":4", "0:1::1")
            .map(host -> ask(proxy, forged + from("2001:db8:" + host)).substring(0, 3)))
            .containsExactly("401", "401", "401", "429", "401");
        assertThat(ask(proxy, testOrder(ANN) + from(HOME))).startsWith("200");
        assertThat(ask(proxy, testOrder(ANN) + from(OFFICE))).startsWith("200").contains("WEIGHT-1M: 2");
        assertThat(ask(proxy, testOrder(ANN) + from(OFFICE))).startsWith("429");
        assertThat(ask(proxy, testOrder(BOB) + from(OFFICE))).startsWith("200");
        assertThat(Stream.generate(() -> ask(proxy, signed(ANN, "DELETE", "openOrders", "")).substring(0, 3)).limit(3))
            .containsExactly("200", "200", "429");
    }

    @Test
    void shouldCancelAfterANeighbourHasUsedTheWeightAndForgedTheKey() {
        restart(gatewayConfig().jsonLimits(1, 0).jsonKeyWeight(10));
        final SocketClient line = http();
        assertThat(ask(line, signed(ANN, "POST", "order", BID + "&newClientOrderId=a"))).startsWith("200");
        assertThat(ask(line, PING)).startsWith("429");
        final String cancel = signed(ANN, "DELETE", "order", "origClientOrderId=a");
        final String forged = cancel.replaceFirst("signature=\\S+", "signature=AAAA");

        assertThat(Stream.generate(() -> ask(line, forged).substring(0, 3)).limit(200)).isSubsetOf("401", "429");
        assertThat(ask(line, cancel)).startsWith("200");
        assertThat(ask(line, signed(ANN, "POST", "countdownCancelAll", "countdownTime=600000"))).startsWith("200");
        assertThat(ask(line, HEALTH)).startsWith("200");
        assertThat(logOn(line, ANN, "")).isEqualTo("200");
        assertThat(status(line, "openOrders.cancelAll", "symbol=BTCUSDT&" + time())).isEqualTo("200");
    }

    @Test
    void shouldOnlyCancelWhileANeighbourHoldsAllConnections() {
        restart(gatewayConfig().maxConnections(100, 1));
        assertThat(ask(http(), PING + from(OFFICE))).startsWith("200");
        assertThat(ask(http(), upgrade("/ws") + from(OFFICE))).startsWith("101");

        assertThat(ask(http(), upgrade("/ws") + from(HOME))).startsWith("101");
        assertThat(ask(http(), upgrade("/ws") + from(OFFICE))).startsWith("429");
        assertThat(ask(http(), PING + from(OFFICE))).startsWith("429");
        final String cancel = signed(ANN, "DELETE", "openOrders", "");
        assertThat(ask(http(), cancel + from(OFFICE))).startsWith("200").contains("connection: close");
        assertThat(logOn(http(), ANN, from(OFFICE))).isEqualTo("200");
    }

    @Test
    void shouldLetOnlyTheListedOriginsReadResponses() {
        final String origin = "Origin: https://www.example.com\r\n";
        final String preflight = "OPTIONS /api/v3/order HTTP/1.1\r\nAccess-Control-Request-Method: DELETE\r\n";
        final String allowed = "access-control-allow-origin: https://www.example.com\r\n";
        assertThat(ask(http(), PING + origin)).doesNotContain("access-control");
        restart(gatewayConfig().jsonLimits(1, 0).corsOrigins("https://WWW.example.com:443/"));

        assertThat(ask(http(), PING + origin)).startsWith("200").contains(allowed, "vary: Origin");
        assertThat(ask(http(), PING + origin)).startsWith("429").contains(allowed, "expose-headers");
        assertThat(ask(http(), PING + origin + "Content-Length: 99999\r\n")).startsWith("413").contains(allowed);
        assertThat(ask(http(), preflight + origin)).startsWith("200").contains(allowed, "DELETE", "X-MBX-APIKEY");
        assertThat(ask(http(), preflight + origin.replace(".com", ".com.test"))).doesNotContain("access-control");
    }

    @Test
    void shouldReadOnlyTheHeaderThatTheProxyWrites() {
        final int trader = restrictedTo(OFFICE + ",2001:db8::1");
        final String request = testOrder(trader);
        assertThat(ask(http(), request + from(HOME) + forwarded("for=OFFICE"))).startsWith("401");
        assertThat(ask(http(), request + forwarded("for=OFFICE"))).startsWith("400");
        restart(gatewayConfig().loadBalancer(trusting().proxyHeader("forwarded", 0)));

        assertThat(List.of("for=OFFICE", "proto=https;For='OFFICE:80';by=HOME", "for='[2001:db8::1]'",
            "for='[2001:db8::1]:_a'", "for=HOME, for=OFFICE,for=198.51.100.7", "for='HOME, for=OFFICE",
            "for=OFFICE;host='a,for=HOME;b'", "for=OFFICE;host='\\',for=HOME;\\\\'"))
            .allMatch(value -> ask(http(), request + from(HOME) + forwarded(value)).startsWith("200"));
        assertThat(ask(http(), request + from(OFFICE) + forwarded("for=OFFICE") + forwarded("for=HOME")))
            .startsWith("401");
        assertThat(List.of("for=unknown", "for=_hidden", "for=OFFICE,by=HOME", "for=OFFICE;for=HOME", "for=''", ""))
            .allMatch(value -> ask(http(), request + forwarded(value)).startsWith("400"));
        assertThat(ask(http(), request + from(OFFICE))).startsWith("400");
        assertThat(logOn(http(), trader, forwarded("for=OFFICE"))).isEqualTo("200");
    }

    @Test
    void shouldSkipTheAddressThatABalancerAppendsForItself() {
        final String request = testOrder(restrictedTo(OFFICE));
        restart(gatewayConfig().loadBalancer(trusting().proxyHeader("X-Forwarded-For", 1)));

        assertThat(ask(http(), request + from(HOME + ',' + OFFICE + ",203.0.113.9"))).startsWith("200");
        assertThat(ask(http(), request + from(OFFICE + ',' + HOME + ",198.51.100.7"))).startsWith("401");
        assertThat(ask(http(), request + from(OFFICE))).startsWith("400");
        assertThat(ask(http(), HEALTH)).startsWith("200");
    }

    private static String forwarded(final String value) {
        return "Forwarded: " + value.replace("OFFICE", OFFICE).replace("HOME", HOME).replace('\'', '"') + "\r\n";
    }
}
