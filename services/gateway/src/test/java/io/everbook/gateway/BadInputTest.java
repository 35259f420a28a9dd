package io.everbook.gateway;

import io.everbook.api.CancelOrder;
import io.everbook.api.Remark;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.FeedPacketDecoder;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Bad input is refused with a reason, and does not affect other customers.
 */
class BadInputTest extends GatewayFixture {
    @Test
    void shouldRefuseWhatIsNoFix() {
        final FixClient neighbour = trader(BOB);
        final String logon = new String(line(ANN, "EVERBOOK").frame("A", FixClient.now(), "98=0|108=30"), ISO_8859_1);
        Map.of("GET / HTTP/1.1\r\n", "must begin with 8=FIX.4.4", "8=FIX.4.4\u00019=-1\u0001", "numeric BodyLength",
            logon.replace("98=0", "98=00"), "BodyLength (9) is wrong", logon.replace("98=0", "98=1"), "CheckSum",
            logon, "tag 553 is missing").forEach((bytes, reason) -> {
                final FixClient line = line(ANN, "EVERBOOK");
                line.write(bytes.getBytes(ISO_8859_1), true);
                expectEnd(line, reason);
            });
        expectEnd(line(ANN, "EVERBOOK").send("D", FixClient.order("1", 1, "1")), "the first message must be a Logon");
        final FixClient ann = trader(ANN);
        ann.write("nonsense".getBytes(ISO_8859_1), true);
        expect(ann.send("1", "112=next"), "35=0|34=2");

        expect(neighbour.send("D", FixClient.order("1", 1, "1")), "34=2|150=0");
    }

