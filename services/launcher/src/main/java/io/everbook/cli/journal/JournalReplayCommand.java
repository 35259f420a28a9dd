package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.cli.support.ExitCode;
import io.everbook.cli.support.Progress;
import io.everbook.cli.support.Report;
import io.everbook.embedded.DivergenceException;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/**
 * {@code everbook journal replay} rebuilds the engine's state at any point of a journal, starting from the newest
 * earlier snapshot or from the first record.
 */
@Command(
    name = "replay",
    description = "Rebuild the engine's state at a given sequence or time, and print the order books and sessions.")
public final class JournalReplayCommand implements Callable<Integer> {
    private static final long PROGRESS_EVERY = 1 << 14;

    @Parameters(paramLabel = "DIR", description = "Journal directory, or an archive of it.")
    private Path directory;

    @Option(names = "--until", paramLabel = "SEQ|TIME",
        description = "Last sequence to apply, or last engine time, such as 2026-03-01T09:30:00.5Z or"
            + " 1772357400500000000ns (default: the end of the journal).")
    private String until;

    @Option(names = "--depth", paramLabel = "N", defaultValue = "10",
        description = "Price levels to print per side (default: ${DEFAULT-VALUE}). The JSON output always has all"
            + " levels.")
    private int depth;

    @Option(names = "--instrument", paramLabel = "ID", description = "Print only this instrument's book.")
    private Integer instrument;

    @Option(names = "--orders", description = "Also print the individual orders.")
    private boolean orders;

    @Mixin
    private EngineSettings settings;

    @Mixin
    private Report report;

    public JournalReplayCommand() {
    }

    @Override
    public Integer call() {
        try (ReadableJournal journal = ReadableJournal.of(directory);
            JournalReader reader = JournalReader.open(journal.directory())) {
            final long target = target(reader);
            final EngineStart start = settings.start(directory);
            final MatchingEngine engine = start.latest(reader, target);
            start.passedOver().forEach(snapshot -> report.line("Skipped snapshot: %s", snapshot));
            report.field("startedFrom", engine.sequence());
            replay(new JournalReplay(engine, reader, settings.skipped()), start, target);
            print(engine, reader.chain());
        }
        report.end();
        return ExitCode.DONE;
    }

    private long target(final JournalReader reader) {
        final long last = reader.lastSequence();
        if (until == null || last == 0) {
            return last;
        }
        return TimeArgument.isMeant(until) ? reader.seekTime(after(until)) - 1 : Math.min(last, sequence());
    }

    private static long after(final String time) {
        try {
            return Math.addExact(TimeArgument.parse(time).timeNs(), 1);
        } catch (final TypeConversionException e) {
            throw new EverbookException("--until: " + e.getMessage(), e);
        }
    }

    private long sequence() {
        try {
            return Long.parseLong(until);
        } catch (final NumberFormatException e) {
            throw new EverbookException("--until: " + until + " is not a valid 64-bit sequence", e);
        }
    }

    private void replay(final JournalReplay replay, final EngineStart start, final long target) {
        final RecordView record = new RecordView();
        try (Progress progress = report.progress("replay", Math.max(1, target))) {
            while (replay.engine().sequence() < target && replay.next(record)) {
                if (record.sequence() % PROGRESS_EVERY == 0) {
                    progress.at(record.sequence());
                }
            }
        } catch (final DivergenceException e) {
            start.requirePolicyOf(record);
            settings.requireKnown(record.sequence());
            throw e;
        }
    }

    private void print(final MatchingEngine engine, final long chain) {
        final EngineView view = new EngineView(Schema.load(), engine, instrument, orders);
        report.line("State after sequence %d, %s: chain 0x%x, state hash 0x%x", engine.sequence(),
            DecodedRecord.time(engine.timeNs()), chain, engine.fullHash());
        view.lines(depth).forEach(line -> report.line("%s", line));
        report.field("sequence", engine.sequence()).field("timeNs", engine.timeNs())
            .field("time", DecodedRecord.time(engine.timeNs()).toString()).field("epoch", engine.epoch())
            .field("chain", Long.toHexString(chain)).field("stateHash", Long.toHexString(engine.fullHash()));
        view.tables().forEach(report::field);
    }
}
