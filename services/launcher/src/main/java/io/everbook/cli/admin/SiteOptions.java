package io.everbook.cli.admin;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.OwnCredentials;
import io.everbook.client.ClientConfig;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteStatuses;
import io.everbook.site.query.StateClient;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A mixin that locates the sites, either from a site's configuration or, for operators who must not have the cluster
 * secret, from a list of addresses.
 */
public final class SiteOptions {
    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file of any site.")
    private Path config;

    @Option(names = "--members", paramLabel = "TEXT",
        description = "The sites, instead of --config: the value of cluster.members, then ';' and the value of"
            + " cluster.standbys if there are standbys. Requires --host and credentials.")
    private String members;

    @Option(names = "--host", paramLabel = "IP",
        description = "Local IP address on which to receive responses (default: the address of the site in --config).")
    private String host;

    @Option(names = "--partition", paramLabel = "N", defaultValue = "1",
        description = "With --members, the value of engine.partition (default: ${DEFAULT-VALUE}).")
    private int partition;

    /** Creates an instance for the command-line parser. */
    public SiteOptions() {
    }

    /** {@return the newest known list of sites} */
    public SiteList list() {
        return isConfigured() ? SiteList.newest(SiteConfig.load(config), List.of()) : new SiteList(0, members());
    }

    /** {@return the members and standbys} */
    public List<SiteMember> members() {
        return isConfigured() ? SiteConfig.load(config).sites() : SiteMember.parseAll(members);
    }

    /** {@return the voting members, or null without a configuration, because a list of addresses does not mark them} */
    public List<SiteMember> voters(final PeerStatus leader) {
        return isConfigured() ? leader.members(SiteConfig.load(config)) : null;
    }

    /** {@return a client configuration with the addresses of the sites} */
    public ClientConfig client() {
        return isConfigured() ? client(SiteConfig.load(config), host) : client(members(), host).partition(partition);
    }

    /**
     * Returns a client configuration. A null host stands for the site's own address.
     *
     * @param host this machine's address.
     */
    public static ClientConfig client(final SiteConfig site, final String host) {
        return client(site.sites(), host == null ? site.host() : host).partition(site.engine().partition())
            .mtu(site.clientMtu());
    }

    private static ClientConfig client(final List<SiteMember> sites, final String host) {
        final ClientConfig client = new ClientConfig().localAddress(host);
        sites.forEach(site -> client.member(site.id(), site.ingress(), site.inquiry()));
        return client;
    }

    /**
     * Queries all sites, with the cluster secret if a configuration is given and otherwise with a key.
     *
     * @param credentials the operator's key.
     * @param timeoutMs how long to wait for responses.
     */
    public Map<Integer, PeerStatus> statuses(final OwnCredentials credentials, final long timeoutMs) {
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        if (isConfigured()) {
            final SiteConfig site = SiteConfig.load(config);
            return SiteStatuses.ask(site, host == null ? site.host() : host, timeoutNs);
        }
        return SiteStatuses.ask(members(), credentials.read(), host, timeoutNs);
    }

    /**
     * Opens a client for queries of the leader's state.
     *
     * @param credentials the operator's key.
     * @return the client, which the caller closes.
     */
    public StateClient state(final OwnCredentials credentials) {
        return new StateClient(members(), credentials.read(), host == null ? SiteConfig.load(config).host() : host);
    }

    private boolean isConfigured() {
        if (config == null ? members == null || host == null : members != null) {
            throw new EverbookException("specify the sites either with --config, or with both --members and --host,"
                + " or in a profile (EVERBOOK_PROFILE)");
        }
        return config != null;
    }
}
