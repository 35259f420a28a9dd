package io.everbook.cli.support;

import io.everbook.api.EverbookException;
import io.everbook.console.MetricsServer;
import picocli.CommandLine.Option;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Function;

/** A mixin for the addresses at which a service serves its metrics and health checks. */
public final class MetricsOptions {
    @Option(names = "--metrics", paramLabel = "[IP:]PORT", converter = ListenAddress.class,
        description = "Serve /metrics, /health/live and /health/ready at this address. The default IP is 127.0.0.1.")
    private InetSocketAddress address;

    @Option(names = "--metrics-also", paramLabel = "IP", defaultValue = "${env:EVERBOOK_METRICS_ALSO}",
        description = "Serve them on the same port of this address too, such as the one in the tunnel (default: the"
            + " environment variable EVERBOOK_METRICS_ALSO).")
    private InetAddress also;

    public MetricsOptions() {
    }

    /** Starts a server at the addresses. Returns null without {@code --metrics}. */
    public MetricsServer serve(final Function<InetSocketAddress, MetricsServer> start) {
        if (address == null) {
            return null;
        }
        final MetricsServer server = start.apply(address);
        if (also != null && !also.equals(address.getAddress()) && !address.getAddress().isAnyLocalAddress()) {
            try {
                server.listenAlso(also);
            } catch (final EverbookException ex) {
                server.close();
                throw ex;
            }
        }
        return server;
    }
}
