package io.everbook.console;

import io.everbook.api.EverbookException;
import io.everbook.site.SiteConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What a {@link Console} watches, and where it is served. */
public final class ConsoleConfig {
    /** Where it listens unless told otherwise. */
    public static final int PORT = 9870;

    final List<SiteConfig> sites = new ArrayList<>();
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT);
    PrometheusRegistry registry = new PrometheusRegistry();
    String host;

    /** Has no site yet. */
    public ConsoleConfig() {
    }

    /**
     * Adds a site of this machine, whose disk, journal, media driver and market data are read. All sites of its
     * exchange are asked for their status.
     *
     * @param site its configuration.
     * @return this.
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
     * Sets where it listens. It asks for no password: whoever reaches the port sees all.
     *
     * @param where port 0 takes a free one.
     * @return this.
     */
    public ConsoleConfig listen(final InetSocketAddress where) {
        address = Objects.requireNonNull(where);
        return this;
    }

    /**
     * Sets the address at which the sites' answers are awaited.
     *
     * @param ownHost null for that of the first site.
     * @return this.
     */
    public ConsoleConfig host(final String ownHost) {
        host = ownHost;
        return this;
    }

    /**
     * Has the metrics join the embedder's own, which are then served too.
     *
     * @param own takes the metrics of one console.
     * @return this.
     */
    public ConsoleConfig registry(final PrometheusRegistry own) {
        registry = Objects.requireNonNull(own);
        return this;
    }
}
