package io.everbook.site.state;

import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.Peers;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records which standbys this member reaches. As the leader it would need their beacons to advance the safe mark, and
 * they would need its beacons and its records, which go to the same port.
 *
 * <p>A beacon proves only one direction, because a standby keeps echoing the last beacon that it has received. The
 * media driver therefore measures round trips on the stream of beacons, as for {@link ClientReach}. Thread safe.
 */
public final class StandbyReach {
    private final Map<String, ClientReach.Path> paths = new ConcurrentHashMap<>();

    /** {@return the measurements to a site's consensus endpoint, or null if that site has not been a standby} */
    public ClientReach.Path path(final String endpoint) {
        return paths.get(endpoint);
    }

    /**
     * Returns the standbys that are reached, and starts the measurements to any new one.
     *
     * @return one bit for each id.
     */
    public long reached(final Map<Integer, String> endpoints, final Peers beacons, final long nowNs) {
        long bits = 0;
        for (final Map.Entry<Integer, String> site : endpoints.entrySet()) {
            final Peers.Received last = beacons.of(site.getKey());
            if (last != null && last.beacon().role() == Beacon.STANDBY && last.isRecent(nowNs)
                && paths.computeIfAbsent(site.getValue(), missing -> new ClientReach.Path(nowNs)).isOpen(nowNs)) {
                bits |= 1L << site.getKey();
            }
        }
        return bits;
    }
}
