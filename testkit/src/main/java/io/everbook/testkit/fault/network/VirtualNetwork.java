package io.everbook.testkit.fault.network;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.Hosts;
import io.everbook.testkit.process.JavaCommand;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A network of simulated hosts on this machine. Each host is a network namespace with a loopback and an {@code eth0}
 * interface. It can reach only the other hosts, so it has no DNS resolver. Traffic passes through a relay process that
 * applies the {@link #faults()}.
 * <pre>
 *   host a (10.88.1.2) ── cable ─┐ router namespace
 *   host b (10.88.2.2) ── cable ─┤   from a cable → TUN device → relay → TUN device → the receiver's cable
 *   host c (10.88.3.2) ── cable ─┘
 * </pre>
 * Start processes on a host with the command line from {@link #inside}. All hosts share files, shared memory and
 * mounts. Requires Linux, root, iproute2 and {@code /dev/net/tun}; see {@link #unavailable}. Thread-safe.
 */
public final class VirtualNetwork implements Hosts, AutoCloseable {
    /** The host name that selects the router, from which packets bypass both the tunnels and the relay. */
    public static final String OUTSIDE = "outside";
    /** All addresses of the network. */
    public static final String ADDRESSES = AddressPlan.NETWORK;

    private static final Path TUN = Path.of("/dev/net/tun");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9_-]{1,32}");
    private static final List<String> FIFO = List.of("chrt", "--fifo", "1", "true");
    private static final List<String> LEAST_NICE = List.of("nice", "-n", "-20", "true");
    private final List<String> hosts;
    private final Namespaces namespaces;
    private final RelayProcess relay;
    private final LinkFaults faults;

    private VirtualNetwork(final List<String> hosts, final Namespaces namespaces, final RelayProcess relay) {
        this.hosts = hosts;
        this.namespaces = namespaces;
        this.relay = relay;
        this.faults = new LinkFaults(hosts, relay, namespaces);
    }

    /** {@return why this host cannot create a virtual network and how to fix that, or null if it can} */
    public static String unavailable() {
        if (!SystemCommand.isRoot()) {
            return "network namespaces require root: run this as root";
        }
        for (final String program : List.of("ip", "nsenter", "unshare", "chrt")) {
            if (!SystemCommand.exists(program)) {
                return "no " + program + " on the path: install iproute2 and util-linux";
            }
        }
        if (!Files.exists(TUN)) {
            return "no " + TUN + ": the tun kernel module is not loaded, or the container lacks the device";
        }
        return SystemCommand.succeeds("unshare", "--net", "true") ? null
            : "this process cannot create network namespaces: it lacks CAP_SYS_ADMIN";
    }

    /**
     * Creates a network, after removing the networks that dead processes left behind.
     *
     * @param hosts names of its hosts: letters, digits, {@code -} and {@code _}.
     * @param seed the seed of the relay's plan.
     * @return the network, without faults.
     * @throws EverbookException if it cannot be made.
     */
    public static VirtualNetwork create(final List<String> hosts, final long seed) {
        check(hosts);
        Namespaces.removeLeftovers();
        final List<String> copy = List.copyOf(hosts);
        final Namespaces namespaces = new Namespaces(copy);
        try {
            namespaces.create();
            return new VirtualNetwork(copy, namespaces, RelayProcess.start(
                Namespaces.inside(namespaces.router(), relayCommand(hosts.size(), seed))));
        } catch (final EverbookException e) {
            namespaces.close();
            throw e;
        }
    }

    @Override
    public String address(final String host) {
        return OUTSIDE.equals(host) ? AddressPlan.router(0) : AddressPlan.host(index(host));
    }

    @Override
    public String attackerAddress(final String host) {
        return OUTSIDE.equals(host) ? AddressPlan.router(hosts.size() - 1) : AddressPlan.attackerAddress(index(host));
    }

    @Override
    public List<String> inside(final String host, final List<String> command) {
        return Namespaces.inside(
            OUTSIDE.equals(host) ? namespaces.router() : namespaces.of(hosts.get(index(host))), command);
    }

    /** {@return the injector of link faults} */
    public LinkFaults faults() {
        return faults;
    }

    /** Stops the relay and removes the namespaces. Stop the processes inside them first. Idempotent. */
    @Override
    public void close() {
        relay.close();
        namespaces.close();
    }

    private int index(final String host) {
        final int index = hosts.indexOf(host);
        if (index < 0) {
            throw new IllegalArgumentException("no host " + host + " in " + hosts);
        }
        return index;
    }

    private static void check(final List<String> hosts) {
        if (hosts.size() > AddressPlan.MAX_HOSTS || new HashSet<>(hosts).size() != hosts.size()
            || !hosts.stream().allMatch(host -> HOST.matcher(host).matches())) {
            throw new IllegalArgumentException("expected at most " + AddressPlan.MAX_HOSTS + " valid host names, but"
                + " found " + hosts);
        }
    }

    private static List<String> relayCommand(final int hosts, final long seed) {
        return urgent(new JavaCommand()
            .flag("-XX:+UseSerialGC").flag("-Xms16m").flag("-Xmx64m").flag("-XX:TieredStopAtLevel=1")
            .of(RelayMain.class.getName(), Namespaces.DEVICE, Integer.toString(hosts), Long.toString(seed)));
    }

    /** Raises a process's priority as far as permitted, because the device drops packets that are not read in time. */
    private static List<String> urgent(final List<String> command) {
        final List<String> line = new ArrayList<>(
            SystemCommand.succeeds(FIFO.toArray(String[]::new)) ? FIFO : LEAST_NICE);
        line.set(line.size() - 1, command.get(0));
        line.addAll(command.subList(1, command.size()));
        return line;
    }
}
