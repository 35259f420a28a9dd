package io.everbook.cli.tunnel;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A site's nftables ruleset. It is a separate table that filters only UDP to the site's tunnel address, so that it
 * cannot lock an operator out and coexists with the host's other rules.
 *
 * @param clientPorts the ports that clients may reach.
 * @param networks the client networks outside the tunnel.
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

    /** Renders the ruleset of a site, given all hosts in the tunnel. */
    String render(final TunnelHost site, final List<TunnelHost> hosts) {
        final String family = site.address().contains(":") ? "ip6" : "ip";
        final List<String> members = hosts.stream()
            .filter(each -> each.isSite() && each != site).map(TunnelHost::address).toList();
        final String ports = "udp dport " + set(new TreeSet<>(clientPorts)) + " accept";
        final String tunnel = "iifname \"" + TunnelFiles.INTERFACE + "\" ";
        final StringBuilder rules = new StringBuilder();
        // Sites also respond to each other on ephemeral ports, so all ports are open between them.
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
