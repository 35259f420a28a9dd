package io.everbook.journal;

import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.JvmFlags;
import io.everbook.api.internal.CallGuard;
import io.everbook.api.internal.Internal;
import io.everbook.format.CompactCodec;
import io.everbook.journal.JournalException.Finding;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads a journal in sequence order and verifies each record's lengths, sequence and chained checksum. A damaged record
 * is never returned; a {@link JournalException} reports its file, offset and sequence instead.
 *
 * <p>The reader opens the files read-only and takes no lock, so it can run while the journal is written, in any
 * process. Each call sees all records appended so far. It allocates only for a new file, or for a record that is longer
 * than 32 KiB and than all before it.
 *
 * <p>One thread at a time may use the reader, and any thread may close it. A concurrent call, or one after
 * {@link #close}, throws and has no effect.
 */
public final class JournalReader implements io.everbook.api.JournalReader {
    private final CallGuard guard = CallGuard.ofFiles("the journal reader", this::closeNow);
    private final Path directory;
    private final SingleChronicleQueue queue;
    private final ExcerptTailer tailer;
    private final JournalIndex index;
    private final RecordSearch search;
    private final FileEnd fileEnd = new FileEnd();
    private final RecordView view = new RecordView();
    private final CompactCodec codec = new CompactCodec();
    private UnsafeBuffer copy = codec.result();
    private DocumentContext document;
    private JournalEnd end;
    private EverbookException fault;
    private long position = -1;
    private long behind = -1;
    private long nextSequence = 1;
    private long chain;
    private boolean chainKnown = true;
    private boolean trusting;
    private long lastKnown;

    private JournalReader(final Path directory, final SingleChronicleQueue queue) {
        this.directory = directory;
        this.queue = queue;
        this.tailer = queue.createTailer();
        tailer.singleThreadedCheckDisabled(true);
        index = new JournalIndex(directory, queue);
        search = new RecordSearch(index, tailer, codec);
    }

    /**
     * Opens a journal at its first record.
     *
     * @param directory the journal directory.
     * @return the reader, which the caller must close.
     * @throws JournalException if opening detects damage.
     * @throws EverbookException if there is no journal.
     */
    public static JournalReader open(final Path directory) {
        return open(directory, JournalCycle.DAILY);
    }

    static JournalReader open(final Path directory, final JournalCycle cycleOfNew) {
        return open(directory, cycleOfNew, false);
    }

    private static JournalReader open(
        final Path directory, final JournalCycle cycleOfNew, final boolean damaged) {
        JvmFlags.require();
        if (!Files.isDirectory(directory)) {
            throw new EverbookException("there is no journal in " + directory + ": no such directory");
        }
        final boolean isInterrupted = Thread.interrupted();
        try {
            return openDuringRetention(directory, cycleOfNew, damaged);
        } finally {
            CallGuard.restoreInterrupt(isInterrupted);
        }
    }

    private static JournalReader openDuringRetention(
        final Path directory, final JournalCycle cycleOfNew, final boolean damaged) {
        while (true) {
            final List<Path> files = QueueFiles.cycleFiles(directory);
            try {
                return openOnce(directory, cycleOfNew, damaged);
            } catch (final RuntimeException e) {
                // A file that retention has deleted meanwhile looks like a damaged one.
                if (files.isEmpty() || QueueFiles.cycleFiles(directory).contains(files.get(0))) {
                    throw e;
                }
            }
        }
    }

    private static JournalReader openOnce(final Path directory, final JournalCycle cycleOfNew, final boolean damaged) {
        SingleChronicleQueue queue = null;
        try {
            queue = QueueFiles.readOnly(directory, cycleOfNew);
            return new JournalReader(directory, queue).toStart(damaged);
        } catch (final Throwable t) {
            CloseHelper.quietClose(queue);
            throw t;
        }
    }

    /**
     * Opens a possibly damaged journal at its first record. Damage that {@link #open(Path)} would report immediately is
     * reported at the first missing or invalid record, or by {@link #requireBeginning}.
     *
     * @param directory the journal directory.
     * @return the reader, which the caller must close.
     * @throws EverbookException if there is no journal, or none of its records can be read.
     */
    public static JournalReader openDamaged(final Path directory) {
        return open(directory, JournalCycle.DAILY, true);
    }

    /**
     * Disables checksum verification. Use it only if another reader verifies the same records.
     *
     * @return this.
     */
    public JournalReader withoutChecksums() {
        trusting = true;
        return this;
    }

    private JournalReader toStart(final boolean damaged) {
        end = JournalEnd.find(index, damaged);
        if (index.firstSequence() > 0) {
            nextSequence = index.firstSequence();
            toFirst(nextSequence);
        } else {
            final JournalBegin begin = JournalBegin.read(directory);
            nextSequence = begin.sequence();
            chain = begin.chain();
        }
        if (!damaged) {
            requireBeginning();
        }
        return this;
    }

    /**
     * Checks that the journal starts at the sequence that its writer recorded.
     *
     * @throws JournalException if a file is missing at the start.
     */
    public void requireBeginning() {
        guard.enter();
        try {
            JournalBegin.read(directory).requireNothingLost(directory, index.firstSequence());
        } finally {
            guard.leave();
        }
    }

    /**
     * {@return the period that one file of the journal covers}
     *
     * @hidden
     */
    @Internal
    public JournalCycle cycle() {
        return QueueFiles.cycle(directory, JournalCycle.DAILY);
    }

    JournalIndex index() {
        return index;
    }

    /**
     * Checks whether the journal's end could not be found on opening, in which case {@link #next} throws there.
     *
     * @return whether the end is damaged, which is possible only after {@link #openDamaged}.
     */
    public boolean isEndDamaged() {
        return end.damage() != null;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public long firstSequence() {
        guard.enter();
        try {
            return index.firstSequence();
        } finally {
            guard.leave();
        }
    }

    @Override
    public long lastSequence() {
        guard.enter();
        try {
            return index.lastSequence();
        } finally {
            guard.leave();
        }
    }

    @Override
    public long nextSequence() {
        return nextSequence;
    }

    /** {@return the checksum of the record before the reader's position, or 0 before sequence 1} */
    public long chain() {
        return chain;
    }

    /**
     * Positions the reader so that {@link #next} returns a given record. That record is verified against the checksum
     * stored in its predecessor, but the predecessor is not verified.
     *
     * @param sequence a sequence from the journal's first to its last plus 1.
     * @throws RecordsRemovedException if retention has deleted the record.
     * @throws EverbookException if the sequence is otherwise out of range.
     */
    @Override
    public void seek(final long sequence) {
        guard.enter();
        try {
            moveTo(sequence);
        } finally {
            guard.leave();
        }
    }

    private void moveTo(final long sequence) {
        release();
        final long first = index.firstSequence();
        lastKnown = sequence > lastKnown ? index.lastSequence() : lastKnown;
        if (sequence >= 1 && sequence < first) {
            throw new RecordsRemovedException(directory, sequence, first);
        }
        if (sequence < 1 || sequence > lastKnown + 1) {
            throw new EverbookException(
                "cannot seek sequence " + sequence + " in a journal that holds " + first + " to " + lastKnown);
        }
        fault = null;
        behind = -1;
        nextSequence = sequence;
        if (first == 0) {
            tailer.toStart();
        } else if (sequence == first) {
            toFirst(first);
        } else {
            toBehind(sequence - 1);
        }
    }

    @Override
    public long seekTime(final long timeNs) {
        guard.enter();
        try {
            release();
            final long found = search.byTime(timeNs, firstSequence(), lastSequence());
            seek(found);
            return found;
        } finally {
            guard.leave();
        }
    }

    @Override
    public long seekExecution(final long executionId) {
        guard.enter();
        try {
            release();
            final long found = search.byExecution(executionId, firstSequence(), lastSequence());
            seek(found);
            return found;
        } finally {
            guard.leave();
        }
    }

    private void toFirst(final long first) {
        final JournalBegin begin = first <= 1 ? new JournalBegin(first, 0) : JournalBegin.read(directory);
        chainKnown = begin.sequence() == first;
        chain = chainKnown ? begin.chain() : 0;
        index.move(tailer, first);
    }

    private void toBehind(final long sequence) {
        chainKnown = true;
        index.move(tailer, sequence);
        try (DocumentContext context = tailer.readingDocument()) {
            if (!context.isPresent()) {
                throw damage("there is no record at the indexed position", null);
            }
            final Bytes<?> bytes = context.wire().bytes();
            behind = behind(bytes.readPosition(), (int) bytes.readRemaining());
            chain = bytes.readLong(bytes.readLimit() - RecordLayout.CHECKSUM_LENGTH);
        }
    }

    @Override
    public JournalRecord next() {
        return next(view) ? view : null;
    }

    /**
     * Reads and verifies the next record.
     *
     * @param view is wrapped around the record, and is valid until the next call of this reader.
     * @return false if no further record exists yet.
     * @throws JournalException if the record is damaged; every later call throws again, until a seek.
     * @throws RecordsRemovedException if the record was deleted before it was read.
     */
    public boolean next(final RecordView view) {
        guard.enter();
        try {
            return readNext(view);
        } finally {
            guard.leave();
        }
    }

    private boolean readNext(final RecordView view) {
        release();
        if (fault != null) {
            throw fault;
        }
        try {
            return read(view);
        } catch (final JournalException | RecordsRemovedException e) {
            throw e;
        } catch (final RuntimeException | Error e) {
            throw damage("cannot be read: " + e, e);
        }
    }

    /**
     * Reads the next record without computing its checksum, for a caller that verifies it at another time.
     *
     * @param view is wrapped around the record.
     * @return whether there was a record.
     * @hidden
     */
    @Internal
    public boolean nextWithoutChecksum(final RecordView view) {
        guard.enter();
        final boolean wasTrusting = trusting;
        trusting = true;
        try {
            return readNext(view);
        } finally {
            trusting = wasTrusting;
            guard.leave();
        }
    }

    private boolean read(final RecordView view) {
        document = fileEnd.holdsNext(index.currentFile(tailer), behind) ? tailer.readingDocument() : null;
        if (document == null || !document.isPresent()) {
            release();
            require(end.missing(nextSequence));
            return false;
        }
        wrap(view);
        verify(view);
        position = behind;
        behind = behind(position, view.storedLength());
        chain = view.checksum();
        chainKnown = true;
        nextSequence++;
        return true;
    }

    private void wrap(final RecordView view) {
        final Bytes<?> bytes = document.wire().bytes();
        behind = bytes.readPosition();
        final int length = (int) bytes.readRemaining();
        require(fileEnd.holds(index.currentFile(tailer), behind + length) ? null : RecordCheck.cut(length));
        require(view.wrapStored(bytes.addressForRead(behind), length, codec));
        if (view.isMapped()) {
            // The application may still read the record after the file is unmapped, which would crash the JVM.
            if (copy.capacity() < length) {
                copy = new UnsafeBuffer(ByteBuffer.allocateDirect(2 * length));
            }
            copy.putBytes(0, view.buffer(), 0, length);
            view.wrap(copy, 0, length);
        }
    }

    private void verify(final RecordView view) {
        require(RecordCheck.form(view, nextSequence));
        if (chainKnown && !trusting) {
            require(RecordCheck.checksum(view, chain));
        }
    }

    private void require(final Finding finding) {
        if (finding != null) {
            throw damage(finding, null);
        }
    }

    /** Where the next record of the same file begins. */
    private static long behind(final long position, final int length) {
        return BitUtil.align(position + length, Integer.BYTES) + Integer.BYTES;
    }

    /** {@return the file and offset of the last returned record, as text for messages} */
    public String place() {
        return "journal file " + index.currentFile(tailer) + ", offset " + position;
    }

    /**
     * Creates an exception for a fault that the caller found in the last returned record.
     *
     * @param what a description of the fault.
     * @return the exception, for the caller to throw.
     */
    public JournalException fault(final String what) {
        return new JournalException(index.currentFile(tailer), position, nextSequence - 1, what);
    }

    /**
     * Creates an exception for the record after the last returned one, if the caller could not read it.
     *
     * @param what a description of the fault.
     * @return the exception, for the caller to throw.
     */
    public JournalException faultBehind(final String what) {
        return behind(new Finding(what, "sequence " + nextSequence, "nothing that can be read"), null);
    }

    private JournalException behind(final Finding finding, final Throwable cause) {
        return new JournalException(index.currentFile(tailer), behind, nextSequence, finding, cause);
    }

    private EverbookException damage(final String what, final Throwable cause) {
        return damage(new Finding(what, "sequence " + nextSequence, "nothing that can be read"), cause);
    }

    private EverbookException damage(final Finding finding, final Throwable cause) {
        fault = JournalBegin.removedOr(directory, nextSequence, behind(finding, cause));
        return fault;
    }

    private void release() {
        if (document != null) {
            document.close();
            document = null;
        }
    }

    @Override
    public void close() {
        guard.close();
    }

    private void closeNow() {
        release();
        CloseHelper.closeAll(index, tailer, queue);
    }
}
