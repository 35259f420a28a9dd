package io.everbook.cli.tunnel;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.IpSyntax;
import io.everbook.client.connection.Mtu;
import io.everbook.site.IpEndpoint;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.PathMtu;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hosts of the tunnel and their addresses, validated before any file is written. */
final class TunnelPlan {
    private static final int MIN_IPV6_MTU = 1_280;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private final SiteConfig config;
    private final List<SiteMember> sites;
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<String, String> endpoints;

    /**
     * Validates addresses and endpoints.
     *
     * @param sites the members and standbys.
     * @param endpoints the public endpoint of every site, by name.
     * @throws EverbookException if a value is missing or invalid.
     */
    TunnelPlan(
        final SiteConfig config,
        final List<SiteMember> sites,
        final Map<String, String> endpoints,
        final Map<String, String> clients) {
        this.config = config;
        this.sites = sites;
        this.endpoints = endpoints;
        sites.forEach(member -> add(member.name(), address(member)));
        requireKnown("--endpoint", endpoints.keySet());
        addresses.keySet().forEach(this::checkEndpoint);
        clients.forEach((name, address) -> add(name, checkedAddress("--client " + name, address)));
        addresses.forEach(this::checkFamily);
    }

    void requireKnown(final String option, final Set<String> names) {
        for (final String name : names) {
            require(addresses.containsKey(name), option + ": unknown name " + name + "; expected one of "
                + addresses.keySet());
        }
    }

    /** Returns the sites and then the clients, with their public keys looked up by name. */
    List<TunnelHost> hosts(final UnaryOperator<String> publicKeys) {
        final List<TunnelHost> hosts = new ArrayList<>();
        final Map<String, String> owners = new HashMap<>();
        addresses.forEach((name, address) -> {
            final String key = publicKeys.apply(name);
            final String other = owners.put(key, name);
            require(other == null, other + " and " + name + " have the same key; each needs its own");
            hosts.add(new TunnelHost(name, address, endpoints.get(name), key));
        });
        return hosts;
    }

    /**
     * Builds the firewall that all sites use.
     *
     * @param networks the client networks outside the tunnel.
     * @return the rules, which include the readers' ports if those are inside the tunnel.
     */
    Firewall firewall(final List<String> networks) {
        networks.forEach(this::checkNetwork);
        final SiteMember self = config.self();
        final Set<Integer> ports = Stream.of(config.readers().live(), config.readers().requests())
            .filter(reader -> reader != null && TunnelHost.address(reader).equals(address(self)))
            .map(TunnelHost::port).collect(Collectors.toCollection(TreeSet::new));
        sites.forEach(member -> {
            ports.add(TunnelHost.port(member.ingress()));
            ports.add(TunnelHost.port(member.inquiry()));
        });
        return new Firewall(ports, networks);
    }

    /** Returns the MTU at which a host's interface carries the configured datagrams without IP fragments. */
    int mtu(final TunnelHost host) {
        final int payload = host.isSite() ? Math.max(config.logMtu(), config.clientMtu()) : config.clientMtu();
        final int packet = Mtu.aligned(payload) + PathMtu.headers(config.self().consensus());
        return isIpv6(host.address()) ? Math.max(packet, MIN_IPV6_MTU) : packet;
    }

    private void add(final String name, final String address) {
        require(NAME.matcher(name).matches(),
            "'" + name + "' is not a valid directory name; use letters, digits, '.', '_' and '-'");
        require(!addresses.containsKey(name), "the name " + name + " is used twice");
        require(!addresses.containsValue(address), name + " shares the address " + address + " with another host; each"
            + " needs its own inside the tunnel, such as 10.9.0.1");
        addresses.put(name, address);
    }

    private void checkEndpoint(final String site) {
        final String endpoint = endpoints.get(site);
        require(endpoint != null, "no public endpoint for " + site + ": pass --endpoint " + site + "=ADDRESS:PORT");
        IpEndpoint.check("--endpoint " + site, endpoint);
        require(!addresses.containsValue(TunnelHost.address(endpoint)), "cluster.members uses the public address of "
            + site + ", " + endpoint + "; it needs an address inside the tunnel, such as 10.9.0.1");
    }

    private void checkFamily(final String name, final String address) {
        require(isIpv6(address) == isIpv6(address(config.self())),
            name + " has " + address + ": addresses in the tunnel must be all IPv4 or all IPv6");
    }

    private void checkNetwork(final String network) {
        final String[] parts = network.split("/", 2);
        final String address = checkedAddress("--allow", parts[0]);
        checkFamily("--allow", address);
        require(parts.length == 1 || parts[1].matches("[0-9]{1,3}")
                && Integer.parseInt(parts[1]) <= (isIpv6(address) ? Long.SIZE * 2 : Integer.SIZE),
            "--allow: '" + network + "' is not a valid network; expected a value such as 10.20.0.0/16");
    }

    private static String address(final SiteMember member) {
        final Set<String> all = Stream.of(member.ingress(), member.consensus(), member.log(), member.catchup(),
            member.archive(), member.inquiry()).map(TunnelHost::address).collect(Collectors.toCollection(TreeSet::new));
        require(all.size() == 1, "cluster.members lists " + member.name() + " at several addresses, " + all
            + "; all its ports must use one address inside the tunnel");
        final String address = all.iterator().next();
        require(!IpSyntax.isName(address), "cluster.members lists " + member.name() + " by the host name " + address
            + "; it needs an address inside the tunnel, such as 10.9.0.1, and the name belongs in --endpoint");
        require(!isLoopback(address), "cluster.members lists " + member.name() + " at the loopback address " + address
            + "; it needs an address inside the tunnel, such as 10.9.0.1");
        return address;
    }

    private static String checkedAddress(final String option, final String address) {
        require(IpEndpoint.isEndpoint((isIpv6(address) ? "[" + address + "]" : address) + ":0"),
            option + ": '" + address + "' is not a valid IP address");
        return address;
    }

    private static boolean isIpv6(final String address) {
        return address.contains(":");
    }

    private static boolean isLoopback(final String address) {
        try {
            return InetAddress.getByName(address).isLoopbackAddress();
        } catch (final UnknownHostException e) {
            throw new EverbookException("cluster.members: '" + address + "' is not a valid IP address", e);
        }
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
