package io.everbook.testkit.fault.network;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A one-way network path between two hosts.
 *
 * @param from the sending host.
 */
public record Link(String from, String to) {
    /**
     * Every link between two groups of hosts, both ways.
     *
     * @param others the other, which shares no host with the first.
     * @return the links, none from a host to itself.
     */
    public static List<Link> between(final Collection<String> some, final Collection<String> others) {
        final List<Link> links = new ArrayList<>();
        for (final String one : some) {
            for (final String other : others) {
                links.add(new Link(one, other));
                links.add(new Link(other, one));
            }
        }
        return links;
    }
}
