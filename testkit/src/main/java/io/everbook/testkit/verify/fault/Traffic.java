package io.everbook.testkit.verify.fault;

import io.everbook.site.aeron.validation.ConsensusStream;
import io.everbook.site.replication.ReplicationAgent;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.client.ClientHost;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The classes of a site's traffic that a firewall can block separately.
 *
 * <p>Every site both sends and receives consensus messages, beacons and probes. A block of these lets the replies pass,
 * as a stateful firewall does, because it would otherwise stop both directions. The other classes flow one way, and a
 * block against the flow drops the receiver's flow control.
 */
public enum Traffic {
    /** Votes, heartbeats and positions. */
    CONSENSUS,
    /** The live Raft log. */
    LOG,
    /** The replay of the log to a member that is behind. */
    CATCHUP,
    /** The clients' commands. */
    INGRESS,
    /** Everything that a site sends to the clients on its own streams. */
    EGRESS,
    /** All packets between a site and the clients. */
    CLIENTS,
    /** Beacons, and the feeds of standbys. */
    BEACONS,
    /** The TCP connections with which members check each other. */
    PROBE;

    private static final int INGRESS_PORT = 0;
    private static final int CONSENSUS_PORT = 1;
    private static final int LOG_PORT = 2;
    private static final int CATCHUP_PORT = 3;
    private static final int INQUIRY_PORT = 5;
    /** The lower half of the stream id in Aeron's data and setup frames, in bits from the start of the UDP header. */
    private static final String STREAM = " @th,192,16 ";

    /** {@return the loss of these packets on their way to a site} */
    public Impairment inbound() {
        return new Block(this, true);
    }

    /** {@return the loss of these packets on their way from a site} */
    public Impairment outbound() {
        return new Block(this, false);
    }

    private List<String> matches(final FaultTargets targets, final boolean isInbound) {
        final String clients = (isInbound ? "ip saddr " : "ip daddr ") + targets.address(ClientHost.NAME);
        final String sitePort = isInbound ? " udp dport " : " udp sport ";
        final String consensus = ports(targets, CONSENSUS_PORT);
        return switch (this) {
            case CONSENSUS -> List.of("udp dport " + consensus + STREAM + streams(ConsensusStream.of(0)));
            case LOG -> eitherPort(ports(targets, LOG_PORT));
            case CATCHUP -> eitherPort(ports(targets, CATCHUP_PORT));
            case INGRESS -> List.of(clients + sitePort + ports(targets, INGRESS_PORT));
            case EGRESS -> List.of(clients + sitePort + "!= " + ports(targets, INGRESS_PORT, INQUIRY_PORT));
            case CLIENTS -> List.of(clients);
            case BEACONS -> List.of(
                "udp dport " + consensus + STREAM + streams(ReplicationAgent.BEACONS, ReplicationAgent.RECORDS));
            case PROBE -> List.of("tcp dport " + consensus);
        };
    }

    private static List<String> eitherPort(final String ports) {
        return List.of("udp dport " + ports, "udp sport " + ports);
    }

    private static String ports(final FaultTargets targets, final int... offsets) {
        return set(targets.sites().stream()
            .flatMapToInt(site -> IntStream.of(offsets).map(offset -> targets.firstPort(site) + offset)));
    }

    /** Aeron is little-endian, and nftables reads big-endian numbers. */
    private static String streams(final int... ids) {
        return set(IntStream.of(ids).map(id -> Integer.reverseBytes(id) >>> Short.SIZE));
    }

    private static String set(final IntStream numbers) {
        return numbers.mapToObj(Integer::toString).collect(Collectors.joining(", ", "{ ", " }"));
    }

    /** One blocked direction of a class. */
    record Block(Traffic traffic, boolean isInbound) implements Impairment {
        @Override
        public String label() {
            return traffic.name().toLowerCase(Locale.ROOT) + (isInbound ? "-in" : "-out");
        }

        @Override
        public FaultKind kind() {
            return FaultKind.BLOCKED_TRAFFIC;
        }

        @Override
        public Runnable impose(final FaultTargets targets, final SiteProcess site) {
            final String host = (isInbound ? "ip daddr " : "ip saddr ") + targets.address(site.name()) + " ";
            return targets.links().filters()
                .drop(traffic.matches(targets, isInbound).stream().map(host::concat).toList())::close;
        }
    }
}
