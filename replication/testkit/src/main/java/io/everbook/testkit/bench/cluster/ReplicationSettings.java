package io.everbook.testkit.bench.cluster;

import java.util.Map;

/**
 * The settings of a comparison between the exchange and the echo baseline.
 *
 * @param rounds the number of rounds.
 * @param warmUpSeconds the warm-up time of each side in each round.
 * @param seconds the duration of each measurement.
 * @param window the commands in flight while throughput is measured.
 * @param rate commands per second while latency is measured.
 * @param sites additional configuration properties for every site.
 */
record ReplicationSettings(
    int rounds, double warmUpSeconds, double seconds, int window, int rate, Map<String, String> sites) {
}
