package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.testkit.fault.disk.LoopDisk;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Fills a small disk while an exchange writes to it: until new orders are refused, then until the exchange stops, and
 * once abruptly to the last byte. After space is freed, the exchange must resume with every acknowledged command.
 */
final class FullDiskCheck {
    /** How often the disk is full. */
    static final int TIMES = 2;

    private static final long MIB = 1L << 20;
    private static final int MEBIBYTES = 160;
    private static final long LEFT_FOR_CANCELS = 24 * MIB;
    private static final long LEFT_FOR_NOTHING = 12 * MIB;
    private static final int WANTED = 1_000;

    private final long seed;
    private final CrashTally tally;
    private final Path images;
    private final Path directory;
    private final Map<String, Object> figures = new LinkedHashMap<>();

    FullDiskCheck(
        final long seed, final Path images, final Path directory, final CrashTally tally) {
        this.seed = seed;
        this.images = images;
        this.directory = directory;
        this.tally = tally;
    }

    Map<String, Object> run() {
        try (LoopDisk disk = LoopDisk.create(images, directory.resolve("full"), MEBIBYTES)) {
            final Path exchange = disk.directory().resolve("exchange");
            final WriterRestarts lives = new WriterRestarts(seed, exchange, directory.resolve("full.err"), tally);
            final ChildSettings settings =
                ChildSettings.endless(exchange, seed, Durability.PROCESS).atClockSpeed(1);
            fillInSteps(disk, lives, settings);
            fillAtOnce(disk, lives, ChildSettings.endless(exchange, seed, Durability.DISK).atClockSpeed(1));
            lives.live(ChildCommand.of(settings.forCommands(0)), "after space was freed");
            tally.check(CrashTally.SPACE, lives.isDone(), "the exchange did not resume after space was freed: "
                + lives.lastWords());
            tally.check(CrashTally.KEPT, lives.lost() == 0, lives.lost() + " acknowledged commands are lost");
            figures.put("acknowledged", lives.acknowledgedCount());
            figures.put("lost", lives.lost());
            return figures;
        }
    }

    private void fillInSteps(final LoopDisk disk, final WriterRestarts lives, final ChildSettings settings) {
        final boolean[] heard = new boolean[2];
        final long[] left = {WANTED};
        lives.live(ChildCommand.of(settings), "on a disk with free space", (child, line) -> {
            if (line.startsWith("ACK") && --left[0] == 0) {
                fill(disk, child, LEFT_FOR_CANCELS);
            }
            heard[0] |= line.startsWith("REFUSED");
            if (line.startsWith("CANCELS")) {
                heard[1] = true;
                fill(disk, child, LEFT_FOR_NOTHING);
            }
        });
        figures.put("newOrdersRefused", heard[0]);
        figures.put("cancelsTaken", heard[1]);
        figures.put("stopped", lives.stopped());
        tally.check(CrashTally.SPACE, heard[0], "new orders were not refused while space was short");
        tally.check(CrashTally.SPACE, heard[1], "cancels were not accepted while space was short");
        tally.check(CrashTally.SPACE, lives.stopped() != null && lives.stopped().contains("Free disk space"),
            "the exchange did not stop with a message that names the remedy: " + lives.lastWords());
        disk.free();
    }

    private static void fill(final LoopDisk disk, final ExchangeChild child, final long leaving) {
        child.freeze();
        disk.free();
        disk.fill(leaving);
        child.thaw();
    }

    private void fillAtOnce(final LoopDisk disk, final WriterRestarts lives, final ChildSettings settings) {
        lives.live(ChildCommand.of(settings), "after it had stopped", WANTED, child -> fill(disk, child, 0));
        figures.put("stoppedAtOnce", lives.stopped());
        tally.check(CrashTally.SPACE, lives.stopped() != null,
            "the exchange did not stop on a full disk: " + lives.lastWords());
        disk.free();
    }
}
