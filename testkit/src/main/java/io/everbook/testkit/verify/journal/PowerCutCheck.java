package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.SystemCommand;
import io.everbook.embedded.StopPoint;
import io.everbook.testkit.fault.disk.LoopDisk;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Simulates power cuts during writes. It suspends the writer and restarts it from the data that had reached the disk
 * image. Every second cut also keeps a random half of the unsynced pages. Some cuts occur just after a journal file is
 * created, or between an append and its fsync, and some follow an unrequested write-back by the kernel.
 */
final class PowerCutCheck {
    private static final List<StopPoint> POINTS = List.of(StopPoint.AFTER_APPEND, StopPoint.MID_ROLL);
    private static final int MEBIBYTES = 512;
    private static final int PASSES = 1_500;
    private static final int WANTED = 2_500;
    private static final int AT_MOST = 20_000;

    private final long seed;
    private final Function<ChildSettings, List<String>> command;
    private final CrashTally tally;
    private final Path images;
    private final Path directory;
    private final SplittableRandom random;
    private final long startNs = System.nanoTime();
    private long torn;
    private String refusal;
    private boolean isControl;

    PowerCutCheck(
        final long seed, final Function<ChildSettings, List<String>> command, final Path images, final Path directory,
        final CrashTally tally) {
        this.seed = seed;
        this.command = command;
        this.images = images;
        this.directory = directory;
        this.tally = tally;
        random = new SplittableRandom(seed);
    }

    /**
     * Makes each cut lose the records that the writer has not synced. The cut follows no write-back, tears no write,
     * and precedes the first snapshot, whose thread syncs the journal too.
     */
    PowerCutCheck asControl() {
        isControl = true;
        return this;
    }

    /**
     * Performs the power cuts and counts the acknowledged commands that were lost.
     *
     * @return the results, including {@code lost} and, if the exchange failed to open, the reason under
     *     {@code refused}.
     */
    Map<String, Object> run(final int cuts, final Durability durability, final String name) {
        try (LoopDisk disk = LoopDisk.create(images, directory.resolve(name), MEBIBYTES);
            Progress progress = Progress.of("power cuts, " + name, cuts)) {
            final Path exchange = disk.directory().resolve("exchange");
            final WriterRestarts restarts = new WriterRestarts(seed, exchange, directory.resolve(name + ".err"), tally);
            final ChildSettings settings = ChildSettings.endless(exchange, seed, durability);
            int done = 0;
            while (done < cuts && refusal == null) {
                final String when = name + ", after " + done + " cuts";
                if (isCut(disk, restarts, settings.later(startNs).afterReboot(done + 1), plan(done), when)) {
                    restore(disk, !isControl && done % 2 == 0);
                }
                progress.at(++done);
            }
            restarts.live(command.apply(settings.later(startNs).afterReboot(done + 1).forCommands(0)),
                name + ", after the last cut");
            refusal = refusal == null && !restarts.isDone() ? restarts.lastWords() : refusal;
            if (refusal != null) {
                keep(exchange, directory.resolve(name + "-refused"));
            }
            return figures(done, restarts);
        }
    }

    /** The first cut occurs after many acknowledgements. */
    private Plan plan(final int done) {
        if (isControl) {
            return new Plan(StopPoint.AFTER_APPEND, CrashedExchange.SNAPSHOT_INTERVAL / 2, AT_MOST);
        }
        if (done == 0) {
            return new Plan(null, 0, WANTED);
        }
        final int dice = random.nextInt(2 * POINTS.size());
        if (dice >= POINTS.size()) {
            return new Plan(null, 0, 1 + random.nextInt(WANTED));
        }
        final StopPoint point = POINTS.get(dice);
        return new Plan(point, random.nextInt(point == StopPoint.MID_ROLL ? 2 : PASSES), AT_MOST);
    }

    private boolean isCut(
        final LoopDisk disk, final WriterRestarts restarts, final ChildSettings settings, final Plan plan,
        final String when) {
        final ChildSettings armed =
            plan.point() == null ? settings : settings.stoppingAt(plan.point(), plan.passes());
        final WriterRestarts.Ear flush =
            WriterRestarts.after(isControl ? Long.MAX_VALUE : random.nextInt(WANTED / 2), disk::flush);
        final boolean isCut = restarts.live(command.apply(armed), when, flush, plan.wanted(), child -> {
            child.freeze();
            disk.cutPower();
            child.kill();
        });
        refusal = isCut ? null : "the exchange exited unexpectedly: " + restarts.lastWords();
        return isCut;
    }

    /** Copies the files for analysis, because they would be deleted with the disk image. */
    private static void keep(final Path exchange, final Path evidence) {
        SystemCommand.run("cp", "-a", "--sparse=always", exchange.toString(), evidence.toString());
    }

    private void restore(final LoopDisk disk, final boolean isTorn) {
        if (isTorn) {
            torn += disk.restorePower(random.nextLong());
        } else {
            disk.restorePower();
        }
    }

    private Map<String, Object> figures(final int cuts, final WriterRestarts restarts) {
        final Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("cuts", cuts);
        figures.put("acknowledged", restarts.acknowledgedCount());
        figures.put("lost", restarts.lost());
        figures.put("tornPages", torn);
        figures.put("lastSequence", restarts.lastSequence());
        figures.put("refused", refusal);
        return figures;
    }

    /**
     * The moment of a power cut.
     *
     * @param point the stop point, or null for none.
     * @param passes how many times the process passes that point first.
     * @param wanted the number of acknowledgements before the cut.
     */
    private record Plan(StopPoint point, int passes, int wanted) {
    }
}
