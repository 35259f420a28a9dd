package io.everbook.testkit.fault.network;

import io.everbook.testkit.process.Rig;

import java.time.Duration;
import java.util.List;

/**
 * The network on which fault runs and benchmarks model an exchange between providers. The members are dealt to the
 * providers a, b and c in turn, so five members are 2 + 2 + 1. The clients are at a, and standbys are far from all
 * three. Every link between two places loses 1 % of its packets, in bursts.
 */
public final class RealisticMap {
    /** The round trip between the providers a and b, in milliseconds. */
    public static final int NEAR_MS = 2;
    /** The round trip between a and c. */
    public static final int MIDDLE_MS = 12;
    /** The round trip between b and c, which is the longest between members. */
    public static final int FAR_MS = 35;
    /** The round trip between a standby and each provider. */
    public static final int STANDBY_MS = 70;
    /** Three members, at a, b and c. */
    public static final List<String> MEMBERS = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");
    /** Two further members, at a and b. */
    public static final List<String> MORE_MEMBERS = List.of("aws-tokyo-2", "azure-singapore-2");
    /** The standby. */
    public static final String STANDBY = "standby-oslo";

    private static final int PROVIDERS = 3;
    private static final int LOSS_PPM = 10_000;
    private static final int[][] ROUND_TRIPS_MS = {
        {0, NEAR_MS, MIDDLE_MS, STANDBY_MS},
        {NEAR_MS, 0, FAR_MS, STANDBY_MS},
        {MIDDLE_MS, FAR_MS, 0, STANDBY_MS},
        {STANDBY_MS, STANDBY_MS, STANDBY_MS, 0}};

    private RealisticMap() {
    }

    /**
     * Imposes the map permanently. Later faults add to it.
     *
     * @param links the links of the network.
     * @param sites the names of the sites, members first.
     */
    public static void impose(final LinkFaults links, final List<String> sites, final String clients) {
        for (int one = 0; one < sites.size(); one++) {
            join(links, sites.get(one), clients, ROUND_TRIPS_MS[place(sites, one)][0]);
            for (int other = 0; other < one; other++) {
                join(links, sites.get(one), sites.get(other), ROUND_TRIPS_MS[place(sites, one)][place(sites, other)]);
            }
        }
    }

    private static int place(final List<String> sites, final int index) {
        return Rig.isStandby(sites.get(index)) ? PROVIDERS : index % PROVIDERS;
    }

    private static void join(final LinkFaults links, final String one, final String other, final int roundTripMs) {
        if (roundTripMs > 0) {
            links.impose(
                LinkFault.delayed(Duration.ofMillis(roundTripMs).dividedBy(2), Duration.ZERO)
                    .and(LinkFault.bursty(LOSS_PPM)),
                Link.between(List.of(one), List.of(other)));
        }
    }
}
