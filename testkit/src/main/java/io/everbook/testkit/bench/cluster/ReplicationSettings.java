package io.everbook.testkit.bench.cluster;

import io.everbook.client.connection.Mtu;
import io.everbook.site.config.ValueType;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The settings of a comparison between the exchange and the echo baseline.
 *
 * @param warmUpSeconds the warm-up time of each side in each round.
 * @param seconds the duration of each throughput measurement.
 * @param window the commands in flight while throughput is measured.
 * @param rate commands per second while latency is measured.
 * @param sites additional configuration properties for every site.
 * @param latencySeconds the duration of the latency measurement, or 0 to omit it.
 * @param variants whether the throughput is also measured without batching and with journal readers.
 */
record ReplicationSettings(
    int rounds, double warmUpSeconds, double seconds, int window, int rate, Map<String, String> sites,
    double latencySeconds, boolean variants) {
    static final String LOGIC_VERSION = "cluster.initialLogicVersion";
    static final String LOG_MTU = "site.logMtu";
    static final String CLIENT_MTU = "site.clientMtu";

    /** Creates the settings of a benchmark that takes its own measurements. */
    ReplicationSettings(final double warmUpSeconds, final int window, final Map<String, String> sites) {
        this(1, warmUpSeconds, 0, window, 0, sites, 0, false);
    }

    int clientMtu() {
        return sites.containsKey(CLIENT_MTU) ? ValueType.INTEGER.parse(CLIENT_MTU, sites.get(CLIENT_MTU)) : Mtu.DEFAULT;
    }

    /** Another build runs at its default MTU, which it may be unable to change. */
    ReplicationSettings forOtherBuild() {
        final Map<String, String> known = new HashMap<>(sites);
        known.keySet().removeAll(Set.of(LOG_MTU, CLIENT_MTU));
        return new ReplicationSettings(rounds, warmUpSeconds, seconds, window, rate, known, latencySeconds, false);
    }
}
