package io.everbook.testkit.verify;

import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.scenario.Scenario;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a run is to do.
 *
 * @param seed       of the schedule and the flow.
 * @param minutes    of time with a fault in force or being recovered from.
 * @param faults     the kinds that strike; empty for all.
 * @param rate       commands a second, over all sessions.
 * @param directory  for the run's files; null for a temporary one.
 * @param keep       keep the files even if all is well.
 * @param checkEarly check after every period, and end at the first violation.
 * @param scenario   that is played; null: none is.
 */
record VerifyConfig(
    long seed,
    double minutes,
    List<FaultKind> faults,
    int rate,
    Path directory,
    boolean keep,
    boolean checkEarly,
    Scenario scenario) {
    /** Sites, by provider. */
    static final List<String> SITES = List.of("aws-tokyo", "azure-singapore", "onprem-equinix");
    /**
     * Of every site: snapshots are taken all the time, besides those that faults ask for, and so many are kept that no
     * site is away for longer.
     */
    static final Map<String, String> SETTINGS =
        Map.of("snapshot.interval", "10000", "snapshot.keep", "60");

    boolean isOrderly() {
        return scenario != null && scenario.isOrderly();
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
            .filter(kind -> !checkEarly || !kind.needsStandby() && kind != FaultKind.RESTORED_DISK).toList();
    }

    private boolean needsStandby() {
        return minutes > 0 && kinds().stream().anyMatch(FaultKind::needsStandby);
    }

    /** The members, then the others. */
    List<String> sites() {
        final List<String> others =
            scenario != null ? scenario.moreSites() : needsStandby() ? List.of("standby-oslo") : List.of();
        return Stream.concat(SITES.stream(), others.stream()).toList();
    }

    long faultyNs() {
        return (long) (minutes * TimeUnit.MINUTES.toNanos(1));
    }
}
