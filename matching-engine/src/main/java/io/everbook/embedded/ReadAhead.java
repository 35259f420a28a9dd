package io.everbook.embedded;

import io.everbook.engine.Lookahead;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;

/**
 * Reads a journal for an engine that replays it. It copies the next few records, and passes their commands to the
 * engine's {@link Lookahead}. It never waits for a record, and reports a damaged one only after all records before it
 * have been returned. It is not thread-safe and does not allocate per record.
 */
final class ReadAhead implements AutoCloseable {
    private static final int CAPACITY = 512 * Lookahead.COMMANDS;

    private final UnsafeBuffer copies = new UnsafeBuffer(ByteBuffer.allocateDirect(CAPACITY));
    private final int[] offsets = new int[Lookahead.COMMANDS + 1];
    /** The reader's newest record, which stays valid until the reader moves. */
    private final RecordView newest = new RecordView();
    private final JournalReader reader;
    private RuntimeException failure;
    private int copied;
    private int count;
    private int returned;
    private long sequence;
    private long chain;

    /** Takes ownership of a reader, and continues at its position. Nobody else may move it. */
    ReadAhead(final JournalReader reader) {
        this.reader = reader;
        chain = reader.chain();
    }

    /** Behaves like {@link JournalReader#next(RecordView)}. */
    boolean next(final RecordView view, final Lookahead lookahead) {
        if (returned == count && !fill(lookahead)) {
            return false;
        }
        if (returned < copied) {
            view.wrap(copies, offsets[returned], offsets[returned + 1] - offsets[returned]);
        } else {
            view.wrap(newest.buffer(), newest.offset(), newest.length());
        }
        returned++;
        sequence = view.sequence();
        chain = view.checksum();
        return true;
    }

    /** A record that does not fit ends the batch, and is used where the reader holds it. */
    private boolean fill(final Lookahead lookahead) {
        copied = 0;
        count = 0;
        returned = 0;
        while (count == copied && count < Lookahead.COMMANDS && read()) {
            lookahead.add(newest.buffer(), newest.commandOffset(), newest.commandLength());
            count++;
            if (newest.length() <= CAPACITY - offsets[copied]) {
                copies.putBytes(offsets[copied], newest.buffer(), newest.offset(), newest.length());
                offsets[copied + 1] = offsets[copied] + newest.length();
                copied++;
            }
        }
        lookahead.load();
        if (count == 0 && failure != null) {
            throw failure;
        }
        return count > 0;
    }

    private boolean read() {
        try {
            return failure == null && reader.next(newest);
        } catch (final RuntimeException ex) {
            failure = ex;
            return false;
        }
    }

    /** Returns the checksum of the last returned record, or of the record before the first. */
    long chain() {
        return chain;
    }

    /** Returns the file and offset of the last returned record, for a message. It reads that record again. */
    String place() {
        reader.seek(sequence);
        reader.next(newest);
        returned = count;
        failure = null;
        return reader.place();
    }

    @Override
    public void close() {
        reader.close();
    }
}
