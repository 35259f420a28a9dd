package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.embedded.DivergenceException;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.site.Quarantine;
import org.agrona.CloseHelper;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * Rebuilds an exchange's engine at any retained sequence, from the nearest snapshot and the journal. It ends at the
 * record that was the last when it was opened, writes nothing and takes no lock. Not thread-safe.
 */
public final class History implements AutoCloseable {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Path directory;
    private final Path snapshots;
    private final EngineStart start;
    private final LongPredicate skipped;
    private final ReadableJournal journal;
    private final JournalReader reader;
    private final long last;

    /** A mixin that names the exchange. */
    public static final class Options {
        @Parameters(paramLabel = "DIR", description = "Directory of a site or an embedded exchange, its journal"
            + " directory, or an archive of the journal.")
        private Path directory;

        @Mixin
        private EngineSettings settings;

        /** Creates the mixin. */
        public Options() {
        }

        /** {@return the exchange's history, which the caller closes} */
        public History open() {
            final Path inside = directory.resolve("journal");
            return new History((Files.isDirectory(inside) ? inside : directory).toAbsolutePath().normalize(), settings);
        }
    }

    History(final Path directory, final EngineSettings settings) {
        this.directory = directory;
        snapshots = settings.snapshots(directory);
        start = settings.start(directory);
        skipped = settings.skipped().or(Quarantine.load(directory.resolveSibling("."))::contains);
        journal = ReadableJournal.of(directory);
        try {
            reader = JournalReader.open(journal.directory());
            last = reader.lastSequence();
            if (reader.firstSequence() == 0) {
                throw new EverbookException("there are no journal records in " + directory);
            }
            // A wrong risk policy can reproduce every event and still give other balances.
            if (settings.areGuessed()) {
                throw new EverbookException("balances depend on the risk policy, and no " + EngineFile.NAME + " is"
                    + " alongside " + directory + ". Pass --config with the site's configuration file");
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    /** {@return the first sequence that can be replayed, which is above 1 if retention has deleted records} */
    public long first() {
        final long first = reader.firstSequence();
        return first == 1 ? 1 : SnapshotFile.list(snapshots).stream().mapToLong(SnapshotFile::sequenceOf)
            .filter(sequence -> sequence >= first - 1 && sequence <= last).min().orElse(first - 1) + 1;
    }

    /**
     * {@return the first sequence at or after an option's sequence, time or day; without one, {@link #first()}}
     *
     * @param option the option's name, for messages.
     * @param value the option's value, or null.
     */
    public long from(final String option, final String value) {
        if (value == null) {
            return first();
        }
        final boolean isTime = TimeArgument.isMeant(value);
        final long sequence = isTime ? seek(timeNs(option, value, false)) : sequence(option, value);
        if (sequence < first() || isTime && sequence > 1 && sequence == reader.firstSequence()
            && engineAt(sequence - 1).timeNs() >= timeNs(option, value, false)) {
            throw removed(option, value);
        }
        return sequence;
    }

    /**
     * {@return the last sequence at or before an option's sequence, time or day; without one, the last of all}
     *
     * @param option the option's name, for messages.
     * @param value the option's value, or null.
     */
    public long until(final String option, final String value) {
        if (value == null) {
            return last;
        }
        final boolean isTime = TimeArgument.isMeant(value);
        final long sequence = isTime ? seek(timeNs(option, value, true)) - 1 : sequence(option, value);
        if (sequence < first() - 1 || isTime && sequence > 0 && sequence < reader.firstSequence()
            && engineAt(sequence).timeNs() >= timeNs(option, value, true)) {
            throw removed(option, value);
        }
        return sequence;
    }

    private long seek(final long timeNs) {
        return Math.min(reader.seekTime(timeNs), last + 1);
    }

    private long sequence(final String option, final String value) {
        final long sequence = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : 0;
        if (sequence < 1 || sequence > last) {
            throw new EverbookException(option + " is " + value + ", but the sequences are 1 to " + last);
        }
        return sequence;
    }

    /** Returns the start of an instant or a day, or the first nanosecond after it. */
    private static long timeNs(final String option, final String value, final boolean isEnd) {
        final boolean isDay = value.matches("\\d{4}-\\d\\d-\\d\\d");
        try {
            final long startNs = TimeArgument.parse(isDay ? value + "T00:00:00Z" : value).timeNs();
            return isEnd ? Math.addExact(startNs, isDay ? DAY_NS : 1) : startNs;
        } catch (final TypeConversionException | ArithmeticException e) {
            throw new EverbookException(option + " is '" + value + "'; expected a sequence, a day such as 2026-03-01,"
                + " or a time such as 2026-03-01T09:30:00Z", e);
        }
    }

    private EverbookException removed(final String option, final String value) {
        return new EverbookException(option + " is " + value + ", but retention has removed that period: " + directory
            + " can be replayed from sequence " + first() + ". Use an archive of the journal for earlier periods");
    }

    /**
     * {@return a new engine in its state after a sequence}
     *
     * @param sequence a retained sequence.
     */
    public MatchingEngine engineAt(final long sequence) {
        final MatchingEngine engine = start.latest(reader, sequence);
        replay(engine, sequence, () -> { });
        return engine;
    }

    /**
     * Brings an engine forward to a sequence, and calls back after each record that it has reproduced.
     *
     * @param until the last sequence to apply.
     * @param afterRecord is called between records.
     */
    public void replay(final MatchingEngine engine, final long until, final Runnable afterRecord) {
        final RecordView record = new RecordView();
        final JournalReplay replay = new JournalReplay(engine, reader, skipped);
        reader.seek(engine.sequence() + 1);
        try {
            while (engine.sequence() < until) {
                if (!replay.next(record)) {
                    throw reader.faultBehind("the record cannot be read");
                }
                afterRecord.run();
            }
        } catch (final DivergenceException e) {
            start.requirePolicyOf(record);
            throw e;
        }
    }

    /** {@return a line for each snapshot that could not be used} */
    public List<String> warnings() {
        return start.passedOver().stream().distinct().map(reason -> "Skipped snapshot: " + reason).toList();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(reader, journal);
    }
}
