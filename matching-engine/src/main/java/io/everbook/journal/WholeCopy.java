package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.Xxh64;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Copies a journal, record by record, into a new one that holds nothing else: small, and whole at one sequence even
 * while the journal is written. What can't be read of it is taken from the journals of other sites, which hold the same
 * records: each is appended only if its checksum follows from the one before. Not thread safe.
 */
public final class WholeCopy implements AutoCloseable {
    private static final int PROGRESS_EVERY = 1 << 14;

    private final List<Path> sources;
    private final List<JournalReader> readers = new ArrayList<>();
    private final RecordView record = new RecordView();
    private final List<String> taken = new ArrayList<>();
    private UnsafeBuffer copy = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 16));
    private EverbookException fault;
    private JournalWriter writer;

    /**
     * Opens what is to be copied.
     *
     * @param journal directory of the journal; it is not changed.
     * @param others  of journals that hold the same records, asked in this order for what can't be read.
     */
    public WholeCopy(final Path journal, final List<Path> others) {
        sources = new ArrayList<>(List.of(journal));
        sources.addAll(others);
        try {
            sources.forEach(source -> readers.add(JournalReader.openDamaged(source)));
        } catch (final Throwable t) {
            close();
            throw t;
        }
    }

    /**
     * Copies the records from the first there is to the newest of now.
     *
     * @param out      directory of the new journal, absent or empty.
     * @param progress told the sequence reached, now and then.
     * @return which stretches came from where, in words.
     * @throws JournalException if a record can be read nowhere.
     */
    public List<String> run(final Path out, final LongConsumer progress) {
        return run(out, lastSequence(), progress);
    }

    /** Up to a record that there is. */
    List<String> run(final Path out, final long last, final LongConsumer progress) {
        requireEmpty(out);
        try (JournalWriter opened = JournalWriter.open(JournalConfig.builder().directory(out)
            .cycle(QueueFiles.cycle(sources.get(0), JournalCycle.DAILY)).conclude())) {
            writer = opened;
            begin();
            while (writer.lastSequence() < last) {
                takeFromAny(last, progress);
            }
            writer.force();
        }
        return taken;
    }

    /** The checksum of the last record copied. */
    long chain() {
        return writer.chain();
    }

    static void requireEmpty(final Path out) {
        try (Stream<Path> files = Files.isDirectory(out) ? Files.list(out) : Stream.empty()) {
            if (files.findAny().isPresent() || Files.isRegularFile(out)) {
                throw new EverbookException(out + " is not empty; specify a new directory");
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + out + ": " + e, e);
        }
    }

    /**
     * The newest record of now; of a journal whose end can't be found the others tell.
     *
     * @return its sequence.
     */
    public long lastSequence() {
        return readers.stream().filter(reader -> !reader.isEndDamaged()).mapToLong(JournalReader::lastSequence).max()
            .orElseThrow(() -> new EverbookException("cannot find the end of any of the journals: " + sources));
    }

    private void begin() {
        final JournalReader reader = readers.get(0);
        if (reader.firstSequence() > 1) {
            writer.beginAt(reader.firstSequence(), reader.chain());
        }
    }

    private void takeFromAny(final long last, final LongConsumer progress) {
        final long from = writer.lastSequence() + 1;
        fault = null;
        for (int i = 0; i < readers.size() && writer.lastSequence() < from; i++) {
            take(readers.get(i), last, progress);
            if (writer.lastSequence() >= from) {
                taken.add(from + " to " + writer.lastSequence() + " from " + sources.get(i));
            }
        }
        if (writer.lastSequence() < from) {
            throw fault != null ? fault : new EverbookException("sequence " + from + " is in none of " + sources);
        }
    }

    private void take(final JournalReader reader, final long last, final LongConsumer progress) {
        boolean follows = canRead(() -> {
            reader.seek(writer.lastSequence() + 1);
            return true;
        });
        while (follows && writer.lastSequence() < last) {
            follows = canRead(() -> reader.next(record) && copies(reader));
            if (follows) {
                writer.append(copy, 0, record.length() - RecordLayout.CHECKSUM_LENGTH);
                if (record.sequence() % PROGRESS_EVERY == 0) {
                    progress.accept(record.sequence());
                }
            }
        }
    }

    /** What one journal lacks, another may have; the first reason is told if none does. */
    private boolean canRead(final BooleanSupplier reading) {
        try {
            return reading.getAsBoolean();
        } catch (final EverbookException e) {
            fault = fault == null ? e : fault;
            return false;
        }
    }

    private boolean copies(final JournalReader reader) {
        if (copy.capacity() < record.length()) {
            copy = new UnsafeBuffer(ByteBuffer.allocateDirect(2 * record.length()));
        }
        copy.putBytes(0, record.buffer(), record.offset(), record.length());
        final int length = record.length() - RecordLayout.CHECKSUM_LENGTH;
        if (Xxh64.hash(copy, 0, length, writer.chain()) != record.checksum()) {
            throw reader.fault("the record does not continue the checksum chain of the earlier records, which came"
                + " from another journal");
        }
        return true;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(readers);
    }
}
