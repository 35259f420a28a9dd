package io.everbook.engine.session;

import io.everbook.engine.table.Hasher;
import io.everbook.protocol.Reason;

import java.util.Arrays;

/**
 * A ring of a session's most recently decided commands by number, which makes retries idempotent. Numbers are
 * contiguous from 1, so it holds the last min(number, size) commands. Each is one row of 24 bytes:
 * <pre>
 *   word 0  digest of its content    word 2  order that it created or named
 *   word 1  sequence, 56 bits | result, 8 bits
 * </pre>
 * Many sessions send few commands or none, so the ring gets its full length only when its first rows are used up.
 */
public final class DecidedWindow {
    /** The largest size. */
    public static final int MAX_SIZE = 4096;

    private static final int FIRST_ROWS = 4;
    private static final int WORDS = 3;
    private static final int DIGEST = 0;
    private static final int DECISION = 1;
    private static final int ORDER = 2;
    private static final int RESULT_BITS = 8;
    private static final int RESULT = (1 << RESULT_BITS) - 1;

    private final int mask;
    private long[] rows = new long[FIRST_ROWS * WORDS];

    /**
     * Creates an empty window.
     *
     * @param size a power of two, at most {@link #MAX_SIZE}.
     */
    public DecidedWindow(final int size) {
        mask = size - 1;
    }

    /**
     * Returns whether a window may have this size.
     *
     * @param size wanted.
     * @return whether it is a power of two in 1 to {@link #MAX_SIZE}.
     */
    public static boolean isSize(final int size) {
        return size >= 1 && size <= MAX_SIZE && Integer.bitCount(size) == 1;
    }

    /**
     * How many decided commands it can hold.
     *
     * @return a power of two.
     */
    public int size() {
        return mask + 1;
    }

    /**
     * Stores a decided command, overwriting the oldest if the window is full.
     *
     * @param digest the digest of its content.
     * @param sequence it was decided at.
     * @param result NONE if it was accepted.
     * @param orderId that it created or named, else 0.
     */
    public void put(
        final long number, final long digest, final long sequence, final Reason result, final long orderId) {
        final int row = row(number);
        if (row >= rows.length) {
            rows = Arrays.copyOf(rows, size() * WORDS);
        }
        rows[row + ORDER] = orderId;
        rows[row + DIGEST] = digest;
        rows[row + DECISION] = sequence << RESULT_BITS | result.value();
    }

    /** The digest of a command it holds. */
    public long digest(final long number) {
        return rows[row(number) + DIGEST];
    }

    /** The sequence at which a command it holds was decided. */
    public long sequence(final long number) {
        return rows[row(number) + DECISION] >>> RESULT_BITS;
    }

    /**
     * The order that a command it holds created or named.
     *
     * @return the exchange order id, or 0.
     */
    public long orderId(final long number) {
        return rows[row(number) + ORDER];
    }

    /**
     * The result of a command it holds.
     *
     * @return NONE if it was accepted.
     */
    public Reason result(final long number) {
        return Reason.get((short) (rows[row(number) + DECISION] & RESULT));
    }

    void addTo(final Hasher hasher, final long first, final long last) {
        for (long number = first; number <= last; number++) {
            hasher.add(digest(number)).add(sequence(number)).add(orderId(number))
                .add((byte) rows[row(number) + DECISION]);
        }
    }

    /** Loads the end of a row, which is the part that may begin a new cache line. */
    long loadAhead(final long number) {
        return rows[Math.min(row(number) + ORDER, rows.length - 1)];
    }

    private int row(final long number) {
        return ((int) number & mask) * WORDS;
    }
}
