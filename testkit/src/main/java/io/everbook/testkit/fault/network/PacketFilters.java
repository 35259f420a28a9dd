package io.everbook.testkit.fault.network;

import io.everbook.cli.support.SystemCommand;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Drops selected packets in the router, so that no sender sees an error. Requires nftables; see
 * {@link SendFaults#firewallUnavailable}. Thread-safe.
 */
public final class PacketFilters {
    private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");
    private final AtomicInteger tables = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();
    private final String router;

    PacketFilters(final String router) {
        this.router = router;
    }

    /**
     * Drops every packet that matches one of some rules.
     *
     * @param matches the rules in the syntax of nftables, such as {@code ip saddr 10.88.1.2 udp dport 9002}.
     * @return the handle that lifts the fault.
     */
    public ActiveLinkFault drop(final List<String> matches) {
        final String table = "table ip filter_" + tables.incrementAndGet();
        nft(table + " { chain pass { type filter hook forward priority 0; "
            + matches.stream().map(match -> match + " counter drop; ").collect(Collectors.joining()) + "}; }");
        return new ActiveLinkFault(() -> {
            dropped.addAndGet(COUNTER.matcher(nft("list " + table)).results()
                .mapToLong(count -> Long.parseLong(count.group(1))).sum());
            nft("delete " + table);
        });
    }

    /** {@return the number of packets that the lifted filters have dropped} */
    public long dropped() {
        return dropped.get();
    }

    private String nft(final String script) {
        return SystemCommand.feed(
            script + "\n", Namespaces.inside(router, List.of("nft", "-f", "-")).toArray(String[]::new));
    }
}
