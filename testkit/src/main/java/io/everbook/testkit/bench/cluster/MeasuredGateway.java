package io.everbook.testkit.bench.cluster;

import io.everbook.api.EverbookException;
import io.everbook.testing.FreePorts;
import io.everbook.testkit.process.ChildProcess;
import io.everbook.testkit.process.ReaderKey;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.Workspace;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A new gateway process that serves FIX and JSON, and has no connected customers. Not thread-safe. */
final class MeasuredGateway implements AutoCloseable {
    private static final String NAME = "gateway";
    private static final String METRIC = "everbook_gateway_records_total";

    /** The reservation itself listens on the first TCP port. */
    private final int port = FreePorts.reserve(4) + 1;
    private final Workspace workspace;
    private final ChildProcess process;

    MeasuredGateway(final Rig rig, final ReaderKey key) {
        workspace = rig.workspace();
        key.configure(NAME, NAME, "fix.listen=127.0.0.1:" + (port + 1), "json.listen=127.0.0.1:" + (port + 2));
        process = rig.startService(NAME, ReaderRate.java(), line -> { }, NAME, "--metrics", Integer.toString(port));
    }

    ReaderRate read(final long records) {
        return ReaderRate.measure(this::sequence, records, Map.of(NAME, process.pid()));
    }

    private long sequence() {
        if (!process.isAlive()) {
            throw new EverbookException("the gateway exited; see " + workspace.logs());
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
        process.kill();
    }
}
