package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.cli.support.Progress;
import io.everbook.embedded.StopPoint;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/**
 * Repeatedly kills a writer, at random moments and at stop points, and reopens its journal. Where possible all writers
 * have the same process id, so that a stale lock looks like their own. Most also experience a {@link Disturbance}.
 */
final class KillCheck {
    private static final String RANDOM = "RANDOM";
    private static final List<StopPoint> POINTS =
        List.of(StopPoint.BEFORE_APPEND, StopPoint.AFTER_APPEND, StopPoint.MID_SNAPSHOT, StopPoint.MID_ROLL);
    private static final int PASSES = 1_500;
    private static final int WANTED = 2_500;
    private static final int AT_MOST = 20_000;
    private static final long LOCK_MS = 5_000;

    private final long seed;
    private final CrashTally tally;
    private final Path directory;
    private final WriterRestarts restarts;
    private final SplittableRandom random;
    private final Map<String, Integer> byPoint = new LinkedHashMap<>();
    private final Map<String, Integer> nuisances = new LinkedHashMap<>();
    private final StrayFile stray;
    private final long startNs = System.nanoTime();

    KillCheck(final long seed, final Path directory, final CrashTally tally) {
        this.seed = seed;
        this.tally = tally;
        this.directory = directory.resolve("exchange");
        restarts = new WriterRestarts(seed, this.directory, directory.resolve("killed.err"), tally);
        random = new SplittableRandom(seed);
        stray = new StrayFile(this.directory.resolve("journal"));
    }

    Map<String, Object> run(final int kills) {
        final ChildSettings settings = ChildSettings.endless(directory, seed, Durability.PROCESS);
        try (Progress progress = Progress.of("kills", kills)) {
            for (int i = 0; i < kills; i++) {
                kill(settings, i);
                progress.at(i + 1);
            }
        }
        restarts.live(ChildCommand.of(settings.later(startNs).forCommands(0)), "after the last kill");
        tally.check(CrashTally.STATE, restarts.isDone(), "the exchange did not open after the last kill: "
            + restarts.lastWords());
        tally.check(CrashTally.KEPT, restarts.lost() == 0, restarts.lost() + " acknowledged commands were lost through"
            + " kills");
        checkLock();
        return figures(kills);
    }

    private void kill(final ChildSettings settings, final int number) {
        final int dice = random.nextInt(2 * POINTS.size());
        final StopPoint point = dice < POINTS.size() ? POINTS.get(dice) : null;
        final boolean often = point == StopPoint.BEFORE_APPEND || point == StopPoint.AFTER_APPEND;
        final ChildSettings armed = new ChildSettings(directory, seed,
            number % 2 == 0 ? Durability.PROCESS : Durability.DISK, point, random.nextInt(often ? PASSES : 2),
            settings.bootId(), settings.clockStartNs(), settings.speed(), settings.floor(), settings.commands(),
            nuisance(number));
        byPoint.merge(point == null ? RANDOM : point.name(), 1, Integer::sum);
        final boolean killed = restarts.live(ChildCommand.ofSamePid(armed.later(startNs)),
            "after " + number + " kills", point == null ? 1 + random.nextInt(WANTED) : AT_MOST, ExchangeChild::kill);
        tally.check(CrashTally.STATE, killed,
            "after " + number + " kills the exchange exited unexpectedly: " + restarts.lastWords());
    }

    private Disturbance nuisance(final int number) {
        final Disturbance nuisance = Disturbance.values()[number % Disturbance.values().length];
        if (nuisance == Disturbance.STRAY_FILE) {
            stray.put();
        }
        if (nuisance != Disturbance.NONE) {
            nuisances.merge(nuisance.name(), 1, Integer::sum);
        }
        return nuisance;
    }

    /** Returns how often each kind of disturbance was applied. */
    Map<String, Integer> nuisances() {
        return nuisances;
    }

    /**
     * Waiting for a stale lock would make one journal open many seconds more slowly than the others. The limit allows
     * for the stalls that the process measured, and for a second or two of other load.
     */
    private void checkLock() {
        final long usual = percentiles(WriterRestarts.Opening::journalMs).get("p50");
        restarts.openings().forEach(opening -> tally.check(CrashTally.LOCK,
            opening.journalMs() - 2 * opening.stalledMs() <= usual + LOCK_MS, "a journal took " + opening.journalMs()
                + " ms to open, including " + opening.stalledMs() + " ms of machine stalls; the typical time is "
                + usual + " ms"));
    }

    private Map<String, Long> percentiles(final ToLongFunction<WriterRestarts.Opening> figure) {
        final List<Long> sorted = restarts.openings().stream().map(figure::applyAsLong).sorted().toList();
        final Map<String, Long> percentiles = new LinkedHashMap<>();
        percentiles.put("p50", percentile(sorted, 50));
        percentiles.put("p99", percentile(sorted, 99));
        percentiles.put("max", percentile(sorted, 100));
        return percentiles;
    }

    private static long percentile(final List<Long> sorted, final int percent) {
        return sorted.isEmpty() ? 0 : sorted.get(Math.min(sorted.size() - 1, sorted.size() * percent / 100));
    }

    private Map<String, Object> figures(final int kills) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("kills", kills);
        figures.put("byPoint", byPoint);
        figures.put("openings", restarts.openings().size());
        figures.put("openMs", percentiles(WriterRestarts.Opening::tookMs));
        figures.put("journalMs", percentiles(WriterRestarts.Opening::journalMs));
        figures.put("stalledMs", percentiles(WriterRestarts.Opening::stalledMs));
        figures.put("acknowledged", restarts.acknowledgedCount());
        figures.put("lost", restarts.lost());
        figures.put("unacknowledged", restarts.unacknowledged());
        figures.put("lastSequence", restarts.lastSequence());
        return figures;
    }
}
