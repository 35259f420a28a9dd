package io.everbook.gateway.fix;

import org.agrona.collections.LongArrayList;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One session's rows, and its two FIX numbers. A row's index counts those that this gateway has made; its number, the
 * same at every gateway, is counted from the Logon that began anew.
 */
final class Outbox {
    private static final int PIECE = 128;

    /** The position of the last row of each whole piece. */
    private final LongArrayList marks = new LongArrayList();
    private final Spool spool;
    private long count;
    private long last = -1;
    private long first;
    private boolean isNumbered;
    private int nextIncoming = 1;
    private long holder;
    private Reader reader;

    /** The connection that serves the session here. */
    interface Reader {
        void onRow(long index, Row row);

        /** The customer has come by another connection, here or elsewhere. */
        void onSuperseded();
    }

    Outbox(final Spool spool) {
        this.spool = spool;
    }

    long count() {
        return count;
    }

    long last() {
        return last;
    }

    /** False before the session's first Logon, and while the gateway has read nothing that tells its numbers. */
    boolean isNumbered() {
        return isNumbered;
    }

    long numberOf(final long index) {
        return index - first + 1;
    }

    long indexOf(final long number) {
        return number + first - 1;
    }

    /** The next row has this number. */
    void number(final long next) {
        isNumbered = true;
        first = count - next + 1;
    }

    /** Called when the count of a record's messages is unknown. A later memo restores the numbers. */
    void forgetNumbers() {
        isNumbered = false;
    }

    int nextIncoming() {
        return nextIncoming;
    }

    void nextIncoming(final int number) {
        nextIncoming = number;
    }

    /** The ticket of the greeting by which the newest connection took the session. */
    long holder() {
        return holder;
    }

    void hold(final long ticket) {
        final Reader before = reader;
        holder = ticket;
        reader = null;
        if (before != null) {
            before.onSuperseded();
        }
    }

    void reader(final Reader next) {
        reader = next;
    }

    void leave(final Reader leaving) {
        reader = reader == leaving ? null : reader;
    }

    void add(final Row row) {
        last = spool.append(row);
        if (++count % PIECE == 0) {
            marks.addLong(last);
        }
        if (reader != null) {
            reader.onRow(count - 1, row);
        }
    }

    /** The index behind the piece that holds a row. */
    long endOfPiece(final long index) {
        return Math.min(count, (index / PIECE + 1) * PIECE);
    }

    /** The rows from an index to the end of its piece; the first of them are left out if they are no longer kept. */
    Deque<Row> piece(final long index) {
        final Deque<Row> rows = new ArrayDeque<>();
        long position = index / PIECE < marks.size() ? marks.getLong((int) (index / PIECE)) : last;
        for (long left = endOfPiece(index) - index; left > 0 && position >= spool.begin(); left--) {
            rows.addFirst(spool.read(position));
            position = rows.getFirst().previous();
        }
        return rows;
    }
}
