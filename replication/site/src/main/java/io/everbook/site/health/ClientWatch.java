package io.everbook.site.health;

import io.aeron.Aeron;
import io.everbook.logging.Log;
import io.everbook.site.TimerProfile;
import io.everbook.site.driver.ReceiverLiveness;
import io.everbook.site.state.ClientStream;
import io.everbook.site.state.StatusMetrics;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tells a leader that clients reach other sites, and no longer this one: the sites hear each other, so that nobody
 * votes it out, and nobody can trade.
 *
 * <p>Every site keeps a stream open to some of the clients and sends nothing by it. A client's media driver says every
 * 200 ms that it listens, on whatever its owner does. The leader compares: a client that is gone or stands still is
 * silent for all sites alike. One thread.
 */
final class ClientWatch implements AutoCloseable {
    /** The figure by which a site tells how long ago it heard a client: milliseconds, -1 for never. */
    static final String HEARD = "clientHeardMsAgo";

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Two signs may be lost. */
    private static final long SILENT_NS = TimeUnit.MILLISECONDS.toNanos(620);
    /** More than passes from one sign to the next. */
    private static final long LATER_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** A client's driver that dropped a stream as dead never takes it up again, but takes a new one. */
    private static final long RENEW_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<ClientStream, Probe> probes = new HashMap<>();
    private final Aeron aeron;
    private final ReceiverLiveness signs;
    private final Log errors;
    private Collection<ClientStream> clients;
    private long polledNs = System.nanoTime();
    /** The last sign of those that have left, which what a peer said a moment ago still counts. */
    private long leftNs = Long.MIN_VALUE;
    private long handedOverNs = System.nanoTime() - INTERVAL_NS;

    /** A stream to one client, and since when there has been one. */
    private record Probe(long registration, long openedNs, long sinceNs) {
    }

    ClientWatch(final Aeron aeron, final ReceiverLiveness signs, final StatusMetrics figures, final Log errors) {
        this.aeron = aeron;
        this.signs = signs;
        this.errors = errors;
        figures.add(HEARD, () -> heardMsAgo(System.nanoTime()));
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

    /** Whether no client was heard for so long that all may be cut off from this site. */
    boolean isSilent(final long nowNs) {
        return !probes.isEmpty() && nowNs - lastSignNs() >= SILENT_NS && nowNs - handedOverNs >= INTERVAL_NS;
    }

    /**
     * Whom a silent leader should hand over to.
     *
     * @return the fittest of those that have heard clients since, -1 if none has.
     */
    int heir(final PeerViews peers) {
        return peers.fittestHearingClients(lastSignNs() + LATER_NS);
    }

    void handedOver(final long nowNs, final int target) {
        handedOverNs = nowNs;
        errors.warn("the leader hands over to member " + target + ", which clients can reach: the leader has received"
            + " nothing from clients for " + TimerProfile.millis(nowNs - lastSignNs()) + " ms");
    }

    @Override
    public void close() {
        probes.values().forEach(this::close);
        probes.clear();
    }

    private boolean isLost(final ClientStream client, final Probe probe, final long nowNs) {
        return nowNs - Math.max(heardNs(client), probe.openedNs()) >= RENEW_NS;
    }

    private Probe open(final ClientStream client, final long nowNs, final long sinceNs) {
        return new Probe(aeron.asyncAddExclusivePublication(
            "aeron:udp?term-length=64k|linger=0|endpoint=" + client.endpoint(), client.stream()), nowNs, sinceNs);
    }

    private boolean leave(final Map.Entry<ClientStream, Probe> probe) {
        leftNs = Math.max(leftNs, signNs(probe));
        return close(probe.getValue());
    }

    private boolean close(final Probe probe) {
        aeron.asyncRemovePublication(probe.registration());
        return true;
    }

    private long heardMsAgo(final long nowNs) {
        final long heardNs = probes.keySet().stream().mapToLong(this::heardNs).max().orElse(0);
        return heardNs == 0 ? -1 : TimerProfile.millis(nowNs - heardNs);
    }

    private long heardNs(final ClientStream client) {
        return signs.heardNs(client.endpoint());
    }

    private long lastSignNs() {
        return probes.entrySet().stream().mapToLong(this::signNs).reduce(leftNs, Math::max);
    }

    /** A client that this site has just begun to ask is no silent one. */
    private long signNs(final Map.Entry<ClientStream, Probe> probe) {
        return Math.max(heardNs(probe.getKey()), probe.getValue().sinceNs());
    }
}
