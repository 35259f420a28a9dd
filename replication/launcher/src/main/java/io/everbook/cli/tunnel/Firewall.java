package io.everbook.cli.tunnel;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ruleset of nftables for a site. It is a table of its own that judges UDP to the site's address in the tunnel and
 * nothing else, so that it locks no operator out and stands beside the rules that the machine has.
 *
 * @param clientPorts what clients reach.
 * @param networks    where clients are that don't come through the tunnel.
 */
record Firewall(Set<Integer> clientPorts, List<String> networks) {
    private static final String RULES = """
        # Filters UDP traffic to %1$s. Loading this file again replaces the table.
        table inet %2$s
        delete table inet %2$s
        table inet %2$s {
            chain input {
                type filter hook input priority filter; policy accept;
                iifname != "lo" %3$s daddr %4$s meta l4proto udp jump site
            }
            chain site {
                ct state established,related accept
        %5$s        counter drop
            }
        }
        """;

    /**
     * Renders the ruleset.
     *
     * @param site  whose it is.
     * @param hosts all in the tunnel.
     * @return the text.
     */
    String render(final TunnelHost site, final List<TunnelHost> hosts) {
        final String family = site.address().contains(":") ? "ip6" : "ip";
        final List<String> members = hosts.stream()
            .filter(each -> each.isSite() && each != site).map(TunnelHost::address).toList();
        final String ports = "udp dport " + set(new TreeSet<>(clientPorts)) + " accept";
        final String tunnel = "iifname \"" + TunnelFiles.INTERFACE + "\" ";
        final StringBuilder rules = new StringBuilder();
        // Sites also answer each other at ports that the machine chose, so that no list of ports would do.
        rule(rules, members, tunnel + family + " saddr " + set(members) + " accept");
        rule(rules, clientPorts, tunnel + ports);
        rule(rules, networks, family + " saddr " + set(networks) + " " + ports);
        return RULES.formatted(site.name(), TunnelFiles.INTERFACE, family, site.address(), rules);
    }

    private static void rule(final StringBuilder rules, final Collection<?> about, final String rule) {
        if (!about.isEmpty()) {
            rules.append("        ").append(rule).append('\n');
        }
    }

    private static String set(final Collection<?> elements) {
        return elements.stream().map(Object::toString).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
