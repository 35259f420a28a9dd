package io.everbook.testkit.bench.gateway;

import io.everbook.cli.support.Report;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.Workspace;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time from an order until each subscriber of an otherwise idle gateway has its trade. After each trade, a
 * {@link BroadcastProcess} sends the same bytes to as many subscribers.
 */
final class StreamDelays {
    private static final double RATIO_MAX = 1.5;
    private static final int WARM_UP_TRADES = 100;

    private final Histogram all = new Histogram(3);
    private final Histogram firstTenth = new Histogram(3);
    private final Histogram lastTenth = new Histogram(3);
    private final RetailSockets sockets;
    private int sent;

    private StreamDelays(final RetailSockets sockets, final int subscribers) {
        this.sockets = sockets;
        for (int i = 0; i < subscribers; i++) {
            sockets.subscribe(List.of("trade"));
        }
    }

    /** Returns whether the gateway favours neither its oldest nor its newest connections. */
    static boolean measure(
        final Workspace workspace, final RetailGateway gateway, final int subscribers, final int trades,
        final Report report) throws IOException {
        final CompletableFuture<Integer> port =
            new CompletableFuture<Integer>().orTimeout(RetailGateway.TIMEOUT_MS, TimeUnit.MILLISECONDS);
        final ChildProcess process = RetailGateway.start(
            workspace, "broadcast", result -> port.complete((int) result), BroadcastProcess.class);
        try (RetailSockets ofGateway = new RetailSockets(gateway.port());
            RetailSockets ofNetty = new RetailSockets(port.join());
            JsonClient trader = gateway.logOn();
            JsonClient events = new JsonClient(gateway.port(), "/ws/btcusdt@trade");
            JsonClient publisher = new JsonClient(port.join(), "/ws")) {
            final StreamDelays own = new StreamDelays(ofGateway, subscribers);
            final StreamDelays bare = new StreamDelays(ofNetty, subscribers);
            for (int i = 0; i < WARM_UP_TRADES + trades; i++) {
                trader.send(JsonClient.order("maker" + i, 1, Integer.toString(RetailGateway.PRICE)), true);
                RetailGateway.requireAccepted(trader);
                own.time(trader, JsonClient.order("taker" + i, 2, Integer.toString(RetailGateway.PRICE)));
                RetailGateway.requireAccepted(trader);
                bare.time(publisher, events.receive());
            }
            final double ratio = own.report("gateway", report);
            bare.report("netty", report);
            final boolean isFair = Math.max(ratio, 1 / ratio) <= RATIO_MAX;
            report.field("fair", isFair).line("the gateway's tenths differ by %s a factor of %.1f",
                isFair ? "at most" : "MORE THAN", RATIO_MAX);
            return isFair;
        } finally {
            process.kill();
        }
    }

    private void time(final JsonClient sender, final String message) {
        final long sentNs = System.nanoTime();
        sender.send(message, true);
        sockets.awaitTrades(++sent);
        final long[] arrivalsNs = sockets.lastTradesNs();
        for (int i = 0; i < arrivalsNs.length && sent > WARM_UP_TRADES; i++) {
            all.recordValue(arrivalsNs[i] - sentNs);
            if (10 * i < arrivalsNs.length) {
                firstTenth.recordValue(arrivalsNs[i] - sentNs);
                lastTenth.recordValue(arrivalsNs[arrivalsNs.length - 1 - i] - sentNs);
            }
        }
    }

    /** Returns the mean delay of the tenth that connected last, divided by that of the first. */
    private double report(final String name, final Report report) {
        final long p50 = all.getValueAtPercentile(50) / 1_000;
        final long p99 = all.getValueAtPercentile(99) / 1_000;
        final long first = (long) firstTenth.getMean() / 1_000;
        final long last = (long) lastTenth.getMean() / 1_000;
        final double ratio = (double) last / first;
        report.field(name + "DelayUs",
            new TreeMap<>(Map.of("p50", p50, "p99", p99, "firstTenth", first, "lastTenth", last, "ratio", ratio)));
        report.line("%-7s delay p50 %,d µs, p99 %,d µs; first tenth %,d µs, last tenth %,d µs, ratio %.2f",
            name, p50, p99, first, last, ratio);
        return ratio;
    }
}