    @Test
    void shouldRefuseWhatIsNoRequest() {
        assertThat(http("\u0016\u0003\u0001 nonsense\r\n\r\n").readUntil("}")).contains(" 400 ", "cannot be parsed");
        assertThat(http("GET /" + "a".repeat(5_000) + " HTTP/1.1\r\n\r\n").readUntil("}")).contains(" 413 ");
        assertThat(http("GET /api/v3/depth?symbol=%zz HTTP/1.1\r\n\r\n").readUntil("}")).contains("URL-encoded");
        assertThat(http("POST /api/v3/order HTTP/1.1\r\nContent-Length: 9999999\r\n\r\n").readUntil("}"))
            .contains(" 413 ", "exceed 16384 bytes");
        assertThatThrownBy(() -> socket("/ws/none@trade")).hasMessageContaining(" 400 ");

        final JsonClient api = socket("/ws-api/v3");
        for (final String text : List.of("{", "[]", "[".repeat(9_000), "{\"method\":{}}",
            "{\"method\":\"depth\",\"params\":3}", "{\"method\":\"order.place\"}")) {
            api.send(text, true);
            assertThat(next(api)).contains("'status':400");
        }
        api.send("{\"id\":1,\"method\":\"ping\"}", true);
        assertThat(next(api)).contains("'status':200");
        api.send("x".repeat(20_000), true);
        assertThatThrownBy(api::receive).hasMessageContaining("closed 1009");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldNotWaitForWhoSendsByHalvesOrDoesNotRead() {
        restart(gatewayConfig().jsonLimits(0, 0));
        final FixClient silent = line(ANN, "EVERBOOK");
        silent.write("8=FIX.4.4\u00019=80\u000135=A".getBytes(ISO_8859_1), true);
        final SocketClient halfHttp = http("POST /api/v3/order HTTP/1.1\r\nContent-Length: 100\r\n\r\nsymbol=");
        final JsonClient deaf = socket("/ws-api/v3");
        assertThatThrownBy(() -> {
            for (int i = 0; i < 2_000_000; i++) {
                deaf.send("{\"id\":1,\"method\":\"exchangeInfo\"}", true);
            }
        }).as("who doesn't read is dropped").isInstanceOf(UncheckedIOException.class);
        expect(trader(BOB).send("D", FixClient.order("1", 1, "1")), "150=0");

        expectEnd(silent, "not logged on within 10 s");
        assertThat(halfHttp.readUntil("}")).contains(" 408 ", "was not complete within 10 s");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLetOneAddressHaveItsShareOfConnections() {
        restart(gatewayConfig().maxConnections(10, 2));
        final FixClient ann = trader(ANN);
        trader(BOB);

        expectEnd(line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y"), "too many connections");
        expect(ann.send("D", FixClient.order("1", 1, "1")), "150=0");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSurviveAnyMemoThatATraderWrites() {
        final long seed = Suite.seed();
        final Random random = new Random(seed);
        final String[] tags = {"35", "11", "41", "54", "55", "58", "103", "530", "37", "9000", "9001", "9003", "9005"};
        final String[] values = {"", "D", "F", "q", "H", "A", "j", "1", "-1", "9".repeat(18), "\u00ff", "=\u0001="};
        final FixClient copy = line(ANN, "EVERBOOK-DC").logOn(signers.get(ANN), "|141=Y");
        expect(copy, "35=A");
        final Submitter ann = served.exchange().submitter(ANN);
        for (int i = 0; i < 3_000; i++) {
            final String memo = Stream.generate(() -> tags[random.nextInt(tags.length)] + '='
                + values[random.nextInt(values.length)]).limit(6).collect(Collectors.joining("\u0001"));
            ann.submit((i % 2 == 0 ? new Remark() : new CancelOrder().orderId(i)).memo(memo.getBytes(ISO_8859_1)))
                .join();
        }
        order(ANN, "side=BUY&type=LIMIT&price=1&quantity=1&newClientOrderId=last");

        System.out.println("seed " + seed);
        while (!expect(copy, "49=EVERBOOK-DC").contains("|11=last|")) {
            assertThat(served.gateway().status().isReady()).isTrue();
        }
    }

    @Test
    @Tag(Suite.SYSTEM)
    void shouldSpeakTlsOnEveryPort() throws Exception {
        Tools.assumeInstalled("openssl", "curl");
        final Path key = directory.resolve("key.pem");
        final Path certificate = directory.resolve("certificate.pem");
        Tools.run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=gateway", "-addext",
            "subjectAltName=IP:127.0.0.1", "-keyout", key.toString(), "-out", certificate.toString());
        final InetSocketAddress anyPort = new InetSocketAddress("127.0.0.1", 0);
        restart(gatewayConfig().binary(anyPort).binaryFeed(anyPort).tls(certificate, key));
        assertThat(served.gateway().certificateExpiry().orElseThrow())
            .isBetween(Instant.now().plus(Duration.ofDays(29)), Instant.now().plus(Duration.ofDays(30)));
        final SSLContext trusting = ((JdkSslContext) SslContextBuilder.forClient().trustManager(certificate.toFile())
            .build()).context();

        final FixClient ann = closedLater(new FixClient(
            trusting.getSocketFactory().createSocket("127.0.0.1", served.gateway().fixPort()), ANN, "EVERBOOK"));
        expect(ann.logOn(signers.get(ANN), ""), "35=A");
        assertThat(Tools.run("curl", "-s", "--noproxy", "*", "--cacert", certificate.toString(),
            "https://127.0.0.1:" + served.gateway().jsonPort() + "/api/v3/time")).contains("serverTime");
        final JsonClient stream = closedLater(new JsonClient(
            trusting.getSocketFactory().createSocket("127.0.0.1", served.gateway().jsonPort()), "/ws/btcusdt@depth"));
        stream.send("{\"id\":1,\"method\":\"LIST_SUBSCRIPTIONS\"}", true);
        assertThat(next(stream)).contains("btcusdt@depth");
        ann.send("D", FixClient.order("1", 1, "1"));
        assertThat(next(stream)).contains("depthUpdate");
        assertThatThrownBy(() -> trader(BOB)).isInstanceOf(UncheckedIOException.class);
        final BinaryClient feed = closedLater(new BinaryClient(
            trusting.getSocketFactory().createSocket("127.0.0.1", served.gateway().binaryFeedPort()))).login("", 1);
        final BinaryClient bob = closedLater(new BinaryClient(
            trusting.getSocketFactory().createSocket("127.0.0.1", served.gateway().binaryPort())));
        bob.login("", 0).send('U', BinaryClient.logon(BOB, signers.get(BOB), 0, 0));
        assertThat(List.of(bob.receive().type(), feed.receive().type(), feed.receive().type()))
            .containsExactly('A', 'A', 'S');
        ann.send("D", FixClient.order("2", 1, "1"));
        assertThat(feed.receive().templateId()).isEqualTo(FeedPacketDecoder.TEMPLATE_ID);
    }

    private SocketClient http(final String bytes) {
        final SocketClient line = closedLater(new SocketClient(SocketClient.connect(served.gateway().jsonPort())) { });
        line.write(bytes.getBytes(ISO_8859_1), true);
        return line;
    }
}
