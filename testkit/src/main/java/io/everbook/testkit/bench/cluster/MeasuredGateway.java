package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.testing.FreePorts;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.JavaCommand;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.Rig;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A gateway process that serves FIX and JSON, and has no connected customers. Not thread-safe. */
final class MeasuredGateway implements AutoCloseable {
    private static final String NAME = "gateway";
    private static final String METRIC = "everbook_gateway_records_total";

    /** The reservation itself listens on the first TCP port. */
    private final int port = FreePorts.reserve(4) + 1;
    private final Rig rig;
    private final ReaderKey key;
    private ChildProcess process;

    MeasuredGateway(final Rig rig, final ReaderKey key) {
        this.rig = rig;
        this.key = key;
    }

    /** Starts the gateway with further settings, in place of one that is running. */
    void start(final JavaCommand build, final String... lines) {
        close();
        key.configure(NAME, NAME, "fix.listen=127.0.0.1:" + (port + 1), "json.listen=127.0.0.1:" + (port + 2),
            String.join("\n", lines));
        process = rig.startService(NAME, build, line -> { }, NAME, "--metrics", Integer.toString(port));
    }

    long pid() {
        return process.pid();
    }

    ReaderRate read(final long records) {
        start(ReaderRate.java());
        return ReaderRate.measure(this::sequence, records, Map.of(NAME, pid()));
    }

    long sequence() {
        if (!process.isAlive()) {
            throw new EverbookException("the gateway exited; see " + rig.workspace().logs());
        }
        try (InputStream metrics = URI.create("http://127.0.0.1:" + port + "/metrics").toURL()
            .openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> line.startsWith(METRIC))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(METRIC.length()))).sum();
        } catch (final IOException notListeningYet) {
            return 0;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
