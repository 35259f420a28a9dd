package io.everbook.site.health;

import io.aeron.Aeron;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;
import io.everbook.site.aeron.driver.ReceiverLiveness;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.ClientStream;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Detects that clients can reach other sites but not the leader. The sites still reach each other in that case, so no
 * election would end the outage.
 *
 * <p>Every site keeps an idle stream open to some clients, whose media drivers send a status message every 200 ms
 * whatever the application does. The leader compares its observations with those of its peers: a client that has
 * stopped or stalled is inactive for all sites alike. Used by the thread of {@link SiteWatch}.
 */
final class ClientWatch implements AutoCloseable {
    /** The metric with the age in milliseconds of the last status message from a client, or -1 if there was none. */
    static final String STATUS_AGE = "clientHeardMsAgo";

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Tolerates the loss of two status messages. */
    private static final long SILENT_NS = TimeUnit.MILLISECONDS.toNanos(620);
    /** Longer than the interval between status messages. */
    private static final long LATER_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** A client's driver that dropped a stream as dead never takes it up again, but takes a new one. */
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<ClientStream, Probe> probes = new HashMap<>();
    private final Aeron aeron;
    private final ReceiverLiveness liveness;
    private final Log errors;
    private Collection<ClientStream> clients;
    private long polledNs = System.nanoTime();
    /** The last status message of the clients that have left, which a peer's recent status may still include. */
    private long leftNs = Long.MIN_VALUE;
    private long switchoverNs = System.nanoTime() - INTERVAL_NS;

    /** A stream to one client, and since when there has been one. */
    private record Probe(long registration, long openedNs, long sinceNs) {
    }

    ClientWatch(final Aeron aeron, final ReceiverLiveness liveness, final StatusMetrics metrics, final Log errors) {
        this.aeron = aeron;
        this.liveness = liveness;
        this.errors = errors;
        metrics.add(STATUS_AGE, () -> statusAgeMs(System.nanoTime()));
    }

    boolean isDue(final long nowNs) {
        return nowNs - polledNs >= POLL_NS;
    }

    /** Follows the clients that are connected. */
    void poll(final Collection<ClientStream> connected, final long nowNs) {
        polledNs = nowNs;
        if (connected != clients) {
            clients = connected;
            probes.entrySet().removeIf(probe -> !connected.contains(probe.getKey()) && leave(probe));
            connected.forEach(client -> probes.computeIfAbsent(client, missing -> open(missing, nowNs, nowNs)));
        }
        probes.replaceAll((client, probe) -> isLost(client, probe, nowNs) && close(probe)
            ? open(client, nowNs, probe.sinceNs()) : probe);
    }

    /** Whether no client has responded for so long that this site may be unreachable for all of them. */
    boolean isSilent(final long nowNs) {
        return !probes.isEmpty() && nowNs - lastSignNs() >= SILENT_NS && nowNs - switchoverNs >= INTERVAL_NS;
    }

    /**
     * Chooses the target of a switchover away from an unreachable leader.
     *
     * @return the best peer that clients have reached since and still reach, or -1 if there is none.
     */
    int switchoverTarget(final PeerViews peers, final long nowNs) {
        return peers.fittestHearingClients(Math.max(lastSignNs() + LATER_NS, nowNs - SILENT_NS));
    }

    void onSwitchover(final long nowNs, final int target) {
        switchoverNs = nowNs;
        errors.warn("the leader hands over to member " + target + ", which clients can reach: the leader has received"
            + " nothing from clients for " + TimerProfile.millis(nowNs - lastSignNs()) + " ms");
    }

    @Override
    public void close() {
        probes.values().forEach(this::close);
        probes.clear();
    }

    private boolean isLost(final ClientStream client, final Probe probe, final long nowNs) {
        return nowNs - Math.max(lastStatusNs(client), probe.openedNs()) >= RENEW_NS;
    }

    private Probe open(final ClientStream client, final long nowNs, final long sinceNs) {
        return new Probe(aeron.asyncAddExclusivePublication("aeron:udp?term-length=64k|linger=0|endpoint="
            + client.endpoint() + (client.alias().isEmpty() ? "" : "|alias=" + client.alias()), client.stream()),
            nowNs, sinceNs);
    }

    private boolean leave(final Map.Entry<ClientStream, Probe> probe) {
        leftNs = Math.max(leftNs, signNs(probe));
        return close(probe.getValue());
    }

    private boolean close(final Probe probe) {
        aeron.asyncRemovePublication(probe.registration());
        return true;
    }

    private long statusAgeMs(final long nowNs) {
        final long lastStatusNs = probes.keySet().stream().mapToLong(this::lastStatusNs).max().orElse(0);
        return lastStatusNs == 0 ? -1 : TimerProfile.millis(nowNs - lastStatusNs);
    }

    private long lastStatusNs(final ClientStream client) {
        return liveness.lastStatusNs(client.endpoint());
    }

    private long lastSignNs() {
        return probes.entrySet().stream().mapToLong(this::signNs).reduce(leftNs, Math::max);
    }

    /** A client does not count as inactive before its probe was opened. */
    private long signNs(final Map.Entry<ClientStream, Probe> probe) {
        return Math.max(lastStatusNs(probe.getKey()), probe.getValue().sinceNs());
    }
}
