package io.everbook.testkit.bench.gateway;

import io.everbook.cli.support.Report;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SecretDigest;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Logs on 1,000 FIX sessions with different passwords at once, from one address. The first round meets a gateway that
 * has never seen the passwords, and the second round is a reconnect. A refused Logon fails the benchmark.
 */
final class LogonBenchmark {
    private static final int SESSIONS = 1_000;

    private LogonBenchmark() {
    }

    static void measure(final Path directory, final Report report) {
        measure(directory, "generated", session -> NewKey.secret(), report);
        measure(directory, "chosen", session -> new NewKey("pw" + session, SecretDigest.slow("pw" + session)), report);
    }

    private static void measure(
        final Path directory, final String kind, final IntFunction<NewKey> passwords, final Report report) {
        final List<NewKey> keys = IntStream.range(0, SESSIONS).parallel().mapToObj(passwords).toList();
        final Path own = directory.resolve("logons-" + kind);
        try (SandboxExchange served =
            new SandboxExchange(own, SandboxMarket.gatewayConfig(own.resolve("gateway"), 0, 0),
                message -> System.err.println("WARN " + message))) {
            for (int i = 0; i < SESSIONS; i++) {
                served.addUnfundedTrader(SandboxMarket.FIRST_TRADER + i, SandboxMarket.PASSWORD, keys.get(i));
            }
            final long firstMs = logOnAll(served.gateway().fixPort(), keys);
            final long againMs = logOnAll(served.gateway().fixPort(), keys);
            report.field(kind + "PasswordLogonsMs", Map.of("first", firstMs, "again", againMs));
            report.line("%,d logons with %s passwords: %,d ms at a new gateway, %,d ms again, none refused",
                SESSIONS, kind, firstMs, againMs);
        }
    }

    private static long logOnAll(final int port, final List<NewKey> keys) {
        final List<FixClient> lines = new ArrayList<>();
        final long startNs = System.nanoTime();
        try {
            for (final NewKey key : keys) {
                lines.add(
                    new FixClient(SocketClient.connect(port), SandboxMarket.FIRST_TRADER + lines.size(), "EVERBOOK")
                    .send("A", "98=0|108=3600|141=Y|553=" + SandboxMarket.PASSWORD + "|554=" + key.own()));
            }
            for (final FixClient line : lines) {
                final String response = line.receive();
                GatewayLoad.require(response.contains("|35=A|"), response);
            }
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        } finally {
            lines.forEach(SocketClient::close);
        }
    }
}
