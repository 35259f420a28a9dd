package io.everbook.testkit.fault.network;

import io.everbook.cli.support.SystemCommand;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The links that the kernel routes directly, which costs much less CPU time than the relay. Not thread-safe. */
final class Bypasses {
    private final Set<Link> open = new HashSet<>();
    private final String router;
    private final List<String> hosts;

    Bypasses(final String router, final List<String> hosts) {
        this.router = router;
        this.hosts = hosts;
    }

    /** Makes exactly these links bypass the relay. */
    void only(final Set<Link> links) {
        final String rules = Stream.concat(
            open.stream().filter(link -> !links.contains(link)).map(link -> rule("del", link)),
            links.stream().filter(link -> !open.contains(link)).map(link -> rule("add", link)))
            .collect(Collectors.joining());
        if (!rules.isEmpty()) {
            SystemCommand.feed(rules, "ip", "-n", router, "-batch", "-");
        }
        open.clear();
        open.addAll(links);
    }

    private String rule(final String verb, final Link link) {
        return "rule " + verb + " priority 1 iif " + Namespaces.cable(hosts.indexOf(link.from()))
            + " to " + AddressPlan.host(hosts.indexOf(link.to())) + " lookup main\n";
    }
}
