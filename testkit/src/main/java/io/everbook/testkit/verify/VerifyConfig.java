package io.everbook.testkit.verify;

import io.everbook.testkit.fault.network.RealisticMap;
import io.everbook.testkit.verify.client.ClientHost;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.scenario.Scenario;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The settings of a verification run.
 *
 * @param seed the seed of the fault schedule and the order flow.
 * @param minutes the total time with a fault active or in recovery.
 * @param faults the kinds of fault to inject, or empty for all.
 * @param rate commands per second across all sessions.
 * @param directory the directory for the run's files, or null for a temporary one.
 * @param keep whether to keep the files after a successful run.
 * @param bug the injected bug, or null for none. A random run then checks after every period, until it detects the bug.
 * @param scenario the scenario to run, or null for none.
 * @param isOnMap whether the hosts are on the {@link RealisticMap} instead of a flat network.
 * @param matrixMembers the number of members if the run plays cells of the matrix, and otherwise 0.
 */
record VerifyConfig(
    long seed,
    double minutes,
    List<FaultKind> faults,
    int rate,
    Path directory,
    boolean keep,
    InjectedBug bug,
    Scenario scenario,
    boolean isOnMap,
    int matrixMembers) {
    /** Sites, by provider. */
    static final List<String> SITES = RealisticMap.MEMBERS;
    /** Every site takes snapshots frequently, and keeps enough of them to cover the longest absence of a site. */
    static final Map<String, String> SETTINGS =
        Map.of("snapshot.interval", "10000", "snapshot.keep", "60");

    VerifyConfig(
        final long seed, final double minutes, final List<FaultKind> faults, final int rate, final Path directory,
        final boolean keep, final InjectedBug bug, final Scenario scenario, final boolean isOnMap) {
        this(seed, minutes, faults, rate, directory, keep, bug, scenario, isOnMap, 0);
    }

    VerifyConfig ofMatrix(final int members) {
        return new VerifyConfig(seed, 0, List.of(), rate, directory, keep, null, null, false, members);
    }

    boolean isMatrix() {
        return matrixMembers > 0;
    }

    boolean stallsThreads() {
        return isMatrix() || minutes > 0 && kinds().contains(FaultKind.STALLED_THREAD);
    }

    boolean isOrderly() {
        return isMatrix() || scenario != null && scenario.isOrderly();
    }

    boolean isHeavy() {
        return scenario != null && scenario.isHeavy(rate);
    }

    Map<String, String> settings() {
        final Map<String, String> settings = new HashMap<>(isHeavy() ? Map.of() : SETTINGS);
        if (needsStandby()) {
            // An empty site copies the whole journal, which would take most of the time late in a long run.
            settings.put("standby.catchUp", "60000");
        }
        return settings;
    }

    /** The kinds of the random schedule. The injected bugs that it must find need only the three members. */
    List<FaultKind> kinds() {
        return !faults.isEmpty() ? faults : Stream.of(FaultKind.values())
            .filter(kind -> bug == null || !kind.needsStandby() && kind != FaultKind.RESTORED_DISK && !kind.isPartial())
            .toList();
    }

    private boolean needsStandby() {
        return minutes > 0 && kinds().stream().anyMatch(FaultKind::needsStandby);
    }

    /** The members, then the others. */
    List<String> sites() {
        final List<String> others = matrixMembers > SITES.size() ? RealisticMap.MORE_MEMBERS
            : scenario != null ? scenario.moreSites() : needsStandby() ? List.of(RealisticMap.STANDBY) : List.of();
        return Stream.concat(SITES.stream(), others.stream()).toList();
    }

    /** The sites, then the hosts of the clients. */
    List<String> hosts() {
        return Stream.concat(sites().stream(), scenario == Scenario.CLIENT_LINK_LOST
            ? Stream.of(ClientHost.NAME, ClientHost.OTHER) : Stream.of(ClientHost.NAME)).toList();
    }

    long faultyNs() {
        return (long) (minutes * TimeUnit.MINUTES.toNanos(1));
    }
}
