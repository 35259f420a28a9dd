package io.everbook.journal;

import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.MappedBytes;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueStore;
import net.openhft.chronicle.wire.Wires;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/**
 * Appends to a Chronicle Queue on the writer's thread, without allocating. The record's timestamp selects the file. A
 * new file is created and preallocated before its first record is appended. Most records take the shorter path of
 * {@link DirectAppender}.
 */
final class QueueAppender implements RecordAppender {
    private static final System.Logger LOGGER = System.getLogger(QueueAppender.class.getName());

    private final RecordsOfFile records;
    private final FilesOfJournal files;
    private final RecordTime recordTime = new RecordTime();
    private final PointerBytesStore bytes = BytesStore.nativePointer();
    private final PreparedSpace space = new PreparedSpace();
    private final PageToucher pages;
    private final FreeSpace freeSpace;
    private final Runnable onRoll;
    private final SingleChronicleQueue queue;
    private final RollCycle rollCycle;
    private final DirectAppender direct = new DirectAppender(QueueAppender::warn);
    private MappedBytes header;
    private ExcerptAppender appender;
    private File file;
    private int cycle = -1;
    private long cycleEndNs = Long.MIN_VALUE;
    private boolean isNew;
    private long position;

    QueueAppender(final JournalConfig config) {
        queue = QueueFiles.writable(config, recordTime);
        rollCycle = queue.rollCycle();
        records = new RecordsOfFile(rollCycle.maxMessagesPerCycle() - 1, QueueAppender::warn);
        files = new FilesOfJournal(config.directory(), QueueAppender::warn);
        pages = new PageToucher(space, config.onPageThread());
        freeSpace = new FreeSpace(config);
        onRoll = config.onRoll();
    }

    private static void warn(final String what) {
        LOGGER.log(System.Logger.Level.WARNING, what);
    }

    /**
     * Makes it ready to append; before this it changes no file that holds records.
     *
     * @param lastTimeNs of the last record; 0: there is none.
     * @param inLastFile how many records the last file holds.
     */
    void start(final long lastTimeNs, final long inLastFile) {
        records.begin(inLastFile);
        files.checkCount();
        recordTime.set(lastTimeNs);
        queue.refreshDirectoryListing();
        appender = queue.createAppender();
        appender.singleThreadedCheckDisabled(true);
        if (lastTimeNs > 0) {
            open(queue.lastCycle(), false);
        }
    }

    @Override
    public void refresh() {
        queue.refreshDirectoryListing();
    }

    @Override
    public int append(final long timeNs, final long address, final int length) {
        if (timeNs >= cycleEndNs) {
            selectCycle(timeNs);
        }
        records.next();
        final boolean isDue = prepare(length) || isNew;
        if (!isDue && direct.append(address, length)) {
            position += Integer.BYTES + length;
        } else {
            recordTime.set(timeNs);
            appendByQueue(address, length, isDue);
        }
        return cycle;
    }

    private void selectCycle(final long timeNs) {
        recordTime.set(timeNs);
        final int due = rollCycle.current(recordTime, queue.epoch());
        if (due != cycle) {
            roll(due);
            records.begin(0);
        }
        cycleEndNs = TimeUnit.MILLISECONDS.toNanos(queue.epoch() + (due + 1L) * rollCycle.lengthInMillis());
    }

    private void appendByQueue(final long address, final int length, final boolean isDue) {
        direct.end();
        bytes.set(address, length);
        appender.writeBytes(bytes);
        final Bytes<?> written = appender.wire().bytes();
        position = written.writePosition();
        if (isDue) {
            isNew = false;
            final long page = written.addressForWrite(position) & -PreparedSpace.PAGE;
            // The mapping overlaps the next block, whose first pages are then in memory when it is mapped.
            pages.follow(page, page + written.bytesStore().capacity() - (position & -PreparedSpace.PAGE));
        }
        direct.begin(header, written, length, rollCycle.toSequenceNumber(appender.lastIndexAppended()));
    }

    private void roll(final int due) {
        freeSpace.require();
        open(due, true);
        files.checkCount();
        onRoll.run();
    }

    private void open(final int opened, final boolean create) {
        try (SingleChronicleQueueStore store = queue.storeForCycle(opened, queue.epoch(), create, null);
            MappedBytes mapped = store.bytes()) {
            position = end(mapped, store.writePosition());
            releaseHeader();
            header = store.bytes();
            direct.indexSpacing(indexSpacing(store));
            file = store.file();
            space.file(file, position);
            cycle = opened;
            isNew = true;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot prepare a file of cycle " + opened + ": " + e.getMessage(), e);
        }
    }

    private static int indexSpacing(final SingleChronicleQueueStore store) {
        int spacing = 1;
        while (!store.indexable(spacing)) {
            spacing *= 2;
        }
        return spacing;
    }

    private void releaseHeader() {
        direct.end();
        CloseHelper.close(header);
        header = null;
    }

    /** Behind the last document that is complete, which a kill may have kept from being told to the file's header. */
    private static long end(final Bytes<?> bytes, final long from) {
        long end = from;
        for (int word = bytes.readVolatileInt(end); Wires.isReady(word); word = bytes.readVolatileInt(end)) {
            end += BitUtil.align(Integer.BYTES + Wires.lengthOf(word), Integer.BYTES);
        }
        return end;
    }

    private boolean prepare(final int length) {
        try {
            return space.cover(position + length);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot preallocate more space for " + currentFile() + ": " + e.getMessage(),
                e);
        }
    }

    /** Where in the file the next record, or the file's end, will be marked. */
    long end() {
        return BitUtil.align(position, Integer.BYTES);
    }

    @Override
    public File currentFile() {
        return file;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(pages, this::releaseHeader, appender, queue, space);
    }

    private static final class RecordTime implements TimeProvider {
        private long timeMs;

        void set(final long timeNs) {
            timeMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
        }

        @Override
        public long currentTimeMillis() {
            return timeMs;
        }
    }
}
