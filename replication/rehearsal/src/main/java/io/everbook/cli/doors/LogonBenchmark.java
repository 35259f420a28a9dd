package io.everbook.cli.doors;

import io.everbook.cli.Report;
import io.everbook.gateway.sandbox.FixLine;
import io.everbook.gateway.sandbox.Line;
import io.everbook.gateway.sandbox.Practice;
import io.everbook.gateway.sandbox.Served;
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
        try (Served served = new Served(own, Practice.doors(own.resolve("gateway"), 0, 0), ServeCommand::warn)) {
            for (int i = 0; i < SESSIONS; i++) {
                served.addUnfundedTrader(Practice.FIRST_TRADER + i, Practice.PASSWORD, keys.get(i));
            }
            final long firstMs = logOnAll(served.gateway().fixPort(), keys);
            final long againMs = logOnAll(served.gateway().fixPort(), keys);
            report.field(kind + "PasswordLogonsMs", Map.of("first", firstMs, "again", againMs));
            report.line("%,d logons with %s passwords: %,d ms at a new gateway, %,d ms again, none refused",
                SESSIONS, kind, firstMs, againMs);
        }
    }

    private static long logOnAll(final int port, final List<NewKey> keys) {
        final List<FixLine> lines = new ArrayList<>();
        final long startNs = System.nanoTime();
        try {
            for (final NewKey key : keys) {
                lines.add(new FixLine(Line.connect(port), Practice.FIRST_TRADER + lines.size(), "EVERBOOK")
                    .send("A", "98=0|108=3600|141=Y|553=" + Practice.PASSWORD + "|554=" + key.own()));
            }
            for (final FixLine line : lines) {
                final String response = line.receive();
                DoorLoad.require(response.contains("|35=A|"), response);
            }
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        } finally {
            lines.forEach(Line::close);
        }
    }
}
