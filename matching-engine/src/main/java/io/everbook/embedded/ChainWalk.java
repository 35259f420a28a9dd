package io.everbook.embedded;

import io.everbook.engine.Lookahead;
import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Reads a journal on its own thread and verifies lengths, sequences and chained checksums. It passes the records to the
 * replaying thread through a ring buffer that fits the CPU cache, so reading and replay run in parallel.
 */
final class ChainWalk implements Runnable, AutoCloseable {
    /** The message type of a record in its journal encoding. */
    static final int RECORD = 1;
    /** Message: a record too long for the ring, to be read from the journal. */
    static final int LONG_RECORD = 2;

    private static final int CAPACITY = 1 << 22;
    private static final int MAX_IDLE_NS = 200_000;

    private final Thread thread = new Thread(this, "chain-walk");
    private final OneToOneRingBuffer records = new OneToOneRingBuffer(new UnsafeBuffer(
        BufferUtil.allocateDirectAligned(CAPACITY + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
    private final IdleStrategy idle = idleStrategy();
    private final RecordView ahead = new RecordView();
    private final JournalReader reader;
    private final long last;
    private volatile boolean ended;
    private volatile boolean stopped;
    private volatile JournalException damage;

    /**
     * Creates the walk.
     *
     * @param reader a reader at the start position, which only the walk's thread may use between {@link #start} and
     *     {@link #close}.
     * @param last the last sequence to verify. A journal whose end is unknown is read until it fails.
     */
    ChainWalk(final JournalReader reader, final long last) {
        this.reader = reader;
        this.last = last;
    }

    static IdleStrategy idleStrategy() {
        return new BackoffIdleStrategy(100, 10, 1_000, MAX_IDLE_NS);
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        final RecordView record = new RecordView();
        try {
            while (!stopped && reader.nextSequence() <= last && reader.next(record)) {
                enqueue(record);
            }
        } catch (final JournalException e) {
            damage = e;
        } finally {
            ended = true;
        }
    }

    private void enqueue(final RecordView record) {
        final boolean fits = record.length() <= records.maxMsgLength();
        while (!stopped && !records.write(
            fits ? RECORD : LONG_RECORD, record.buffer(), record.offset(), fits ? record.length() : 0)) {
            idle.idle();
        }
        idle.reset();
    }

    /**
     * Consumes verified records in order.
     *
     * @param handler is called with the type {@link #RECORD} or {@link #LONG_RECORD}.
     * @param lookahead of the engine that the handler applies the records to.
     * @return the number of records, or 0 if none is available.
     */
    int read(final ControlledMessageHandler handler, final Lookahead lookahead) {
        loadAhead(lookahead);
        return records.controlledRead(handler, Lookahead.COMMANDS);
    }

    /** Looks at the waiting records in place, because the ring offers them only once. */
    private void loadAhead(final Lookahead lookahead) {
        final AtomicBuffer ring = records.buffer();
        final long end = records.producerPosition();
        long position = records.consumerPosition();
        for (int i = 0; i < Lookahead.COMMANDS && position < end; i++) {
            final int at = (int) position & CAPACITY - 1;
            final int length = ring.getIntVolatile(RecordDescriptor.lengthOffset(at));
            if (length <= 0) {
                break;
            }
            if (ring.getInt(RecordDescriptor.typeOffset(at)) == RECORD) {
                ahead.wrap(ring, RecordDescriptor.encodedMsgOffset(at), length - RecordDescriptor.HEADER_LENGTH);
                lookahead.add(ahead.buffer(), ahead.commandOffset(), ahead.commandLength());
            }
            position += BitUtil.align(length, RecordDescriptor.ALIGNMENT);
        }
        lookahead.load();
    }

    /** Returns whether the walk has ended and all is read. A read that only passes the ring's padding returns 0. */
    boolean isFinished() {
        return ended && records.size() == 0;
    }

    /**
     * Returns the damage at which the walk ended.
     *
     * @return null if the walk found none or could not identify it.
     */
    JournalException damage() {
        return damage;
    }

    /** Ends the walk and waits for it. */
    @Override
    public void close() {
        stopped = true;
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
