package io.everbook.cli.tunnel;

import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Report;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * {@code everbook network} generates each host's WireGuard and nftables files, which encrypt the traffic between sites
 * and restrict access to their ports.
 */
@Command(
    name = "network",
    description = "Generate the WireGuard and nftables files that connect the sites through an encrypted network.")
public final class NetworkCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE", required = true,
        description = "Configuration file of any site. Its cluster.members must use addresses inside the tunnel.")
    private Path config;

    @Option(names = "--members", paramLabel = "LIST",
        description = "All members and standbys in the format of cluster.members, instead of those in --config. Use"
            + " this to admit a site before 'everbook replace' adds it.")
    private String members;

    @Option(names = "--endpoint", paramLabel = "SITE=ADDRESS:PORT",
        description = "Public WireGuard endpoint of a site. Give one for every site.")
    private Map<String, String> endpoints = new LinkedHashMap<>();

    @Option(names = "--key", paramLabel = "NAME=PUBLICKEY",
        description = "Public key of a site or client that generated its own key pair, as printed by 'wg pubkey'.")
    private Map<String, String> keys = new LinkedHashMap<>();

    @Option(names = "--client", paramLabel = "NAME=ADDRESS",
        description = "A client or operator host, with its address inside the tunnel. May be repeated.")
    private Map<String, String> clients = new LinkedHashMap<>();

    @Option(names = "--allow", paramLabel = "NETWORK",
        description = "Also admit clients from this network outside the tunnel, such as 10.20.0.0/16.")
    private List<String> networks = new ArrayList<>();

    @Option(names = "--site", paramLabel = "NAME", description = "Generate only the files of this site or client.")
    private String only;

    @Option(names = "--to", paramLabel = "DIR",
        description = "Write the files to this directory instead of printing them, and generate a private key for each"
            + " host without a --key.")
    private Path directory;

    @Mixin
    private Report report;

    public NetworkCommand() {
    }

    @Override
    public Integer call() {
        final SiteConfig site = SiteConfig.load(config);
        final TunnelPlan plan =
            new TunnelPlan(site, members == null ? site.sites() : SiteMember.parseAll(members), endpoints, clients);
        plan.requireKnown("--key", keys.keySet());
        plan.requireKnown("--site", only == null ? Set.of() : Set.of(only));
        final Firewall firewall = plan.firewall(networks);
        final TunnelFiles files = new TunnelFiles(directory);
        final List<TunnelHost> hosts =
            plan.hosts(name -> files.publicKey(name, keys.get(name), isWanted(name)));
        final Map<TunnelHost, Map<String, String>> texts = new LinkedHashMap<>();
        hosts.stream().filter(host -> isWanted(host.name()))
            .forEach(host -> texts.put(host, texts(host, hosts, firewall, plan.mtu(host))));
        if (directory == null) {
            texts.forEach(this::print);
        } else {
            write(files, texts);
        }
        report.field("hosts", texts.entrySet().stream().map(each -> describe(each.getKey(), each.getValue())).toList())
            .end();
        return ExitCode.DONE;
    }

    private boolean isWanted(final String name) {
        return only == null || only.equals(name);
    }

    private static Map<String, String> texts(
        final TunnelHost host, final List<TunnelHost> hosts, final Firewall firewall, final int mtu) {
        final Map<String, String> texts = new LinkedHashMap<>();
        texts.put("conf", WireGuardFile.render(host, hosts, mtu));
        if (host.isSite()) {
            texts.put("nft", firewall.render(host, hosts));
        }
        return texts;
    }

    private void print(final TunnelHost host, final Map<String, String> texts) {
        texts.forEach((suffix, text) ->
            report.line("### %s: /etc/wireguard/%s.%s%n%s", host.name(), TunnelFiles.INTERFACE, suffix, text));
    }

    private void write(final TunnelFiles files, final Map<TunnelHost, Map<String, String>> texts) {
        final Map<Path, String> byPath = new LinkedHashMap<>();
        texts.forEach((host, each) -> each.forEach((suffix, text) ->
            byPath.put(files.path(host.name(), suffix), text)));
        files.write(byPath);
        texts.keySet().forEach(host -> report.line("%s: copy %s/* to /etc/wireguard on that host, and run there:"
            + " systemctl enable --now wg-quick@%s", host.name(), directory.resolve(host.name()),
            TunnelFiles.INTERFACE));
    }

    private static Map<String, Object> describe(final TunnelHost host, final Map<String, String> texts) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", host.name());
        fields.put("address", host.address());
        fields.put("endpoint", host.endpoint());
        fields.put("publicKey", host.publicKey());
        fields.put("wireguard", texts.get("conf"));
        fields.put("nftables", texts.get("nft"));
        return fields;
    }
}
