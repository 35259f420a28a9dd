package io.everbook.gateway;

import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class DrainTest extends ProxyRig {
    private static final String AWAITS_BODY = "Expect: 100-continue\r\nContent-Length: 1\r\n";

    @Override
    protected GatewayConfig gatewayConfig() {
        return super.gatewayConfig().loadBalancer(trusting().drainTimeout(Duration.ofHours(1)));
    }

    @Test
    void shouldFailTheHealthCheckWhileItStillServes() {
        restart(gatewayConfig().loadBalancer(trusting().drainDelay(Duration.ofHours(1))));
        assertThat(ask(http(), HEALTH)).startsWith("200");
        final CompletableFuture<Void> drained = drain();
        await(() -> !served.gateway().status().isReady());

        assertThat(ask(http(), HEALTH)).startsWith("503");
        assertThat(ask(http(), signed(ANN, "POST", "order", BID))).startsWith("200").contains("connection: close");
        trader(BOB);
        served.gateway().close();
        drained.join();
    }

    @Test
    void shouldFinishRequestsInFlightAndTellEveryClient() {
        final FixClient fix = line("watcher", "EVERBOOK-MD").send("A", "98=0|108=30|141=Y");
        expect(fix, "35=A");
        final JsonClient stream = socket("/ws");
        final SocketClient idle = http();
        assertThat(ask(idle, PING)).startsWith("200");
        final SocketClient busy = http();
        assertThat(ask(busy, signed(ANN, "POST", "order", BID) + AWAITS_BODY)).startsWith("100");
        final CompletableFuture<Void> drained = drain();

        expectEof(idle);
        busy.write(new byte[] {'&'}, true);
        assertThat(busy.readUntil("}")).contains("connection: close", "\"status\":\"NEW\"");
        assertThatThrownBy(stream::receive).hasMessageContaining("closed 1001: the gateway is shutting down");
        expect(fix, "35=5|58=the gateway is shutting down");
        stream.close();
        fix.close();
        drained.join();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRespondToEveryWebSocketOrderThatItHasPlaced() {
        final JsonClient line = socket("/ws-api/v3");
        final String order = "apiKey=2.api&price=1&quantity=1&recvWindow=60000&side=BUY&symbol=BTCUSDT&timestamp="
            + System.currentTimeMillis() + "&type=LIMIT";
        final String text =
            JsonClient.request("1", "order.place", order + "&signature=" + signers.get(ANN).sign(order));
        IntStream.rangeClosed(1, 100).forEach(count -> line.send(text, count == 100));
        final List<String> responses = new ArrayList<>(List.of(next(line)));
        final CompletableFuture<Void> drained = drain();

        assertThatThrownBy(() -> Stream.generate(() -> next(line)).forEach(responses::add))
            .hasMessageContaining("closed 1001");
        line.close();
        drained.join();
        restart(gatewayConfig());
        responses.removeIf(response -> response.contains("'code':-1001"));
        assertThat(responses).allMatch(response -> response.contains("'status':'NEW'"));
        assertThat(get("depth?symbol=BTCUSDT")).contains("[['1.00','" + responses.size() + ".00000000']]");
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldWaitForAFixSessionWhoseReportsOutlastTheLogoutTimeout() {
        final int orders = 25_000;
        final FixClient behind = trader(ANN);
        final long before = served.exchange().call(EmbeddedExchange::sequence).join();
        IntStream.range(0, orders).forEach(id -> behind.send("D", FixClient.order("%036d".formatted(id), 1, "1")));
        await(() -> served.gateway().status().sequence() >= before + orders);
        final FixClient unconfirming = trader(BOB);
        final CompletableFuture<Void> drained = drain();
        expectEnd(unconfirming, "shutting down");

        assertThat(Stream.generate(behind::receive).dropWhile(message -> !message.contains("|35=5|")).findFirst())
            .get().asString().contains("shutting down");
        behind.close();
        drained.join();
    }

    @Test
    void shouldStopWaitingAfterTheTimeout() {
        restart(gatewayConfig().loadBalancer(trusting().drainTimeout(Duration.ofMillis(20))));
        final SocketClient stuck = http();
        assertThat(ask(stuck, PING + AWAITS_BODY)).startsWith("100");

        drain().join();
        expectEof(stuck);
    }

    private CompletableFuture<Void> drain() {
        return CompletableFuture.runAsync(served.gateway()::drain, task -> new Thread(task, "drain").start())
            .orTimeout(1, TimeUnit.MINUTES);
    }
}
