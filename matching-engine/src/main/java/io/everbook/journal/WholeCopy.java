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
 * Copies a journal record by record. The copy keeps the stored format, and is consistent even if the source is being
 * written. Unreadable records are taken from other sites' journals, provided that they continue the checksum chain.
 * This class is not thread-safe.
 *
 * <p><b>Deprecated:</b> this type is internal, and stays public only for compatibility. Use {@link JournalCut#copy} or
 * {@link JournalArchive} instead.
 *
 * @hidden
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
     * Opens the source journals.
     *
     * @param journal the directory of the journal to copy, which is not modified.
     * @param others the directories of replicas, which are tried in this order for unreadable records.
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
     * Copies all records that the source currently holds.
     *
     * @param out the directory of the new journal, which must be absent or empty.
     * @param progress is called periodically with the sequence reached.
     * @return a description of each range of sequences and its source.
     * @throws JournalException if a record is unreadable in all journals.
     */
    public List<String> run(final Path out, final LongConsumer progress) {
        return run(out, lastSequence(), progress);
    }

    /** Copies the records up to a sequence, which must exist. */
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

    /** {@return the source's current last sequence, which comes from the replicas if the source's end is damaged} */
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
                writer.adoptFormat(record);
                writer.append(copy, 0, record.length() - RecordLayout.CHECKSUM_LENGTH);
                if (record.sequence() % PROGRESS_EVERY == 0) {
                    progress.accept(record.sequence());
                }
            }
        }
    }

    /** Attempts a read. The first failure is kept, and is thrown if no other journal has the record. */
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
