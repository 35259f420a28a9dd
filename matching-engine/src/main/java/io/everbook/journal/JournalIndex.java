package io.everbook.journal;

import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.RollingResourcesCache;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.CloseHelper;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Locates records from the first sequence of each file and the journal's last sequence. */
final class JournalIndex implements AutoCloseable {
    private static final int NONE = -1;

    private final Path directory;
    private final SingleChronicleQueue queue;
    private final RollCycle rollCycle;
    private final RollingResourcesCache names;
    private final ExcerptTailer tailer;
    private final LastRecord lastRecord;
    private final FileTable files = new FileTable(this::cycleOf, this::firstSequenceOf);

    JournalIndex(final Path directory, final SingleChronicleQueue queue) {
        this.directory = directory;
        this.queue = queue;
        rollCycle = queue.rollCycle();
        names = new RollingResourcesCache(rollCycle, queue.epoch(), File::new, File::getName);
        tailer = queue.createTailer();
        tailer.singleThreadedCheckDisabled(true);
        lastRecord = new LastRecord(queue, tailer);
    }

    long firstSequence() {
        learnFiles();
        return files.isEmpty() ? 0 : files.firstSequence(0);
    }

    long lastSequence() {
        learnFiles();
        final int last = files.size() - 1;
        return last < 0 ? 0 : lastRecord.sequence(files.cycle(last), fileOf(last), files.firstSequence(last));
    }

    void move(final ExcerptTailer reader, final long sequence) {
        final int place = files.placeOf(sequence);
        final long offset = sequence - files.firstSequence(place);
        if (!reader.moveToIndex(rollCycle.toIndex(files.cycle(place), offset))) {
            throw new JournalException(currentFile(reader), NONE, sequence, "the file's index does not point to the"
                + " record");
        }
    }

    /** A first or last file whose records the queue does not show would go unseen otherwise, and be written over. */
    void requireEndsRead(final long lastSequence) {
        final List<Path> unread = List.copyOf(files.unread());
        for (final Path file : unread) {
            if (!(isLast(file) && EmptyCycleFile.test(file, lastSequence)) && !isReadByNow(file)) {
                throw unreadable(file.toFile(), lastSequence + 1);
            }
        }
    }

    private boolean isLast(final Path file) {
        final List<Path> present = QueueFiles.cycleFiles(directory);
        return present.indexOf(file) == present.size() - 1;
    }

    private boolean isReadByNow(final Path file) {
        learnFiles();
        return !files.unread().contains(file);
    }

    /**
     * Ensures that each file continues where the one before ends: one may have been deleted in between, or be a copy
     * from another time.
     */
    void requireNoGap() {
        for (int i = 1; i < files.size(); i++) {
            final long next = files.firstSequence(i);
            if (!files.isReadable(i)) {
                throw unreadable(fileOf(i), next);
            }
            final long end = rollCycle.toIndex(files.cycle(i - 1), next - files.firstSequence(i - 1));
            if (next <= files.firstSequence(i - 1) || !lastRecord.isPresent(end - 1) || lastRecord.isPresent(end)) {
                throw new JournalException(fileOf(i - 1), NONE, next - 1, "the next file, " + fileOf(i).getName()
                    + ", begins with sequence " + next + ", but this file does not end directly before it. If a file"
                    + " between them is missing, restore it from a backup or from another site's journal");
            }
        }
    }

    private static JournalException unreadable(final File file, final long sequence) {
        return new JournalException(file, NONE, sequence, "no record of the file can be read");
    }

    private File fileOf(final int place) {
        return files.path(place).toFile();
    }

    /**
     * The file that a kill left before its first record.
     *
     * @return null if there is none.
     */
    Path emptyFile() {
        final List<Path> unread = files.unread();
        return unread.isEmpty() ? null : unread.get(unread.size() - 1);
    }

    /** The files of which every record is below a sequence, the oldest first; never the last file. */
    List<Path> filesBelow(final long sequence) {
        learnFiles();
        return IntStream.range(0, Math.min(fileWith(sequence), files.size() - 1)).mapToObj(files::path).toList();
    }

    /** Counted from the first, which stands for those before it too. */
    int fileWith(final long sequence) {
        return Math.max(0, files.placeOf(sequence));
    }

    long firstSequenceOfFile(final int place) {
        return files.firstSequence(place);
    }

    long firstSequenceOfLastFile() {
        return files.firstSequence(files.size() - 1);
    }

    private void learnFiles() {
        final int newest = queue.lastCycle();
        files.dropBelow(queue.firstCycle());
        if (newest >= 0 && (files.isEmpty() || files.cycle(files.size() - 1) < newest)) {
            files.add(QueueFiles.cycleFiles(directory));
        }
    }

    private int cycleOf(final Path file) {
        final String name = file.getFileName().toString();
        return names.parseCount(name.substring(0, name.length() - QueueFiles.SUFFIX.length()));
    }

    private long firstSequenceOf(final int cycle) {
        try {
            if (!tailer.moveToIndex(rollCycle.toIndex(cycle, 0))) {
                return FileTable.UNKNOWN;
            }
            try (DocumentContext document = tailer.readingDocument()) {
                final Bytes<?> bytes = document.isPresent() ? document.wire().bytes() : null;
                return bytes == null ? FileTable.UNKNOWN : bytes.readLong(bytes.readPosition());
            }
        } catch (final RuntimeException | Error e) {
            return FileTable.UNKNOWN;
        }
    }

    File currentFile(final ExcerptTailer reader) {
        final File file = reader.isClosed() ? null : reader.currentFile();
        return file == null ? directory.toFile() : file;
    }

    @Override
    public void close() {
        CloseHelper.close(tailer);
    }
}
