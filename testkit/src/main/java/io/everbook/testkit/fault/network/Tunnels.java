package io.everbook.testkit.fault.network;

import io.everbook.cli.support.SystemCommand;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * WireGuard tunnels between the hosts, which can be created while traffic flows. Traffic to a host's primary address
 * then passes through a tunnel between the secondary addresses. Used by one thread at a time.
 */
public final class Tunnels {
    private static final int PORT = 51_820;
    private static final String WG = "wg";
    private final Namespaces namespaces;
    private final List<String> hosts;
    private final String[] publicKeys;

    Tunnels(final Namespaces namespaces, final List<String> hosts) {
        this.namespaces = namespaces;
        this.hosts = hosts;
        publicKeys = new String[hosts.size()];
    }

    /** {@return why this host cannot create tunnels and how to fix that, or null if it can} */
    public static String unavailable() {
        if (!SystemCommand.exists(WG)) {
            return "wg is not on the PATH: install wireguard-tools";
        }
        return SystemCommand.exists("wireguard-go")
            || SystemCommand.succeeds("unshare", "--net", "ip", "link", "add", "wg0", "type", "wireguard") ? null
            : "the kernel does not support WireGuard, and wireguard-go is not on the PATH: install it";
    }

    /** Routes all traffic between the hosts through tunnels, which are removed together with the network. */
    public void raise() {
        each().forEach(this::makeDevice);
        each().forEach(host -> others(host).forEach(peer -> set(host, "", entry(peer))));
        each().forEach(this::route);
    }

    /**
     * Takes the tunnel between two hosts away, at both ends.
     *
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault cut(final String one, final String other) {
        final int first = hosts.indexOf(one);
        final int second = hosts.indexOf(other);
        set(first, "", "peer", publicKeys[second], "remove");
        set(second, "", "peer", publicKeys[first], "remove");
        return new ActiveLinkFault(() -> {
            set(first, "", entry(second));
            set(second, "", entry(first));
        });
    }

    /** Rotates a host's key in the documented order, in which its peers learn the new key first. */
    public void changeKey(final String host) {
        final int index = hosts.indexOf(host);
        final String old = publicKeys[index];
        final String key = makeKey(index);
        for (final int other : others(index).toArray()) {
            set(other, "", entry(index));
            set(other, "", "peer", old, "remove");
        }
        set(index, key, "private-key", "/dev/stdin");
    }

    /**
     * Puts a host behind a firewall.
     *
     * @param rules as {@code everbook network} writes them.
     */
    public void guard(final String host, final String rules) {
        final int index = hosts.indexOf(host);
        SystemCommand.feed(rules.replace("\"everbook\"", '"' + device(index) + '"'), inside(index, "nft", "-f", "-"));
    }

    private void makeDevice(final int host) {
        if (!SystemCommand.succeeds(inside(host, "ip", "link", "add", device(host), "type", "wireguard"))) {
            SystemCommand.run(inside(host, "wireguard-go", device(host)));
        }
        set(host, makeKey(host), "listen-port", Integer.toString(PORT), "private-key", "/dev/stdin");
        SystemCommand.run(inside(host, "ip", "link", "set", device(host), "group", Namespaces.TUNNELS, "mtu", "1420",
            "up"));
    }

    private String makeKey(final int host) {
        final String key = SystemCommand.run(WG, "genkey");
        publicKeys[host] = SystemCommand.feed(key, WG, "pubkey").strip();
        return key;
    }

    private void route(final int host) {
        others(host).forEach(peer -> {
            SystemCommand.run(inside(host, "ip", "route", "add", AddressPlan.attackerAddress(peer), "via",
                AddressPlan.router(host), "src", AddressPlan.attackerAddress(host)));
            SystemCommand.run(inside(host, "ip", "route", "add", AddressPlan.host(peer), "dev", device(host), "src",
                AddressPlan.host(host)));
        });
    }

    private String[] entry(final int peer) {
        return new String[] {"peer", publicKeys[peer], "endpoint", AddressPlan.attackerAddress(peer) + ":" + PORT,
            "allowed-ips", AddressPlan.host(peer) + "/32"};
    }

    private void set(final int host, final String input, final String... words) {
        final String[] command = Arrays.copyOf(new String[] {WG, "set", device(host)}, words.length + 3);
        System.arraycopy(words, 0, command, 3, words.length);
        SystemCommand.feed(input, inside(host, command));
    }

    /** The name must be unique on the machine, because wireguard-go listens on a socket file with that name. */
    private static String device(final int host) {
        return WG + ProcessHandle.current().pid() + "-" + host;
    }

    private String[] inside(final int host, final String... command) {
        return Namespaces.inside(namespaces.of(hosts.get(host)), List.of(command)).toArray(String[]::new);
    }

    private IntStream each() {
        return IntStream.range(0, hosts.size());
    }

    private IntStream others(final int host) {
        return each().filter(other -> other != host);
    }
}
