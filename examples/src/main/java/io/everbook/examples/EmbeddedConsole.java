package io.everbook.examples;

import io.everbook.console.Console;
import io.everbook.console.ConsoleConfig;
import io.everbook.site.SiteConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.net.InetSocketAddress;

/** Serves a site's metrics, health checks and web console from an application's own process. */
public final class EmbeddedConsole {
    private EmbeddedConsole() {
    }

    /** Starts the console and adds its metrics to the application's registry. The caller closes the console. */
    public static Console start(SiteConfig site, InetSocketAddress address, PrometheusRegistry registry) {
        return Console.launch(new ConsoleConfig().site(site).listen(address).registry(registry));
    }
}
