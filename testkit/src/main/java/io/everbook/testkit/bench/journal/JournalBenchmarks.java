package io.everbook.testkit.bench.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.BareQueue;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordLayout;
import io.everbook.journal.RecordView;
import io.everbook.testkit.bench.support.RepeatedBlock;
import io.everbook.testkit.bench.support.Script;
import io.everbook.testkit.bench.support.ScriptDryRun;
import io.everbook.testkit.bench.support.Timed;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** The individual journal measurements. Each uses its own directory and deletes it afterwards. */
final class JournalBenchmarks {
    private static final int PRECISION = 3;
    private static final long SEED = 7;
    private static final int CHECKSUM = RecordLayout.CHECKSUM_LENGTH;

    private final Path root;
    private final long records;
    private final int[] lengths;

    /**
     * Prepares the measurements.
     *
     * @param root a directory on the disk to measure.
     * @param records the number of records per measurement.
     */
    JournalBenchmarks(final Path root, final long records) {
        this.root = root;
        this.records = records;
        lengths = recordLengths();
    }

    private static int[] recordLengths() {
        final List<byte[]> block = Script.block();
        final int[] lengths = new ScriptDryRun().answerLengths(block);
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = RecordLayout.length(block.get(i).length, lengths[i]) + CHECKSUM;
        }
        return lengths;
    }

    /** The mean length of a record, in bytes. */
    double recordBytes() {
        return Arrays.stream(lengths).average().orElseThrow();
    }

    /** Returns the messages per second that a bare queue appends, with the sizes of the exchange's records. */
    double bareQueue() {
        final Path directory = make("bare");
        final UnsafeBuffer message = longestRecord();
        try (BareQueue queue = BareQueue.open(JournaledScript.config(directory))) {
            final long startNs = System.nanoTime();
            for (long i = 0; i < records; i++) {
                queue.append(message, 0, lengths[(int) (i % lengths.length)]);
            }
            return Timed.perSecond(records, System.nanoTime() - startNs);
        } finally {
            remove(directory);
        }
    }

    /** Returns the commands per second that the exchange processes and journals. */
    double exchange() {
        final Path directory = make("exchange");
        try (JournaledScript exchange = new JournaledScript(directory)) {
            return play(exchange, records);
        } finally {
            remove(directory);
        }
    }

    /** Returns the commands per second that the engine processes without a journal. */
    double engine() {
        final MatchingEngine engine = MatchingEngine.create(Script.ENGINE);
        final EventBuffer events = new EventBuffer();
        final RepeatedBlock block = new RepeatedBlock();
        Script.begin((connection, command) -> apply(engine, connection, RepeatedBlock.offHeap(command), events));
        final long startNs = System.nanoTime();
        for (long i = 0; i < records; i++) {
            apply(engine, Script.TRADER_CONNECTION, block.next(), events);
        }
        return Timed.perSecond(records, System.nanoTime() - startNs);
    }

    private static void apply(
        final MatchingEngine engine, final long connection, final UnsafeBuffer command, final EventBuffer events) {
        engine.apply(engine.sequence() + 1, engine.sequence(), connection, command, 0, command.capacity(), events);
    }

    /** Returns the records per second for which the chained checksum is computed. */
    double checksum() {
        final UnsafeBuffer record = longestRecord();
        final long startNs = System.nanoTime();
        for (long i = 0; i < records; i++) {
            final int length = lengths[(int) (i % lengths.length)] - CHECKSUM;
            record.putLong(0, Xxh64.hash(record, 0, length, record.getLong(0)));
        }
        return Timed.perSecond(records, System.nanoTime() - startNs);
    }

    private UnsafeBuffer longestRecord() {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(Arrays.stream(lengths).max().orElseThrow()));
    }

    /**
     * Measures commands per second alternately with a paused reader process and after that process has exited. Both use
     * the same journal, because starting processes and deleting files affect the machine more than a reader does.
     *
     * @param rates receives the two rates of each round, the one with the reader first.
     */
    void besidePausedReader(final int rounds, final BiConsumer<Double, Double> rates) {
        final Path directory = make("read");
        try (JournaledScript exchange = new JournaledScript(directory)) {
            for (int round = 0; round < rounds; round++) {
                final boolean first = round % 2 == 0;
                final double one = withReader(exchange, directory, first);
                final double other = withReader(exchange, directory, !first);
                rates.accept(first ? one : other, first ? other : one);
            }
        } finally {
            remove(directory);
        }
    }

    private double withReader(final JournaledScript exchange, final Path directory, final boolean stays) {
        try (PausedReader reader = new PausedReader(directory, root.resolve("logs"))) {
            if (!stays) {
                reader.leave();
                return play(exchange, records / 2);
            }
            final double rate = play(exchange, records / 2);
            reader.requireThere();
            return rate;
        }
    }

    private static double play(final JournaledScript exchange, final long commands) {
        final long startNs = System.nanoTime();
        exchange.play(commands);
        return Timed.perSecond(commands, System.nanoTime() - startNs);
    }

    /** Measures seeks to random sequences in nanoseconds, including the read of each record. */
    Histogram seeks(final int count) {
        final Path directory = make("seek");
        try {
            try (JournaledScript exchange = new JournaledScript(directory)) {
                exchange.play(records);
            }
            try (JournalReader reader = JournalReader.open(directory)) {
                seek(reader, count);
                return seek(reader, count);
            }
        } finally {
            remove(directory);
        }
    }

    private static Histogram seek(final JournalReader reader, final int count) {
        final Histogram histogram = new Histogram(PRECISION);
        final SplittableRandom random = new SplittableRandom(SEED);
        final RecordView record = new RecordView();
        final long last = reader.lastSequence();
        for (int i = 0; i < count; i++) {
            final long sequence = 1 + random.nextLong(last);
            final long startNs = System.nanoTime();
            reader.seek(sequence);
            final boolean found = reader.next(record);
            histogram.recordValue(System.nanoTime() - startNs);
            if (!found || record.sequence() != sequence) {
                throw new EverbookException("a seek to sequence " + sequence + " returned " + record.sequence());
            }
        }
        return histogram;
    }

    /** Measures fsync after a given number of commands, in nanoseconds. */
    Histogram syncs(final int count, final int commands) {
        final Path directory = make("sync");
        final Histogram histogram = new Histogram(PRECISION);
        try (JournaledScript exchange = new JournaledScript(directory)) {
            exchange.force();
            for (int i = 0; i < count; i++) {
                exchange.play(commands);
                final long startNs = System.nanoTime();
                exchange.force();
                histogram.recordValue(System.nanoTime() - startNs);
            }
            return histogram;
        } finally {
            remove(directory);
        }
    }

    private Path make(final String name) {
        try {
            return Files.createDirectories(root.resolve(name));
        } catch (final IOException e) {
            throw new EverbookException("cannot create " + root.resolve(name) + ": " + e, e);
        }
    }

    private static void remove(final Path directory) {
        IoUtil.delete(directory.toFile(), false);
    }
}
