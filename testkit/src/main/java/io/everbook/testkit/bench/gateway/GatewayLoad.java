package io.everbook.testkit.bench.gateway;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.Report;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.site.access.NewKey;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Measures the throughput and memory of one gateway on an embedded exchange, with its clients in the same process.
 * Every second order trades with the previous one.
 */
final class GatewayLoad {
    private static final int BURST = 128;
    private static final int CONNECTIONS = 1_000;
    private static final int ROUNDS = 4;
    private static final int FIX = SandboxMarket.FIRST_TRADER;

    private final SandboxExchange served;
    private final Report report;

    private GatewayLoad(final SandboxExchange served, final Report report) {
        this.served = served;
        this.report = report;
    }

    static void measure(final Path directory, final int orders, final Report report) {
        try (SandboxExchange served = new SandboxExchange(directory.resolve("exchange"),
            SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0).jsonLimits(0, 0)
                .maxConnections(4_096, 4_096),
            message -> System.err.println("WARN " + message))) {
            final GatewayLoad load = new GatewayLoad(served, report);
            load.fix(orders / BURST * BURST);
            load.json(orders / BURST * BURST);
            load.connections();
        }
    }

    private void fix(final int orders) {
        try (FixClient line = fixLine(FIX, served.addTrader(FIX))) {
            rate("fix", orders, (name, isLast) -> line.write(
                line.frame("D", FixClient.now(), FixClient.order("n" + name, 1 + name % 2, "50000")), isLast), () -> {
                    int reports = 0;
                    while (reports < 2 * BURST) {
                        final String answer = line.receive();
                        require(!answer.contains("|150=8|"), answer);
                        reports += answer.contains("|35=8|") ? 1 : 0;
                    }
                });
            resend(line, 2L * orders);
        }
    }

    private FixClient unfunded(final int trader) {
        final NewKey key = NewKey.pair();
        served.addUnfundedTrader(trader, SandboxMarket.KEY, key);
        return fixLine(trader, new Signer(key));
    }

    private FixClient fixLine(final int trader, final Signer signer) {
        final FixClient line = new FixClient(SocketClient.connect(served.gateway().fixPort()), trader, "EVERBOOK");
        require(line.logOn(signer, "").receive().contains("|35=A|"), "no Logon");
        return line;
    }

    private void resend(final FixClient line, final long reports) {
        final List<Long> heaps = new ArrayList<>(List.of(heapMb()));
        final long startNs = System.nanoTime();
        line.send("2", "7=1|16=0");
        for (long count = 0; count < reports;) {
            if (line.receive().contains("|35=8|") && ++count % (reports / ROUNDS) == 0) {
                heaps.add(heapMb());
            }
        }
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        report.field("resend", Map.of("reports", reports, "ms", tookMs, "memoryMb", heaps));
        report.line("resend of %,d reports in %,d ms; memory in MB before and during the resend: %s",
            reports, tookMs, heaps);
    }

    private void json(final int orders) {
        try (JsonClient line = JsonClient.loggedOn(served.gateway().jsonPort(), FIX + 1, served.addTrader(FIX + 1))) {
            rate("json", orders,
                (name, isLast) -> line.send(JsonClient.order("n" + name, 1 + name % 2, "50000"), isLast),
                () -> IntStream.range(0, BURST).mapToObj(i -> line.receive())
                    .forEach(answer -> require(answer.contains("\"status\":200"), answer)));
        }
    }

    /** Measures the rate after the first fifth of the orders, which is a warm-up. One burst is always in flight. */
    private void rate(
        final String door, final int orders, final BiConsumer<Integer, Boolean> send, final Runnable read) {
        final int warm = orders / 5 / BURST * BURST;
        long startNs = System.nanoTime();
        for (int sent = 1; sent <= orders; sent++) {
            send.accept(sent, sent % BURST == 0);
            if (sent % BURST == 0 && sent > BURST) {
                read.run();
            }
            startNs = sent == warm ? System.nanoTime() : startNs;
        }
        read.run();
        final long rate = (orders - warm) * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
        report.field(door + "OrdersPerSecond", rate).line("%-5s %,d orders per second", door, rate);
    }

    /** Requests for a status go through the log and are kept for a resend, as orders are, and leave no order. */
    private void connections() {
        final List<FixClient> lines = IntStream.range(0, CONNECTIONS).mapToObj(i -> unfunded(FIX + 2 + i)).toList();
        final List<Long> heaps = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (final FixClient line : lines) {
                for (int i = 0; i < BURST; i++) {
                    line.write(line.frame("H", FixClient.now(), "11=n" + i + "|55=BTC/USDT|54=1"), i == BURST - 1);
                }
                for (int answers = 0; answers < BURST;) {
                    answers += line.receive().contains("|35=8|") ? 1 : 0;
                }
            }
            heaps.add(heapMb());
        }
        require(served.gateway().status().connections() == CONNECTIONS, "connections were lost");
        lines.forEach(SocketClient::close);
        report.field("connections", Map.of("count", CONNECTIONS, "memoryMb", heaps));
        report.line("%,d FIX sessions; memory in MB after every %,d requests, including client buffers: %s",
            CONNECTIONS, CONNECTIONS * BURST, heaps);
    }

    private static long heapMb() {
        return memoryBytes() >> 20;
    }

    /** Returns the memory used on the heap and in direct buffers. */
    static long memoryBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()
            + ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> "direct".equals(pool.getName())).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException("the measurement is invalid: " + otherwise);
        }
    }
}
