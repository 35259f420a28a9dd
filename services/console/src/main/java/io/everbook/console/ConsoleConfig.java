package io.everbook.console;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The configuration of a {@link Console}: the sites to monitor and the address to listen on. Not thread-safe.
 */
public final class ConsoleConfig {
    /** The default TCP port. */
    public static final int PORT = 9870;

    final List<SiteConfig> sites = new ArrayList<>();
    final Set<InetSocketAddress> gateways = new LinkedHashSet<>();
    final Set<InetSocketAddress> historyWriters = new LinkedHashSet<>();
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT);
    PrometheusRegistry registry = new PrometheusRegistry();
    PerpetualsDetail perpetuals = PerpetualsDetail.MARKETS;
    String host;

    /** Creates a configuration without sites that listens on {@link #PORT} of the loopback address. */
    public ConsoleConfig() {
    }

    /**
     * Adds a site that runs on this host. The console reads its disk usage, journal, media driver counters and market
     * data, and polls the status of all sites of its exchange.
     *
     * @param site the site's configuration.
     * @return this configuration.
     * @throws EverbookException if the site was already added, or lists other sites than the first one does.
     */
    public ConsoleConfig site(final SiteConfig site) {
        if (!sites.isEmpty() && !sites.get(0).sites().equals(site.sites())) {
            throw new EverbookException(site.name() + " and " + sites.get(0).name() + " list different sites; a"
                + " console monitors one exchange");
        }
        if (sites.stream().anyMatch(other -> other.member() == site.member())) {
            throw new EverbookException(site.name() + " is named twice; pass each site's configuration once");
        }
        sites.add(site);
        return this;
    }

    /**
     * Adds a gateway, whose state and connections the page then shows.
     *
     * @param metrics the address at which the gateway serves its metrics.
     * @return this.
     */
    public ConsoleConfig gateway(final InetSocketAddress metrics) {
        gateways.add(Objects.requireNonNull(metrics));
        return this;
    }

    /**
     * Adds a history writer, whose state and lag the page then shows.
     *
     * @param metrics the address at which the writer serves its metrics.
     * @return this.
     */
    public ConsoleConfig historyWriter(final InetSocketAddress metrics) {
        historyWriters.add(Objects.requireNonNull(metrics));
        return this;
    }

    /**
     * Sets the address to listen on. The console has no authentication, so restrict access to this address.
     *
     * @param where the address; port 0 selects a free port.
     * @return this configuration.
     */
    public ConsoleConfig listen(final InetSocketAddress where) {
        address = Objects.requireNonNull(where);
        return this;
    }

    /**
     * Sets the local IP address on which the console receives status responses.
     *
     * @param ownHost the address, or null for the address of the first site.
     * @return this configuration.
     */
    public ConsoleConfig host(final String ownHost) {
        host = ownHost;
        return this;
    }

    /**
     * Registers the console's metrics in the application's registry. The console then serves all metrics of that
     * registry.
     *
     * @param own the registry, which can hold the metrics of only one console.
     * @return this configuration.
     */
    public ConsoleConfig registry(final PrometheusRegistry own) {
        registry = Objects.requireNonNull(own);
        return this;
    }

    /**
     * Sets how much the console shows of perpetual futures. While they are active, it replays a local site's journal in
     * an engine of its own, unless the detail is OFF.
     *
     * @param detail the detail; MARKETS is the default.
     * @return this.
     */
    public ConsoleConfig perpetuals(final PerpetualsDetail detail) {
        perpetuals = Objects.requireNonNull(detail);
        return this;
    }
}
