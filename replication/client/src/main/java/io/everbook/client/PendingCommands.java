package io.everbook.client;

import io.everbook.api.Command;
import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.RequestWithdrawalDecoder;
import io.everbook.protocol.ResumeChannelDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the session's commands in flight, for resending, in a ring that is indexed by command number. It is used only
 * by the client's thread.
 * <pre>
 *   answered | first ............ cursor ............ next | free
 *            |  unanswered, sent  |  to be sent       |
 * </pre>
 *
 * <p>Responses arrive in the order of the command numbers. A number that another process used for the same session has
 * no bytes here and is skipped.
 */
final class PendingCommands {
    private final LostCommands lost = new LostCommands();
    private final UnsafeBuffer bytes;
    private final long[] numbers;
    private final int[] lengths;
    private final long[] submittedNs;
    private final int mask;
    private int window;
    private long first;
    private long cursor;
    private long next;
    private long unsent;

    PendingCommands(final int capacity) {
        bytes = new UnsafeBuffer(new byte[capacity * Command.MAX_ENCODED_LENGTH]);
        numbers = new long[capacity];
        lengths = new int[capacity];
        submittedNs = new long[capacity];
        mask = capacity - 1;
        window = capacity;
    }

    /** Returns the lost commands, whose placeholders are sent before {@link #first()}. */
    LostCommands lost() {
        return lost;
    }

    boolean isStarted() {
        return 0 != next;
    }

    void start(final long firstNumber) {
        first = firstNumber;
        cursor = firstNumber;
        next = firstNumber;
        unsent = firstNumber;
    }

    long first() {
        return first;
    }

    long next() {
        return next;
    }

    long last() {
        return next - 1;
    }

    long unanswered() {
        return next - first;
    }

    /** Limits the commands in flight to the session's window or the ring's capacity, whichever is smaller. */
    void window(final int sessionWindow) {
        window = Math.min(capacity(), sessionWindow);
    }

    boolean isFull() {
        return unanswered() >= window;
    }

    int capacity() {
        return mask + 1;
    }

    UnsafeBuffer buffer() {
        return bytes;
    }

    int offset(final long number) {
        return slot(number) * Command.MAX_ENCODED_LENGTH;
    }

    int length(final long number) {
        return lengths[slot(number)];
    }

    /** Returns the time at which a stored command was submitted, on the client's clock. */
    long submittedNs(final long number) {
        return submittedNs[slot(number)];
    }

    boolean holds(final long number) {
        return numbers[slot(number)] == number;
    }

    /** Adds the command that was encoded at the offset of {@link #next()} and has already been sent. */
    long submitted(final int length, final long nowNs) {
        queued(length, nowNs);
        sent();
        return last();
    }

    /** Adds the command that was encoded at the offset of {@link #next()} and still has to be sent. */
    long queued(final int length, final long nowNs) {
        final int slot = slot(next);
        numbers[slot] = next;
        submittedNs[slot] = nowNs;
        lengths[slot] = length;
        return next++;
    }

    /** Marks all commands up to a number as acknowledged. The number is clamped to the ring's range. */
    void answeredUpTo(final long number) {
        first = Math.max(first, Math.min(number + 1, next));
        cursor = Math.max(cursor, first);
    }

    /** Schedules all commands from a number on for resending. */
    void sendAgainFrom(final long number) {
        cursor = Math.min(next, Math.max(first, number));
        lost.sendAgainFrom(number);
    }

    /**
     * Makes the exchange reject with STALE those undecided commands that must not outlive a promotion. It may have
     * lost a withdrawal together with its cancellation, so a resent request would revive the withdrawal. A resent
     * ResumeChannel would open the channel of another history that has the same generation number.
     */
    void expireAfterPromotion(final long lastDecided) {
        final MessageHeaderDecoder message = new MessageHeaderDecoder();
        final CommandHeaderEncoder header = new CommandHeaderEncoder();
        for (long number = Math.max(first, lastDecided + 1); number < next; number++) {
            final int template = holds(number) ? message.wrap(bytes, offset(number)).templateId() : 0;
            if (template == RequestWithdrawalDecoder.TEMPLATE_ID || template == ResumeChannelDecoder.TEMPLATE_ID) {
                header.wrap(bytes, offset(number) + MessageHeaderDecoder.ENCODED_LENGTH).validUntilNs(1);
            }
        }
    }

    /** Advances past the session's last decided command, which another process may have submitted. */
    void reached(final long number) {
        if (number >= next) {
            cursor = cursor == next ? number + 1 : cursor;
            next = number + 1;
        }
    }

    /** Returns the number of commands that wait to be sent. */
    long waiting() {
        return next - cursor;
    }

    boolean hasToSend() {
        return cursor < next || lost.hasToSend();
    }

    long cursor() {
        return cursor;
    }

    /** Records that the command at the cursor was sent. */
    void sent() {
        cursor++;
        unsent = Math.max(unsent, cursor);
    }

    /** Skips the number at the cursor, which another process used. */
    void skip() {
        cursor++;
    }

    /** Returns the highest number that has been sent on any connection. */
    long lastSent() {
        return unsent - 1;
    }

    /** Returns whether a stored command without a response has a number up to the given one. */
    boolean holdsAnyUpTo(final long number) {
        for (long each = first; each < next && each <= number; each++) {
            if (holds(each)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a command has been sent before, on any connection. */
    boolean wasSent(final long number) {
        return number < unsent;
    }

    private int slot(final long number) {
        return (int) number & mask;
    }
}
