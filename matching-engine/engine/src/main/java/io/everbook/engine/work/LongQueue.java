package io.everbook.engine.work;

import io.everbook.engine.table.LongTable;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A first-in, first-out queue of numbers. It grows by pages and reuses its memory once it is empty. */
public final class LongQueue {
    private final LongTable values = new LongTable();
    private long head;
    private long tail;

    /** Creates an empty queue. */
    public LongQueue() {
    }

    /** {@return whether it holds nothing} */
    public boolean isEmpty() {
        return tail == 0;
    }

    /** Appends a number. */
    public void add(final long value) {
        values.set(tail++, value);
    }

    /** Removes the oldest number. */
    public long take() {
        final long value = values.get(head++);
        if (head == tail) {
            clear();
        }
        return value;
    }

    /** {@return whether a number is the newest} */
    public boolean endsWith(final long value) {
        return tail > 0 && values.get(tail - 1) == value;
    }

    /** Removes all numbers. */
    public void clear() {
        head = 0;
        tail = 0;
    }

    long size() {
        return tail - head;
    }

    long get(final long place) {
        return values.get(head + place);
    }

    /**
     * Writes the numbers.
     *
     * @param out the hash or the snapshot.
     */
    public void write(final LongConsumer out) {
        out.accept(size());
        for (long place = 0; place < size(); place++) {
            out.accept(get(place));
        }
    }

    /**
     * Appends what {@link #write} wrote.
     *
     * @param in the snapshot.
     */
    public void read(final LongSupplier in) {
        for (long left = in.getAsLong(); left > 0; left--) {
            add(in.getAsLong());
        }
    }

    /** {@return the oldest value, which stays in the queue} */
    public long first() {
        return get(0);
    }
}
