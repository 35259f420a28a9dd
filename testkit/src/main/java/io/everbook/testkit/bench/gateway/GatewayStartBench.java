package io.everbook.testkit.bench.gateway;

import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.cli.support.Report;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how the start time of a gateway depends on the length of the journal. Two embedded exchanges have the same
 * sessions and live orders, but one has ten times the records. Every start runs in a new JVM.
 */
final class GatewayStartBench {
    /** Serves only the released JSON keys {@code ratioLimit} and {@code withinLimit}. */
    private static final double RATIO_LIMIT = 1.5;
    private static final int FACTOR = 10;
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(30);
    private static final long RECORD_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Start, List<Long>> timesMs = new EnumMap<>(Start.class);
    private final Queue<Long> results = new ConcurrentLinkedQueue<>();
    private final Path directory;
    private final Path logs;

    private enum Start {
        AFTER_STOP("afterStop", "after an orderly stop"),
        AFTER_KILL("afterKill", "after a kill"),
        FIRST("withoutCheckpoint", "without a checkpoint");

        private final String key;
        private final String label;

        Start(final String key, final String label) {
            this.key = key;
            this.label = label;
        }
    }

    private GatewayStartBench(final Workspace workspace, final long records, final int liveOrders) {
        directory = workspace.home(Long.toString(records));
        logs = workspace.logs();
        writeJournal(records, liveOrders);
        stop(start(Start.FIRST));
    }

    static void measure(final Workspace workspace, final int records, final int rounds, final Report report) {
        final int liveOrders = Math.min(records / 100, 10_000);
        final int recordsBeforeKill = records / 20;
        final List<Long> sizes = List.of((long) records, (long) FACTOR * records);
        final List<GatewayStartBench> runs =
            sizes.stream().map(size -> new GatewayStartBench(workspace, size, liveOrders)).toList();
        for (int round = 0; round < rounds; round++) {
            runs.forEach(run -> run.restartTwice(recordsBeforeKill));
        }
        final Map<String, Object> result = new TreeMap<>(Map.of("records", sizes, "liveOrders", liveOrders,
            "recordsBeforeKill", recordsBeforeKill, "ratioLimit", RATIO_LIMIT));
        report.line("gateway start with %,d and %,d records, %,d live orders, %,d more records before each kill:",
            sizes.get(0), sizes.get(1), liveOrders, recordsBeforeKill);
        for (final Start kind : Start.values()) {
            final List<Long> ms = runs.stream().map(run -> run.medianMs(kind)).toList();
            final double ratio = (double) ms.get(1) / ms.get(0);
            result.put(kind.key, Map.of("ms", ms, "ratio", ratio, "withinLimit", ratio <= RATIO_LIMIT));
            report.line("  %-22s %,7d ms and %,7d ms: ratio %.2f", kind.label, ms.get(0), ms.get(1), ratio);
        }
        report.field("start", result);
    }

    /** Writes the history of an exchange that has taken 1,000 orders a second until now, and a snapshot at its end. */
    private void writeJournal(final long records, final int liveOrders) {
        final AtomicLong timeNs =
            new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - records * RECORD_INTERVAL_NS);
        final EventListener listener = new EventListener() {
            @Override
            public void onCommandRejected(final CommandRejectedDecoder event) {
                throw new EverbookException("the benchmark's command was rejected: " + event.reason());
            }
        };
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(GatewayStartProcess.config(directory).clock(timeNs::get).conclude())) {
            final TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, listener);
            final List<TradingSession> traders = new ArrayList<>();
            SandboxMarket.market().forEach(operator::submit);
            for (int id = SandboxMarket.FIRST_TRADER; traders.size() < GatewayStartProcess.TRADERS; id++) {
                SandboxMarket.trader(id).forEach(operator::submit);
                traders.add(exchange.logon(id, listener));
            }
            for (long number = 0; exchange.sequence() < records; number++) {
                timeNs.addAndGet(RECORD_INTERVAL_NS);
                final NewOrder order = GatewayStartProcess.order(number, number < liveOrders ? 1 + number % 1_000 : 0);
                GatewayLoad.require(traders.get((int) (number % traders.size())).submit(order) > 0, "the disk is full");
            }
            final CompletableFuture<Path> snapshot = exchange.snapshot();
            while (!snapshot.isDone()) {
                exchange.poll();
            }
            snapshot.join();
        }
    }

    private void restartTwice(final int recordsBeforeKill) {
        try (ChildProcess process = start(Start.AFTER_STOP)) {
            process.writeLine(Integer.toString(recordsBeforeKill));
            awaitResult(process);
            process.kill();
        }
        stop(start(Start.AFTER_KILL));
    }

    private ChildProcess start(final Start kind) {
        final ChildProcess process = ChildProcess.start("gateway",
            new JavaCommand().flag("-Xmx2g").of(GatewayStartProcess.class.getName(), directory.toString()), logs,
            line -> {
                if (line.startsWith(GatewayStartProcess.RESULT)) {
                    results.add(Long.parseLong(line.substring(GatewayStartProcess.RESULT.length())));
                }
            });
        timesMs.computeIfAbsent(kind, absent -> new ArrayList<>()).add(awaitResult(process));
        return process;
    }

    private long awaitResult(final ChildProcess process) {
        Waiting.holds(() -> !results.isEmpty() || !process.isAlive(), TIMEOUT_MS);
        if (results.isEmpty()) {
            process.kill();
            throw new EverbookException("the gateway's process failed; see " + logs);
        }
        return results.remove();
    }

    private void stop(final ChildProcess process) {
        try (process) {
            process.writeLine("");
            GatewayLoad.require(process.awaitExit(TIMEOUT_MS) && process.exitCode() == 0,
                "the gateway did not shut down cleanly; see " + logs);
        }
    }

    private long medianMs(final Start kind) {
        final List<Long> sorted = timesMs.get(kind).stream().sorted().toList();
        return sorted.get(sorted.size() / 2);
    }
}
