package io.everbook.testkit.bench.gateway;

import io.everbook.cli.support.Report;
import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.bench.gateway.RetailGateway.Round;
import io.everbook.testkit.bench.gateway.RetailProcess.Query;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Compares the order throughput of two gateways in alternating rounds. One has only a trader. The other also has
 * customers, an idle user stream for every tenth of them, and a market data subscriber for every hundredth.
 */
final class RetailBenchmark {
    /** Serves only the released JSON keys {@code ratioFloor} and {@code passed}. */
    private static final double RATIO_FLOOR = 0.8;
    private static final int WARM_UP_ROUNDS = 2;
    private static final int TIMED_TRADES_PER_ROUND = 100;

    private final Map<String, Object> result = new LinkedHashMap<>();
    private final Report report;
    private final int customers;
    private final int rounds;
    private final int bursts;
    private final int tradesPerBurst;

    RetailBenchmark(final Report report, final int customers, final int rounds, final int requests, final int trades) {
        this.report = report;
        this.customers = customers;
        this.rounds = rounds;
        bursts = Math.max(1, requests / rounds / RetailGateway.BURST);
        tradesPerBurst = trades;
    }

    void measure(final Workspace workspace) {
        final MasterKey master = MasterKey.generate();
        final List<NewKey> keys = IntStream.range(0, 1 + customers)
            .mapToObj(i -> master.newKey(SandboxMarket.FIRST_TRADER + i, SandboxMarket.KEY)).toList();
        try (RetailGateway plain = new RetailGateway(workspace, "plain", master, keys.subList(0, 1));
            RetailGateway retail = new RetailGateway(workspace, "retail", master, keys);
            RetailSockets sockets = new RetailSockets(retail.port())) {
            connect(plain, retail, sockets, keys.subList(1, 1 + customers / 10));
            compare(plain, retail, sockets);
            report.field("retail", result);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Compares with the subscribers alone, and then measures their delays. Returns whether those are fair. */
    boolean measureStreams(final Workspace workspace) {
        final int subscribers = customers / 100;
        final MasterKey master = MasterKey.generate();
        final List<NewKey> keys = List.of(master.newKey(SandboxMarket.FIRST_TRADER, SandboxMarket.KEY));
        try (RetailGateway streaming = new RetailGateway(workspace, "streaming", master, keys)) {
            try (RetailGateway plain = new RetailGateway(workspace, "plain", master, keys);
                RetailSockets sockets = new RetailSockets(streaming.port())) {
                IntStream.range(0, subscribers).forEach(i -> sockets.subscribe(RetailSockets.STREAMS));
                report.field("subscribers", subscribers).line("%,d market data subscribers", subscribers);
                compare(plain, streaming, sockets);
                report.field("orderEntry", result);
            }
            return StreamDelays.measure(workspace, streaming, subscribers, rounds * TIMED_TRADES_PER_ROUND, report);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void connect(
        final RetailGateway plain, final RetailGateway retail, final RetailSockets sockets, final List<NewKey> keys) {
        final int subscribers = customers / 100;
        // The first connection loads classes and allocates buffer pools.
        List.of(plain, retail).forEach(gateway -> gateway.trade(1, 0));
        final long empty = plain.ask(Query.MEMORY_BYTES);
        final long defined = retail.ask(Query.MEMORY_BYTES);
        IntStream.range(0, keys.size()).parallel()
            .forEach(i -> sockets.openUserStream(RetailProcess.FIRST_CUSTOMER + i, new Signer(keys.get(i))));
        final long streaming = retail.ask(Query.MEMORY_BYTES);
        IntStream.range(0, subscribers).forEach(i -> sockets.subscribe(RetailSockets.STREAMS));
        final long subscribed = retail.ask(Query.MEMORY_BYTES);
        memory("customers", "customers", customers, defined - empty);
        memory("idleStreams", "idle user streams", keys.size(), streaming - defined);
        memory("subscribers", "market data subscribers", subscribers, subscribed - streaming);
    }

    private void memory(final String key, final String label, final int count, final long bytes) {
        result.put(key, new TreeMap<>(Map.of("count", count, "bytesEach", bytes / count)));
        report.line("%,9d %-24s %,7d bytes each", count, label, bytes / count);
    }

    private void compare(final RetailGateway plain, final RetailGateway retail, final RetailSockets sockets) {
        final List<Round> without = new ArrayList<>();
        final List<Round> with = new ArrayList<>();
        long warmBytes = 0;
        long longestDelayNs = 0;
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            final Round plainRound = plain.trade(bursts, tradesPerBurst);
            final Round retailRound = retail.trade(bursts, tradesPerBurst);
            final long endNs = System.nanoTime();
            sockets.awaitTrades(retail.trades());
            if (round < 0) {
                warmBytes = sockets.bytes();
            } else {
                longestDelayNs = Math.max(longestDelayNs, System.nanoTime() - endNs);
                without.add(plainRound);
                with.add(retailRound);
            }
        }
        final double plainRate = summarise("without", without);
        final double ratio = summarise("with", with) / plainRate;
        final long bytes = sockets.bytes() - warmBytes;
        final long delayMs = TimeUnit.NANOSECONDS.toMillis(longestDelayNs);
        result.put("marketData", new TreeMap<>(Map.of("streams", RetailSockets.STREAMS, "bytesRead", bytes,
            "tradesPer100Requests", tradesPerBurst, "lastTradeDelayMs", delayMs)));
        result.put("ratio", ratio);
        result.put("ratioFloor", RATIO_FLOOR);
        result.put("passed", ratio >= RATIO_FLOOR);
        report.line("the subscribers read %,d MB, and had every trade within %,d ms of a round's end",
            bytes / 1_000_000, delayMs);
        report.line("ratio %.2f", ratio);
    }

    /** Returns the rate over all rounds. Unlike a median, it includes the pauses for checkpoints. */
    private long summarise(final String name, final List<Round> measured) {
        final long requests = (long) bursts * RetailGateway.BURST;
        final long scaled = requests * TimeUnit.SECONDS.toNanos(1);
        final long rate = rounds * scaled / measured.stream().mapToLong(Round::elapsedNs).sum();
        final long cpuNs = measured.stream().mapToLong(Round::cpuNs).sum() / (rounds * requests);
        final long waitMs =
            TimeUnit.NANOSECONDS.toMillis(measured.stream().mapToLong(Round::longestWaitNs).max().orElseThrow());
        result.put(name, new TreeMap<>(Map.of("requestsPerSecond", rate, "threadCpuNsPerRequest", cpuNs,
            "longestWaitMs", waitMs, "rounds", measured.stream().map(each -> scaled / each.elapsedNs()).toList())));
        report.line("%-7s them: %,d requests per second, %,d ns of the gateway's thread each, longest wait %,d ms",
            name, rate, cpuNs, waitMs);
        return rate;
    }
}
