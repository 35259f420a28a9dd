package io.everbook.testkit.process;

import io.everbook.testkit.patch.MethodPatch;
import io.everbook.testkit.patch.Patches;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The injected bugs that change a method of a real site, with their hooks. */
public final class SitePatches {
    private static final String COUNTERS = "io.everbook.engine.state.EngineCounters";
    private static final Map<String, MethodPatch> BY_BUG = Map.of(
        "NO_GENERATION_CHECK", patch("io.everbook.site.protocol.HistoryComparison", "compare", "never"),
        "PROMOTION_BELOW", patch("io.everbook.site.protocol.Takeover", "hasLongestJournal", "always"),
        "TIME_NOT_CLAMPED", patch(COUNTERS, "nextTime", "logTime"),
        "WALL_CLOCK", patch(COUNTERS, "nextTime", "wallTime"));

    private SitePatches() {
    }

    /** {@return the names of these bugs} */
    public static Set<String> bugs() {
        return BY_BUG.keySet();
    }

    /**
     * Returns nothing for another bug. Throws {@link LinkageError} if the method of the bug is missing.
     *
     * @param bug the name of its constant.
     * @return the patch of that bug.
     */
    public static Optional<Patches> of(final String bug) {
        return Optional.ofNullable(BY_BUG.get(bug)).map(patch -> new Patches(List.of(patch)));
    }

    /**
     * Skips a method.
     *
     * @param runs always true.
     * @return false.
     */
    public static boolean never(final boolean runs) {
        return false;
    }

    /**
     * Makes a condition hold.
     *
     * @param result what the product has computed.
     * @return true.
     */
    public static boolean always(final boolean result) {
        return true;
    }

    /**
     * Engine time follows the log back.
     *
     * @param resultNs what the product has computed.
     * @param beforeNs the engine time so far.
     * @param givenNs  the time in the log.
     * @return the new engine time.
     */
    public static long logTime(final long resultNs, final long beforeNs, final long givenNs) {
        return givenNs;
    }

    /**
     * Engine time is the machine's.
     *
     * @param resultNs what the product has computed.
     * @param beforeNs the engine time so far.
     * @return the new engine time.
     */
    public static long wallTime(final long resultNs, final long beforeNs) {
        return Math.max(beforeNs, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }

    private static MethodPatch patch(final String type, final String method, final String hook) {
        return new MethodPatch(type, method, SitePatches.class, hook);
    }
}
