package io.everbook.gateway.fix;

import java.util.Deque;

/**
 * Sends a session's rows to one connection: as they are made while the customer keeps up, else and again from the
 * spool, a piece at a time. So a slow reader and a long resend take no memory.
 */
final class OutboxReader {
    private static final long NOT_BEGUN = -1;

    private final Outbox outbox;
    private final FixMessageWriter wire;
    private long next = NOT_BEGUN;
    private long nextAgain;
    private long endAgain;
    private long firstForgotten;
    private long lastForgotten;

    OutboxReader(final Outbox outbox, final FixMessageWriter wire) {
        this.outbox = outbox;
        this.wire = wire;
    }

    /** With the newest row, unless it has begun. */
    void begin() {
        next = next == NOT_BEGUN ? outbox.count() - 1 : next;
    }

    /** Returns the index of the next row to send, which is negative before the Logon response. */
    long next() {
        return next;
    }

    /** Begins with number 1, unless it has begun. */
    void beginAtReset() {
        next = next == NOT_BEGUN ? outbox.indexOf(1) : next;
    }

    boolean isBehind() {
        return next != NOT_BEGUN && next < outbox.count();
    }

    /** Whether it has sent a row that was just made. */
    boolean takes(final long index, final StoredMessage row) {
        if (index != next || nextAgain < endAgain || !wire.hasRoom()) {
            return false;
        }
        wire.send(row.type(), outbox.numberOf(next++), row.body());
        return true;
    }

    void resend(final long from, final long to) {
        final long first = outbox.indexOf(Math.max(1, from));
        final long end = to == 0 ? next : Math.min(next, outbox.indexOf(to) + 1);
        if (next != NOT_BEGUN && first < end) {
            final boolean isUnderWay = nextAgain < endAgain;
            nextAgain = isUnderWay ? Math.min(nextAgain, first) : first;
            endAgain = isUnderWay ? Math.max(endAgain, end) : end;
        }
    }

    /** Sends a piece; true if there is another and room for it. */
    boolean pump() {
        nextAgain = Math.max(nextAgain, outbox.indexOf(1));
        if (wire.hasRoom() && nextAgain < endAgain) {
            nextAgain = send(nextAgain, endAgain, true);
        } else if (wire.hasRoom() && isBehind()) {
            next = send(Math.max(next, outbox.indexOf(1)), outbox.count(), false);
        }
        return !wire.isSlow() && (nextAgain < endAgain || isBehind());
    }

    /** Gives the index behind what it has sent. */
    private long send(final long from, final long limit, final boolean isAgain) {
        if (outbox.afterGap(from) > from) {
            fill(from, outbox.afterGap(from));
            return outbox.afterGap(from);
        }
        final long end = Math.min(limit, outbox.endOfPiece(Math.max(0, from)));
        final Deque<StoredMessage> rows = outbox.piece(Math.max(0, from));
        long index = Math.min(end, outbox.endOfPiece(Math.max(0, from)) - rows.size());
        if (index > from) {
            firstForgotten = firstForgotten == 0 ? outbox.numberOf(from) : firstForgotten;
            lastForgotten = outbox.numberOf(index - 1);
        }
        long unfilled = from;
        for (; index < end; index++) {
            final StoredMessage row = rows.removeFirst();
            if (!isAgain || !row.isAdmin()) {
                fill(unfilled, index);
                send(row, outbox.numberOf(index), isAgain);
                unfilled = index + 1;
            }
        }
        fill(unfilled, end);
        return end;
    }

    private void send(final StoredMessage row, final long number, final boolean isAgain) {
        if (isAgain) {
            wire.resend(row.type(), number, row.body(), row.timeMs());
        } else {
            wire.send(row.type(), number, row.body());
        }
    }

    private void fill(final long from, final long end) {
        if (from < end) {
            wire.gapFill(outbox.numberOf(from), outbox.numberOf(end));
        }
    }

    /** Tells once, when it has caught up, of rows that it had to pass over; else null. */
    String forgotten() {
        if (firstForgotten == 0 || nextAgain < endAgain || isBehind()) {
            return null;
        }
        final String text = "messages " + firstForgotten + " to " + lastForgotten
            + " are no longer kept; ask for the status of your orders";
        firstForgotten = 0;
        return text;
    }
}
