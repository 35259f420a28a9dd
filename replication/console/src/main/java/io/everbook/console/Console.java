package io.everbook.console;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Serves {@code /metrics}, {@code /health/live}, {@code /health/ready} and a page about the sites of an exchange, from
 * threads of its own. It may run in a site's process; one of its own outlives the site.
 */
public final class Console implements AutoCloseable {
    private final StatusPoller watch;
    private final Books books;
    private MetricsServer server;

    private Console(final ConsoleConfig config) {
        watch =
            new StatusPoller(config.sites.get(0), Objects.requireNonNullElse(config.host, config.sites.get(0).host()));
        books = new Books(config.sites, watch::picture);
    }

    /**
     * Starts one.
     *
     * @param config with a site at least.
     * @return it listens.
     */
    public static Console launch(final ConsoleConfig config) {
        if (config.sites.isEmpty()) {
            throw new EverbookException("a console needs the configuration of a site; call ConsoleConfig.site first");
        }
        final Console console = new Console(config);
        try {
            console.serve(config);
            return console;
        } catch (final RuntimeException ex) {
            console.close();
            throw ex;
        }
    }

    private void serve(final ConsoleConfig config) {
        final List<SiteConfig> local = List.copyOf(config.sites);
        new SiteMetrics(config.registry, watch::picture).register();
        new MachineMetrics(config.registry, local).register();
        final Page page = new Page(watch, books, local);
        server = new MetricsServer(config.address, config.registry, () -> watch.picture().notReady(local),
            Map.of("/", page::file, "/state", page::state));
    }

    /** {@return where it listens} */
    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(server, books, watch);
    }
}
