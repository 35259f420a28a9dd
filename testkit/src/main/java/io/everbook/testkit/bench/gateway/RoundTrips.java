package io.everbook.testkit.bench.gateway;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.support.Report;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.flow.Pacer;
import io.everbook.testkit.verify.gateway.Providers;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Measures the time from an order to its first response at 1,000 orders per second, alternating between the Java
 * client, FIX, WebSocket and the binary port. The orders are immediate-or-cancel and do not match, so the sites do the
 * same work for each protocol. It then compares the CPU time of a gateway for FIX and JSON with that of a binary one.
 */
final class RoundTrips {
    private static final int WARM_ORDERS = 15_000;
    private static final int ORDERS = 2_000;
    private static final int RATE = 1_000;
    private static final int BURST = 50;
    private static final int WARM_BURSTS = 6_000;
    private static final int BURSTS = 1_000;
    private static final int LIBRARY = SandboxMarket.FIRST_TRADER;

    private RoundTrips() {
    }

    static void measure(final Providers providers, final int rounds, final Report report) {
        providers.protocols(at -> at == 0, at -> at == 1);
        providers.start(4, 2);
        final NewKey key = NewKey.pair();
        providers.administer(List.of(SandboxMarket.key(LIBRARY, "library", key)));
        try (ExchangeClient client = providers.client(LIBRARY, LIBRARY, key.own(), new EventListener() { });
            FixClient fix = new FixClient(SocketClient.connect(providers.fixPort(0)), LIBRARY + 1, "EVERBOOK");
            JsonClient json = JsonClient.loggedOn(providers.jsonPort(0), LIBRARY + 2, providers.signer(LIBRARY + 2));
            BinaryClient binary = new BinaryClient(SocketClient.connect(providers.binaryPort(1)))) {
            fix.logOn(providers.signer(LIBRARY + 1), "").receive();
            binary.login("", 0).send('U', BinaryClient.logon(LIBRARY + 3, providers.signer(LIBRARY + 3), 0, 0));
            GatewayLoad.require(binary.receive().type() == 'A', "the binary logon was rejected");
            final Map<String, LongConsumer> ways = new LinkedHashMap<>();
            ways.put("library", number -> order(client, number));
            ways.put("fix", number -> orders(fix, number, 1));
            ways.put("json", number -> order(json, number));
            ways.put("binary", number -> orders(binary, number, 1));
            final Runnable keepAlive = () -> {
                client.poll();
                binary.keepAlive();
            };
            report(time(ways, rounds, keepAlive), report);
            compareCpu(providers, rounds, report, keepAlive,
                List.of(number -> orders(fix, number, BURST), number -> orders(binary, number, BURST)));
        }
    }

    /** Each sender enters a burst of orders at the gateway of its index, whose CPU time is measured meanwhile. */
    private static void compareCpu(
        final Providers providers, final int rounds, final Report report, final Runnable keepAlive,
        final List<LongConsumer> senders) {
        final double[][] cpuUs = new double[senders.size()][rounds];
        long number = Integer.MAX_VALUE;
        for (int round = -1; round < rounds; round++) {
            for (int at = 0; at < senders.size(); at++) {
                final Duration before = providers.gatewayCpu(at);
                for (int burst = 0; burst < (round < 0 ? WARM_BURSTS : BURSTS); burst++, number += BURST) {
                    senders.get(at).accept(number);
                    keepAlive.run();
                }
                cpuUs[at][Math.max(0, round)] = providers.gatewayCpu(at).minus(before).toNanos() / 1e3 / BURSTS / BURST;
            }
        }
        final double ratio = median(IntStream.range(0, rounds).mapToDouble(i -> cpuUs[1][i] / cpuUs[0][i]).toArray());
        report.field("fixCpuUs", median(cpuUs[0])).field("binaryCpuUs", median(cpuUs[1]))
            .field("binaryCpuRatio", ratio);
        report.line("gateway CPU time per order: FIX %.1f µs, binary %.1f µs, ratio %.2f",
            median(cpuUs[0]), median(cpuUs[1]), ratio);
    }

    private static double median(final double[] values) {
        return Math.round(100 * DoubleStream.of(values).sorted().toArray()[values.length / 2]) / 100.0;
    }

    private static Map<String, Histogram> time(
        final Map<String, LongConsumer> ways, final int rounds, final Runnable keepAlive) {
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
                    keepAlive.run();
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
        final NewOrder order = order(number);
        while (client.submit(order) < 0) {
            idle.idle(client.poll());
        }
        while (client.unanswered() > 0) {
            idle.idle(client.poll());
        }
    }

    private static NewOrder order(final long number) {
        return new NewOrder().instrument(1).clientOrderId(0, number).side(Side.BUY).limit(100)
            .quantity(100 * SandboxMarket.LOT).timeInForce(TimeInForce.IOC);
    }

    private static void orders(final BinaryClient line, final long first, final int count) {
        for (int i = 0; i < count; i++) {
            line.send(order(first + i), i == count - 1);
        }
        for (int accepted = 0; accepted < count;) {
            final BinaryClient.Packet event = line.receive();
            if (event.type() != 'S') {
                GatewayLoad.require(false, event.text());
            } else if (event.templateId() == CommandRejectedDecoder.TEMPLATE_ID) {
                GatewayLoad.require(false, new CommandRejectedDecoder()
                    .wrapAndApplyHeader(event.payload(), 0, new MessageHeaderDecoder()).reason().name());
            }
            accepted += event.templateId() == OrderAcceptedDecoder.TEMPLATE_ID ? 1 : 0;
        }
    }

    private static void orders(final FixClient line, final long first, final int count) {
        for (int i = 0; i < count; i++) {
            line.write(line.frame("D", FixClient.now(), FixClient.order("n" + (first + i), 1, "1")
                .replace("|59=1", "|59=3")), i == count - 1);
        }
        for (int accepted = 0; accepted < count;) {
            final String answer = line.receive();
            GatewayLoad.require(!answer.contains("|150=8|"), answer);
            accepted += answer.contains("|150=0|") ? 1 : 0;
        }
    }

    private static void order(final JsonClient line, final long number) {
        line.send(JsonClient.order("n" + number, 1, "1&timeInForce=IOC"), true);
        final String answer = line.receive();
        GatewayLoad.require(answer.contains("\"status\":200"), answer);
    }
}
