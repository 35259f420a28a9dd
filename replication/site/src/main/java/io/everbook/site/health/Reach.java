package io.everbook.site.health;

import io.everbook.site.KnownSites;
import io.everbook.site.PeerStatus;
import io.everbook.site.metrics.StatusMetrics;
import io.everbook.site.state.ClientReach;

import java.util.BitSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The client hosts and the standbys that a member reaches.
 *
 * @param clients the bits of {@link PeerStatus#CLIENTS_REACHED}.
 * @param standbys the bits of {@link PeerStatus#STANDBYS_REACHED}.
 */
public record Reach(long clients, long standbys) {
    static final Reach NOTHING = new Reach(0, 0);

    /** {@return what a leader reaches and a member does not} A member of an older release lacks nothing. */
    public static Reach lacking(final PeerStatus member, final PeerStatus leader) {
        return of(leader, 0).among(leader.figures().getOrDefault(PeerStatus.CLIENTS_SAMPLED, 0L)).beyond(member);
    }

    /** {@return the number of hosts and standbys} */
    public int size() {
        return Long.bitCount(clients) + Long.bitCount(standbys);
    }

    static Reach of(final StatusMetrics own) {
        return new Reach(own.value(PeerStatus.CLIENTS_REACHED), own.value(PeerStatus.STANDBYS_REACHED));
    }

    /** {@code unknown} stands for the metrics that an older release does not report. */
    static Reach of(final PeerStatus member, final long unknown) {
        return new Reach(member.figures().getOrDefault(PeerStatus.CLIENTS_REACHED, unknown),
            member.figures().getOrDefault(PeerStatus.STANDBYS_REACHED, unknown));
    }

    Reach among(final long sampledClients) {
        return new Reach(clients & sampledClients, standbys);
    }

    Reach plus(final Reach other) {
        return new Reach(clients | other.clients, standbys | other.standbys);
    }

    Reach minus(final Reach other) {
        return new Reach(clients & ~other.clients, standbys & ~other.standbys);
    }

    /** Names the hosts and standbys for the log. */
    String describe(final ClientReach sample, final KnownSites sites) {
        return Stream.concat(sample.addresses(clients).stream().map(host -> "the client host " + host),
            BitSet.valueOf(new long[] {standbys}).stream().mapToObj(id -> "the standby " + sites.name(id)))
            .collect(Collectors.joining(", "));
    }

    Reach beyond(final PeerStatus member) {
        return minus(of(member, -1));
    }
}
