package io.everbook.testkit.verify.journal;

import io.everbook.api.Durability;
import io.everbook.cli.support.Progress;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Flips a bit in a record that a snapshot covers, and simulates a reboot. Recovery must not discard the later records.
 * The exchange must either open with all records, or refuse to open until the bit is restored.
 */
final class BitRotCheck {
    private static final int WANTED = 5_000;
    private static final int BITS = 8;
    private static final long SNAPSHOT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Pattern SEQUENCE = Pattern.compile("\\d{20}");

    private final long seed;
    private final Path exchange;
    private final Path log;
    private final CrashTally tally;
    private final SplittableRandom random;
    private final long startNs = System.nanoTime();

    BitRotCheck(final long seed, final Path directory, final CrashTally tally) {
        this.seed = seed;
        this.tally = tally;
        exchange = directory.resolve("exchange");
        log = directory.resolve("rotten.err");
        random = new SplittableRandom(seed);
    }

    void run(final int times) {
        final WriterRestarts restarts = new WriterRestarts(seed, exchange, log, tally);
        final ChildSettings settings = ChildSettings.endless(exchange, seed, Durability.PROCESS);
        try (Progress progress = Progress.of("bit flips before a snapshot", times)) {
            for (int i = 0; i < times; i++) {
                restarts.live(ChildCommand.of(settings.later(startNs).afterReboot(2 * i + 1)),
                    "after " + i + " bits were flipped and restored", WANTED, this::killBehindSnapshot);
                rot(settings.later(startNs).afterReboot(2 * i + 2).forCommands(0));
                progress.at(i + 1);
            }
        }
        tally.check(CrashTally.KEPT, restarts.lost() == 0,
            restarts.lost() + " acknowledged commands were lost through bit flips");
    }

    /** The snapshot is written in the background while trading continues. */
    private void killBehindSnapshot(final ExchangeChild child) {
        final long deadlineNs = System.nanoTime() + SNAPSHOT_NS;
        while (covered() == 0 && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(POLL_NS);
        }
        child.kill();
    }

    private void rot(final ChildSettings afterCut) {
        final Path journal = exchange.resolve("journal");
        final long covered = covered();
        tally.check(CrashTally.SEES, covered > 1, "no snapshot was taken before the bit flip");
        try (JournalReader reader = JournalReader.open(journal)) {
            final long last = reader.lastSequence();
            final long harmed = 1 + random.nextLong(Math.max(1, covered - 1));
            reader.seek(harmed);
            reader.next(new RecordView());
            final JournalException where = reader.fault("");
            final int bit = 1 << random.nextInt(BITS);
            BitFlipCheck.turn(where.file(), where.offset(), bit);
            final long opened = open(afterCut);
            BitFlipCheck.turn(where.file(), where.offset(), bit);
            tally.check(CrashTally.KEPT, opened < 0 || opened >= last, "with a bit flip in record " + harmed
                + " and a snapshot at " + covered + ", the journal opened at " + opened + " after a power cut;"
                + " expected " + last);
        }
    }

    /** The newest sequence that a snapshot covers. */
    private long covered() {
        final Path snapshots = exchange.resolve("snapshots");
        if (!Files.exists(snapshots)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(snapshots)) {
            return files.map(file -> SEQUENCE.matcher(file.getFileName().toString())).filter(Matcher::find)
                .mapToLong(found -> Long.parseLong(found.group())).max().orElse(0);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list the snapshots of " + exchange, e);
        }
    }

    /**
     * Opens and closes the exchange.
     *
     * @return its sequence, or -1 if it refused to open.
     */
    private long open(final ChildSettings settings) {
        long opened = -1;
        try (ExchangeChild child = ExchangeChild.start(ChildCommand.of(settings), log)) {
            for (String line = child.line(); line != null; line = child.line()) {
                opened = line.startsWith("OPEN") ? Long.parseLong(line.split(" ")[1]) : opened;
            }
        }
        return opened;
    }
}
