package io.everbook.cli.operate;

import io.everbook.api.EverbookException;
import io.everbook.cli.OwnCredentials;
import io.everbook.client.ClientConfig;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteStatuses;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A mixin that says where the sites are: by the configuration of one, or, for who isn't to have their secret, by their
 * addresses alone.
 */
final class Sites {
    @Option(names = "--config", paramLabel = "FILE", description = "Any site's properties file.")
    private Path config;

    @Option(names = "--members", paramLabel = "TEXT",
        description = "In place of that, its cluster.members, and behind a ; its cluster.standbys.")
    private String members;

    @Option(names = "--host", paramLabel = "IP",
        description = "This machine's address, for the answers; default: that of the configuration's site.")
    private String host;

    @Option(names = "--partition", paramLabel = "N", defaultValue = "1",
        description = "With --members: their engine.partition; default ${DEFAULT-VALUE}.")
    private int partition;

    SiteList list() {
        return isConfigured() ? SiteList.newest(SiteConfig.load(config), List.of()) : new SiteList(0, members());
    }

    List<SiteMember> members() {
        return isConfigured() ? SiteConfig.load(config).sites() : SiteMember.parseAll(members);
    }

    /** All that a client needs to find them. */
    ClientConfig client() {
        return isConfigured() ? client(SiteConfig.load(config), host) : client(members(), host).partition(partition);
    }

    /** The host may be null, for that of the site. */
    static ClientConfig client(final SiteConfig site, final String host) {
        return client(site.sites(), host == null ? site.host() : host).partition(site.engine().partition());
    }

    private static ClientConfig client(final List<SiteMember> sites, final String host) {
        final ClientConfig client = new ClientConfig().localAddress(host);
        sites.forEach(site -> client.member(site.id(), site.ingress(), site.inquiry()));
        return client;
    }

    /** Asks by the sites' secret where the configuration is at hand, else by a key. */
    Map<Integer, PeerStatus> statuses(final OwnCredentials credentials, final long timeoutMs) {
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        if (isConfigured()) {
            final SiteConfig site = SiteConfig.load(config);
            return SiteStatuses.ask(site, host == null ? site.host() : host, timeoutNs);
        }
        return SiteStatuses.ask(members(), credentials.read(), host, timeoutNs);
    }

    private boolean isConfigured() {
        if (config == null ? members == null || host == null : members != null) {
            throw new EverbookException("where are the sites? Name a --config, or else --members and --host");
        }
        return config != null;
    }
}
