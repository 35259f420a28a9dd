package io.everbook.testkit.bench.gateway;

import io.everbook.gateway.keys.MasterKey;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.site.access.NewKey;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.Waiting;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Controls a {@link RetailProcess} and sends its trader's orders. Some pairs of requests make a trade. Each other pair
 * enters a resting order and cancels an earlier one.
 */
final class RetailGateway implements AutoCloseable {
    static final int BURST = 100;
    static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(5);
    static final int PRICE = 50_000;

    private static final int RESTING = 200;

    private final Queue<Long> results = new ConcurrentLinkedQueue<>();
    private final NewKey key;
    private final ChildProcess process;
    private final Path logs;
    private long rested;
    private long trades;

    /** The elapsed time and the CPU time of the gateway's thread, and the longest wait for a burst's responses. */
    record Round(long elapsedNs, long cpuNs, long longestWaitNs) {
    }

    /** Starts the process without waiting. The trader's key is first. */
    RetailGateway(final Workspace workspace, final String name, final MasterKey master, final List<NewKey> keys)
        throws IOException {
        key = keys.get(0);
        final Path directory = Files.createDirectories(workspace.home(name));
        Files.write(directory.resolve(RetailProcess.KEYS), keys.stream().map(NewKey::known).toList());
        logs = workspace.logs();
        process = start(workspace, name, results::add, RetailProcess.class, directory.toString());
        process.writeLine(master.text());
    }

    /** Starts a JVM with the launcher's GC settings, and passes on the results that it prints. */
    static ChildProcess start(
        final Workspace workspace, final String name, final LongConsumer results, final Class<?> main,
        final String... args) {
        // Without dead space, the heap that is used after a full collection is exactly the live objects.
        final JavaCommand java = new JavaCommand().flag("-XX:+UseSerialGC").flag("-Xmn32m").flag("-Xms2g")
            .flag("-XX:MetaspaceSize=128m").flag("-XX:MarkSweepDeadRatio=0");
        return ChildProcess.start(name, java.of(main.getName(), args), workspace.logs(), line -> {
            if (line.startsWith(GatewayStartProcess.RESULT)) {
                results.accept(Long.parseLong(line.substring(GatewayStartProcess.RESULT.length())));
            }
        });
    }

    long ask(final RetailProcess.Query query) {
        process.writeLine(query.name());
        Waiting.holds(() -> !results.isEmpty() || !process.isAlive(), TIMEOUT_MS);
        GatewayLoad.require(!results.isEmpty(), "the gateway's process failed; see " + logs);
        return results.remove();
    }

    int port() {
        return (int) ask(RetailProcess.Query.PORT);
    }

    long trades() {
        return trades;
    }

    JsonClient logOn() {
        return JsonClient.loggedOn(port(), SandboxMarket.FIRST_TRADER, new Signer(key));
    }

    static void requireAccepted(final JsonClient line) {
        final String response = line.receive();
        GatewayLoad.require(response.contains("\"status\":200"), response);
    }

    /** Sends bursts of requests, and keeps one in flight while it reads the responses to the previous one. */
    Round trade(final int bursts, final int tradesPerBurst) {
        try (JsonClient line = logOn()) {
            final long cpuNs = ask(RetailProcess.Query.THREAD_CPU_NS);
            final long startNs = System.nanoTime();
            long longestNs = 0;
            send(line, tradesPerBurst);
            for (int burst = 1; burst <= bursts; burst++) {
                if (burst < bursts) {
                    send(line, tradesPerBurst);
                }
                final long sentNs = System.nanoTime();
                for (int i = 0; i < BURST; i++) {
                    requireAccepted(line);
                }
                longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
            }
            return new Round(System.nanoTime() - startNs, ask(RetailProcess.Query.THREAD_CPU_NS) - cpuNs, longestNs);
        }
    }

    private void send(final JsonClient line, final int tradesPerBurst) {
        for (int pair = 0; pair < BURST / 2; pair++) {
            final boolean isLast = pair == BURST / 2 - 1;
            if (pair < tradesPerBurst) {
                line.send(JsonClient.order("b" + trades, 1, Integer.toString(PRICE)), false);
                line.send(JsonClient.order("s" + trades++, 2, Integer.toString(PRICE)), isLast);
            } else {
                line.send(nextResting(), false);
                line.send(rested < RESTING ? nextResting() : JsonClient.request("c", "order.cancel",
                    "symbol=BTCUSDT&origClientOrderId=r" + (rested - RESTING - 1) + "&timestamp="
                    + System.currentTimeMillis()), isLast);
            }
        }
    }

    private String nextResting() {
        final boolean buys = rested % 2 == 0;
        final long distance = 1 + rested % 21;
        return JsonClient.order("r" + rested++, buys ? 1 : 2, Long.toString(PRICE + (buys ? -distance : distance)));
    }

    @Override
    public void close() {
        process.kill();
    }
}
