package io.everbook.testkit.fault.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds and removes link faults while traffic flows. Faults on one link are combined with {@link LinkFault#and} and can
 * be lifted independently. Each method returns once the relay has applied the change. When a delay ends, queued packets
 * are still delivered in order; when a link is cut, they are lost. Thread-safe.
 */
public final class LinkFaults {
    private final List<String> hosts;
    private final RelayProcess relay;
    private final Cables cables;
    private final SendFaults sends;
    private final PacketFilters filters;
    private final Tunnels tunnels;
    private final Bypasses bypasses;
    private final List<Imposed> imposed = new ArrayList<>();
    private boolean isBypassing;

    LinkFaults(final List<String> hosts, final RelayProcess relay, final Namespaces namespaces) {
        this.hosts = hosts;
        this.relay = relay;
        cables = new Cables(namespaces.router(), hosts);
        sends = new SendFaults(namespaces, hosts);
        filters = new PacketFilters(namespaces.router());
        tunnels = new Tunnels(namespaces, hosts);
        bypasses = new Bypasses(namespaces.router(), hosts);
    }

    /**
     * Routes links through the relay only while they have a fault, to save CPU time. Packets that bypass the relay are
     * not counted, and may overtake packets that are still delayed.
     */
    public synchronized void bypassSoundLinks() {
        isBypassing = true;
        route();
    }

    /**
     * Imposes a fault on links.
     *
     * @param fault the fault to apply to each link.
     * @param links between hosts of this network.
     * @return the handle that lifts the fault.
     * @throws IllegalArgumentException if a number is negative, a share beyond a million, or a host unknown.
     */
    public ActiveLinkFault impose(final LinkFault fault, final Collection<Link> links) {
        fault.check();
        links.forEach(this::check);
        final Imposed added = new Imposed(fault, Set.copyOf(links));
        synchronized (this) {
            imposed.add(added);
            send(added.links);
        }
        return new ActiveLinkFault(() -> lift(added));
    }

    /**
     * Drops all packets in one direction.
     *
     * @param from the sending host.
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault cut(final String from, final String to) {
        return impose(LinkFault.cutOff(), List.of(new Link(from, to)));
    }

    /**
     * Cuts a host off from all others, both ways.
     *
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault isolate(final String host) {
        return partition(List.of(host), hosts.stream().filter(other -> !other.equals(host)).toList());
    }

    /**
     * Cuts two groups off from each other, both ways. Hosts in neither group reach both, as bridges do.
     *
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault partition(final Collection<String> some, final Collection<String> others) {
        return impose(LinkFault.cutOff(), Link.between(some, others));
    }

    /**
     * Partitions the hosts into two groups that can both still reach one bridge host.
     *
     * @param group one group; the remaining hosts form the other.
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault bridge(final String host, final Collection<String> group) {
        final List<String> others = hosts.stream().filter(other -> !other.equals(host)).toList();
        return partition(others.stream().filter(group::contains).toList(),
            others.stream().filter(other -> !group.contains(other)).toList());
    }

    /**
     * Pulls a host's cable: its interface loses its carrier.
     *
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault unplug(final String host) {
        cables.unplug(host);
        return new ActiveLinkFault(() -> cables.plug(host));
    }

    /** {@return the injector of send errors on the hosts} */
    public SendFaults sends() {
        return sends;
    }

    /** {@return the filters that drop selected packets} */
    public PacketFilters filters() {
        return filters;
    }

    /** {@return the tunnels between the hosts, which do not exist until they are raised} */
    public Tunnels tunnels() {
        return tunnels;
    }

    /** Lifts all link and host faults, reconnects all cables, and immediately forwards queued packets. */
    public synchronized void heal() {
        imposed.clear();
        relay.order(RelayControl.HEAL);
        route();
        cables.plugAll();
        sends.heal();
    }

    /** Counts since the network was made. */
    public Map<Link, LinkCounts> counts() {
        final List<String> words = List.of(relay.ask(RelayControl.COUNTS).split(" "));
        final Map<Link, LinkCounts> counts = new LinkedHashMap<>();
        int at = 1;
        for (final String from : hosts) {
            for (final String to : hosts) {
                if (!from.equals(to)) {
                    counts.put(new Link(from, to), LinkCounts.decode(words.subList(at, at + LinkCounts.FIELDS)));
                }
                at += LinkCounts.FIELDS;
            }
        }
        return counts;
    }

    /**
     * {@return the total number of packets lost because the relay was too slow, which indicates an overloaded machine}
     */
    public long unread() {
        return Long.parseLong(relay.ask(RelayControl.UNREAD));
    }

    private synchronized void lift(final Imposed lifted) {
        if (imposed.remove(lifted)) {
            send(lifted.links);
        }
    }

    private void send(final Set<Link> links) {
        if (!links.isEmpty()) {
            relay.order(links.stream()
                .map(link -> index(link.from()) + " " + index(link.to()) + " " + effective(link).encode())
                .collect(Collectors.joining(" ", RelayControl.SET + " ", "")));
            route();
        }
    }

    private void route() {
        if (isBypassing) {
            bypasses.only(hosts.stream().flatMap(from -> hosts.stream().map(to -> new Link(from, to)))
                .filter(link -> effective(link).equals(LinkFault.NONE)).collect(Collectors.toSet()));
        }
    }

    private LinkFault effective(final Link link) {
        return imposed.stream()
            .filter(each -> each.links.contains(link))
            .map(each -> each.fault)
            .reduce(LinkFault.NONE, LinkFault::and);
    }

    private void check(final Link link) {
        if (index(link.from()) == index(link.to())) {
            throw new IllegalArgumentException("a link must connect two different hosts: " + link);
        }
    }

    private int index(final String host) {
        final int index = hosts.indexOf(host);
        if (index < 0) {
            throw new IllegalArgumentException("no host " + host + " in " + hosts);
        }
        return index;
    }

    private static final class Imposed {
        private final LinkFault fault;
        private final Set<Link> links;

        Imposed(final LinkFault fault, final Set<Link> links) {
            this.fault = fault;
            this.links = links;
        }
    }
}
