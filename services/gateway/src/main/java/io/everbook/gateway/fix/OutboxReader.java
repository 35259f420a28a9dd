package io.everbook.gateway.fix;

import java.util.Deque;

/**
 * Sends a session's outbox to one connection. While the client keeps up, messages are sent as they are generated.
 * Otherwise, and for resends, they are read from the resend store one piece at a time, so a slow reader or a long
 * resend uses bounded memory. It is used only by the gateway's thread.
 */
final class OutboxReader {
    private static final long NOT_BEGUN = -1;

    private final Outbox outbox;
    private final FixMessageWriter writer;
    private long next = NOT_BEGUN;
    private long nextAgain;
    private long endAgain;
    private long firstForgotten;
    private long lastForgotten;

    OutboxReader(final Outbox outbox, final FixMessageWriter writer) {
        this.outbox = outbox;
        this.writer = writer;
    }

    /** Starts at the newest message, unless the reader has already started. */
    void begin() {
        next = next == NOT_BEGUN ? outbox.count() - 1 : next;
    }

    /** Returns the index of the next message to send, which is negative before the Logon response. */
    long next() {
        return next;
    }

    /** Starts at MsgSeqNum 1, unless the reader has already started. */
    void beginAtReset() {
        next = next == NOT_BEGUN ? outbox.indexOf(1) : next;
    }

    boolean isBehind() {
        return next != NOT_BEGUN && next < outbox.count();
    }

    /** Offers a newly generated message, and returns whether it was sent. */
    boolean takes(final long index, final StoredMessage stored) {
        if (index != next || nextAgain < endAgain || !writer.hasRoom()) {
            return false;
        }
        writer.send(stored.type(), outbox.numberOf(next++), stored.body());
        return true;
    }

    void resend(final long from, final long to) {
        final long first = outbox.indexOf(Math.max(1, from));
        final long end = to == 0 ? next : Math.min(next, outbox.indexOf(to) + 1);
        if (next != NOT_BEGUN && first < end) {
            final boolean isInProgress = nextAgain < endAgain;
            nextAgain = isInProgress ? Math.min(nextAgain, first) : first;
            endAgain = isInProgress ? Math.max(endAgain, end) : end;
        }
    }

    /** Sends one piece. Returns true if another is waiting and the connection has room for it. */
    boolean pump() {
        nextAgain = Math.max(nextAgain, outbox.indexOf(1));
        if (writer.hasRoom() && nextAgain < endAgain) {
            nextAgain = send(nextAgain, endAgain, true);
        } else if (writer.hasRoom() && isBehind()) {
            next = send(Math.max(next, outbox.indexOf(1)), outbox.count(), false);
        }
        return !writer.isSlow() && (nextAgain < endAgain || isBehind());
    }

    /** Returns the index after the last message sent. */
    private long send(final long from, final long limit, final boolean isAgain) {
        if (outbox.afterGap(from) > from) {
            fill(from, outbox.afterGap(from));
            return outbox.afterGap(from);
        }
        final long end = Math.min(limit, outbox.endOfPiece(Math.max(0, from)));
        final Deque<StoredMessage> messages = outbox.piece(Math.max(0, from));
        long index = Math.min(end, outbox.endOfPiece(Math.max(0, from)) - messages.size());
        if (index > from) {
            firstForgotten = firstForgotten == 0 ? outbox.numberOf(from) : firstForgotten;
            lastForgotten = outbox.numberOf(index - 1);
        }
        long unfilled = from;
        for (; index < end; index++) {
            final StoredMessage stored = messages.removeFirst();
            if (!isAgain || !stored.isAdmin()) {
                fill(unfilled, index);
                send(stored, outbox.numberOf(index), isAgain);
                unfilled = index + 1;
            }
        }
        fill(unfilled, end);
        return end;
    }

    private void send(final StoredMessage stored, final long number, final boolean isAgain) {
        if (isAgain) {
            writer.resend(stored.type(), number, stored.body(), stored.timeMs());
        } else {
            writer.send(stored.type(), number, stored.body());
        }
    }

    private void fill(final long from, final long end) {
        if (from < end) {
            writer.gapFill(outbox.numberOf(from), outbox.numberOf(end));
        }
    }

    /** Returns a notice about skipped messages, once, when the reader has caught up. Otherwise returns null. */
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
