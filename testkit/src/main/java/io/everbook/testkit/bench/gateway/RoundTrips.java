package io.everbook.testkit.bench.gateway;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.support.Report;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.flow.Pacer;
import io.everbook.testkit.verify.gateway.Providers;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Measures the time from an order to its first response at 1,000 orders per second, alternating between the Java
 * client, FIX and WebSocket. The orders are immediate-or-cancel and do not match, so the sites do the same work for
 * each protocol.
 */
final class RoundTrips {
    private static final int WARM_ORDERS = 15_000;
    private static final int ORDERS = 2_000;
    private static final int RATE = 1_000;
    private static final int LIBRARY = SandboxMarket.FIRST_TRADER;

    private RoundTrips() {
    }

    static void measure(final Providers providers, final int rounds, final Report report) {
        providers.start(3, 1);
        final NewKey key = NewKey.pair();
        providers.administer(List.of(SandboxMarket.key(LIBRARY, "library", key)));
        try (ExchangeClient client = providers.client(LIBRARY, LIBRARY, key.own(), new EventListener() { });
            FixClient fix = new FixClient(SocketClient.connect(providers.fixPort(0)), LIBRARY + 1, "EVERBOOK");
            JsonClient json = JsonClient.loggedOn(providers.jsonPort(0), LIBRARY + 2, providers.signer(LIBRARY + 2))) {
            fix.logOn(providers.signer(LIBRARY + 1), "").receive();
            final Map<String, LongConsumer> ways = new LinkedHashMap<>();
            ways.put("library", number -> order(client, number));
            ways.put("fix", number -> order(fix, number));
            ways.put("json", number -> order(json, number));
            report(time(ways, rounds, client), report);
        }
    }

    private static Map<String, Histogram> time(
        final Map<String, LongConsumer> ways, final int rounds, final ExchangeClient client) {
        final Map<String, Histogram> times = new LinkedHashMap<>();
        final Pacer pacer = Pacer.perSecond(RATE);
        long number = 0;
        while (number < WARM_ORDERS) {
            final long next = ++number;
            ways.values().forEach(way -> way.accept(next));
        }
        for (int round = 0; round < rounds; round++) {
            for (final Map.Entry<String, LongConsumer> way : ways.entrySet()) {
                final Histogram histogram = times.computeIfAbsent(way.getKey(), name -> new Histogram(3));
                for (int i = 0; i < ORDERS; i++) {
                    // Only one order is in flight, so a slow response delays the later orders.
                    pacer.start(System.nanoTime());
                    way.getValue().accept(++number);
                    histogram.recordValue(System.nanoTime() - pacer.advance());
                    client.poll();
                    LockSupport.parkNanos(pacer.nextNs() - System.nanoTime());
                }
            }
        }
        return times;
    }

    private static void report(final Map<String, Histogram> times, final Report report) {
        final long floorNs = times.get("library").getValueAtPercentile(50);
        times.forEach((way, histogram) -> {
            final long p50 = histogram.getValueAtPercentile(50);
            final long p99 = histogram.getValueAtPercentile(99);
            report.field(way + "RoundTripUs",
                Map.of("p50", p50 / 1_000, "p99", p99 / 1_000, "added", (p50 - floorNs) / 1_000));
            report.line("%-8s round trip p50 %,5d µs (%+d), p99 %,6d µs", way, p50 / 1_000, (p50 - floorNs) / 1_000,
                p99 / 1_000);
        });
    }

    private static void order(final ExchangeClient client, final long number) {
        final IdleStrategy idle = new BackoffIdleStrategy(10, 5, 1_000, 50_000);
        final NewOrder order = new NewOrder().instrument(1).clientOrderId(0, number).side(Side.BUY).limit(100)
            .quantity(100 * SandboxMarket.LOT).timeInForce(TimeInForce.IOC);
        while (client.submit(order) < 0) {
            idle.idle(client.poll());
        }
        while (client.unanswered() > 0) {
            idle.idle(client.poll());
        }
    }

    private static void order(final FixClient line, final long number) {
        line.send("D", FixClient.order("n" + number, 1, "1").replace("|59=1", "|59=3"));
        String answer;
        do {
            answer = line.receive();
            GatewayLoad.require(!answer.contains("|150=8|"), answer);
        } while (!answer.contains("|150=0|"));
    }

    private static void order(final JsonClient line, final long number) {
        line.send(JsonClient.order("n" + number, 1, "1&timeInForce=IOC"), true);
        final String answer = line.receive();
        GatewayLoad.require(answer.contains("\"status\":200"), answer);
    }
}
