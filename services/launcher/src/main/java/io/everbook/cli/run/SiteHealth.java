package io.everbook.cli.run;

import io.everbook.api.EverbookException;
import io.everbook.console.MetricsServer;
import io.everbook.logging.Log;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Serves a site's health checks, from before the site starts until the process ends. Thread safe. */
final class SiteHealth {
    private volatile Supplier<String> notReady = () -> "starting";

    /** Starts the server. If the port was chosen freely, a container's health check finds the URL in the file. */
    MetricsServer serve(final InetSocketAddress address, final String urlFile) {
        final MetricsServer server = new MetricsServer(address, new PrometheusRegistry(), () -> notReady.get());
        final String host = address.getAddress().getHostAddress();
        try {
            if (urlFile != null && !urlFile.isEmpty()) {
                Files.writeString(Path.of(urlFile),
                    "http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + server.port() + "/health/ready");
            }
        } catch (final IOException ex) {
            server.close();
            throw new EverbookException("cannot write the URL of the health check to " + urlFile + ": " + ex, ex);
        }
        Log.of(SiteHealth.class).info("HEALTH port=" + server.port());
        return server;
    }

    void follow(final Supplier<String> site) {
        notReady = site;
    }
}
