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
            final WriterRestarts restarts = new WriterRestarts(seed, exchange, directory.resolve("full.err"), tally);
            final ChildSettings settings =
                ChildSettings.endless(exchange, seed, Durability.PROCESS).atClockSpeed(1);
            fillInSteps(disk, restarts, settings);
            fillAtOnce(disk, restarts, ChildSettings.endless(exchange, seed, Durability.DISK).atClockSpeed(1));
            restarts.live(ChildCommand.of(settings.forCommands(0)), "after space was freed");
            tally.check(CrashTally.SPACE, restarts.isDone(), "the exchange did not resume after space was freed: "
                + restarts.lastWords());
            tally.check(CrashTally.KEPT, restarts.lost() == 0, restarts.lost() + " acknowledged commands are lost");
            figures.put("acknowledged", restarts.acknowledgedCount());
            figures.put("lost", restarts.lost());
            return figures;
        }
    }

    private void fillInSteps(final LoopDisk disk, final WriterRestarts restarts, final ChildSettings settings) {
        final boolean[] received = new boolean[2];
        final long[] left = {WANTED};
        restarts.live(ChildCommand.of(settings), "on a disk with free space", (child, line) -> {
            if (line.startsWith("ACK") && --left[0] == 0) {
                fill(disk, child, LEFT_FOR_CANCELS);
            }
            received[0] |= line.startsWith("REFUSED");
            if (line.startsWith("CANCELS")) {
                received[1] = true;
                fill(disk, child, LEFT_FOR_NOTHING);
            }
        });
        figures.put("newOrdersRefused", received[0]);
        figures.put("cancelsTaken", received[1]);
        figures.put("stopped", restarts.stopped());
        tally.check(CrashTally.SPACE, received[0], "new orders were not refused while space was short");
        tally.check(CrashTally.SPACE, received[1], "cancels were not accepted while space was short");
        tally.check(CrashTally.SPACE, restarts.stopped() != null && restarts.stopped().contains("Free disk space"),
            "the exchange did not stop with a message that names the remedy: " + restarts.lastWords());
        disk.free();
    }

    private static void fill(final LoopDisk disk, final ExchangeChild child, final long leaving) {
        child.freeze();
        disk.free();
        disk.fill(leaving);
        child.thaw();
    }

    private void fillAtOnce(final LoopDisk disk, final WriterRestarts restarts, final ChildSettings settings) {
        restarts.live(ChildCommand.of(settings), "after it had stopped", WANTED, child -> fill(disk, child, 0));
        figures.put("stoppedAtOnce", restarts.stopped());
        tally.check(CrashTally.SPACE, restarts.stopped() != null,
            "the exchange did not stop on a full disk: " + restarts.lastWords());
        disk.free();
    }
}
