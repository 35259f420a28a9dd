package io.everbook.testkit.fault.network;

import io.everbook.cli.support.SystemCommand;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Faults that make a host's kernel fail sends immediately with an error. Link faults, in contrast, drop packets
 * silently. Thread-safe.
 */
public final class SendFaults {
    private final List<ActiveLinkFault> inForce = new CopyOnWriteArrayList<>();
    private final Namespaces namespaces;
    private final List<String> hosts;

    SendFaults(final Namespaces namespaces, final List<String> hosts) {
        this.namespaces = namespaces;
        this.hosts = hosts;
    }

    /** {@return why this host cannot create firewall rules and how to fix that, or null if it can} */
    public static String firewallUnavailable() {
        if (!SystemCommand.exists("nft")) {
            return "nft is not on the PATH: install nftables";
        }
        return SystemCommand.succeeds("unshare", "--net", "nft", "add", "table", "inet", "everbook") ? null
            : "the kernel cannot create an nftables table";
    }

    /**
     * Removes a host's route to another host, as a VPN does when it removes a peer.
     *
     * @param from the host that has no route.
     * @param to the unreachable host, whose own packets still arrive.
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault loseRoute(final String from, final String to) {
        final String route = "unreachable " + address(to) + "/32";
        inNetworkOf(from, "route add " + route);
        return inForce(() -> inNetworkOf(from, "route del " + route));
    }

    /**
     * Removes a host's network interface and its address.
     *
     * @return the handle that restores the interface.
     */
    public ActiveLinkFault loseInterface(final String host) {
        inNetworkOf(host, "link del " + Namespaces.INTERFACE);
        return inForce(() -> namespaces.plugIn(hosts.indexOf(host)));
    }

    /**
     * Makes a host's firewall reject its packets to another host.
     *
     * @param from the host with the rule.
     * @param to the unreachable host, whose own packets still arrive.
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault refuse(final String from, final String to) {
        final String table = "inet to_" + hosts.indexOf(to);
        filter(from, "table " + table + " { chain out { type filter hook output priority 0; ip daddr " + address(to)
            + " reject; }; }");
        return inForce(() -> filter(from, "delete table " + table));
    }

    /**
     * Makes the firewall of every host drop long incoming packets. Unlike the other faults, this one is silent.
     *
     * @param length the longest IP packet that passes, in bytes.
     */
    public ActiveLinkFault dropAbove(final int length) {
        hosts.forEach(host -> filter(host,
            "table ip narrow { chain in { type filter hook input priority 0; ip length > " + length + " drop; }; }"));
        return inForce(() -> hosts.forEach(host -> filter(host, "delete table ip narrow")));
    }

    void heal() {
        inForce.forEach(ActiveLinkFault::close);
        inForce.clear();
    }

    private ActiveLinkFault inForce(final Runnable lift) {
        final ActiveLinkFault fault = new ActiveLinkFault(lift);
        inForce.add(fault);
        return fault;
    }

    private String address(final String host) {
        return AddressPlan.host(hosts.indexOf(host));
    }

    private void inNetworkOf(final String host, final String line) {
        SystemCommand.feed(line + "\n", "ip", "-n", namespaces.of(host), "-batch", "-");
    }

    private void filter(final String host, final String rules) {
        SystemCommand.feed(rules + "\n",
            Namespaces.inside(namespaces.of(host), List.of("nft", "-f", "-")).toArray(String[]::new));
    }
}
