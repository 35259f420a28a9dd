package io.everbook.console;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An HTTP server for monitoring an exchange. It serves {@code /metrics}, {@code /health/live}, {@code /health/ready}
 * and a status page.
 *
 *
 * <p>The console runs on its own threads until it is closed. It can run inside a site's process, but in a separate
 * process it remains available when the site fails.
 */
public final class Console implements AutoCloseable {
    private final StatusPoller poller;
    private final Books books;
    private final ServicePoller gateways;
    private final ServicePoller writers;
    private final PerpetualsFollower perpetuals;
    private MetricsServer server;

    private Console(final ConsoleConfig config) {
        poller =
            new StatusPoller(config.sites.get(0), Objects.requireNonNullElse(config.host, config.sites.get(0).host()));
        books = new Books(config.sites, poller::cluster);
        perpetuals = new PerpetualsFollower(config.sites, poller::cluster, config.perpetuals);
        gateways = new ServicePoller(ServicePoller.Kind.GATEWAY, config.gateways);
        writers = new ServicePoller(ServicePoller.Kind.HISTORY_WRITER, config.historyWriters);
    }

    /**
     * Starts a console.
     *
     * @param config the configuration, with at least one site.
     * @return the running console, which the caller must close.
     * @throws EverbookException if no site is configured or the address cannot be bound.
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
        new SiteMetrics(config.registry, poller::cluster).register();
        new MachineMetrics(config.registry, local).register();
        new PerpetualMetrics(config.registry, perpetuals::panel).register();
        final Page page = new Page(poller, gateways, writers, books, perpetuals, local);
        server = new MetricsServer(config.address, config.registry, () -> poller.cluster().notReady(local),
            Map.of("/", page::file, "/state", page::state));
    }

    /** {@return the TCP port on which the console listens} */
    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(server, gateways, writers, books, perpetuals, poller);
    }
}
