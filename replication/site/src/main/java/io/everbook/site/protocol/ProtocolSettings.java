package io.everbook.site.protocol;

import java.util.List;
import java.util.function.Supplier;

/**
 * The part of a site's configuration that the state machine uses.
 *
 * @param firstMembers     the sites that vote in generation 0.
 * @param agreement        a hash of the settings that sites must share. Its upper half covers what decides records.
 * @param preferredSources the sites that a standby copies from if it can, best first.
 * @param awaitsAllMembers whether a new exchange begins only when all its members respond.
 * @param seededGeneration the generation of the peer that the site was seeded from. It takes no part in earlier ones.
 */
public record ProtocolSettings(
    int self, List<Integer> firstMembers, long agreement, Supplier<List<Integer>> preferredSources,
    boolean acceptsLostTail, boolean haltsOnColdStart, boolean awaitsAllMembers, int seededGeneration,
    String directory) {
}
