package io.everbook.client;

import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EventHeaderDecoder;
import io.everbook.protocol.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Delivers the session's numbered events to the listener in order and exactly once, whether they arrive live or in a
 * replay. It is used only by the client's thread.
 * <pre>
 *   delivered | next ... gap ... | held: live, contiguous | known to exist
 * </pre>
 *
 * <p>An event below {@code next} is a duplicate and is dropped. A live event above it reveals a gap, and is buffered
 * until the gap is filled. A live event that does not follow the buffered ones, or does not fit, is dropped and becomes
 * another gap later.
 */
final class EventStream {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int COMMAND_NUMBER_OFFSET =
        HEADER_LENGTH + CommandRejectedDecoder.commandNumberEncodingOffset();

    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final MessageHeaderDecoder heldHeader = new MessageHeaderDecoder();
    private final UnsafeBuffer held;
    private final int session;
    private final GuardedListener listener;
    private final PendingCommands pending;
    private final ClientObserver observer;
    private final Counters counters;
    private long next;
    private long deliveredSequence;
    private long known;
    private long knownSequence;
    private long heldFirst;
    private long heldLast;
    private long heldPreviousSequence;
    private int heldLength;

    EventStream(
        final ClientConfig config,
        final GuardedListener listener,
        final PendingCommands pending,
        final Counters counters) {
        this.session = config.session();
        this.listener = listener;
        this.pending = pending;
        observer = config.observer();
        this.counters = counters;
        held = new UnsafeBuffer(new byte[config.heldEventsLength()]);
    }

    boolean isStarted() {
        return 0 != next;
    }

    /** Starts the stream, or restarts it after the loss of events that were never delivered. */
    void start(final long firstEvent) {
        next = firstEvent;
        known = 0;
        heldLength = 0;
    }

    /** Rewinds to what a new generation has kept. Later events are void, and their numbers are reused. */
    void keep(final long lastEvent, final long lastSequence) {
        start(Math.min(next, lastEvent + 1));
        deliveredSequence = Math.min(deliveredSequence, lastSequence);
    }

    long next() {
        return next;
    }

    long deliveredSequence() {
        return deliveredSequence;
    }

    /** Records the session's last known event and the sequence of its record. */
    void reached(final long event, final long sequence) {
        if (event > known) {
            known = event;
            knownSequence = sequence;
        }
    }

    boolean hasGap() {
        return 0 != next && next <= known;
    }

    long gapTo() {
        return 0 == heldLength ? known : heldFirst - 1;
    }

    long gapToSequence() {
        return 0 == heldLength ? knownSequence : heldPreviousSequence;
    }

    void onLive(final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset + HEADER_LENGTH);
        if (!isStarted() || header.session() != session) {
            return;
        }
        reached(header.eventNumber(), header.sequence());
        if (followsGap(header.eventNumber())) {
            hold(buffer, offset, length);
        } else {
            onNextOrEarlier(buffer, offset, false);
        }
    }

    void onReplayed(final DirectBuffer buffer, final int offset) {
        header.wrap(buffer, offset + HEADER_LENGTH);
        if (isStarted() && header.session() == session && header.eventNumber() <= next) {
            onNextOrEarlier(buffer, offset, true);
        }
    }

    private boolean followsGap(final long event) {
        return event > next;
    }

    private void onNextOrEarlier(final DirectBuffer buffer, final int offset, final boolean replayed) {
        if (header.eventNumber() < next) {
            counters.increment(ClientCounter.EVENTS_DUPLICATE);
            return;
        }
        deliver(buffer, offset, replayed);
        deliverHeld();
    }

    private void hold(final DirectBuffer buffer, final int offset, final int length) {
        final long number = header.eventNumber();
        if (0 == heldLength) {
            heldFirst = number;
            heldLast = number - 1;
            heldPreviousSequence = header.previousSequence();
        }
        if (number <= heldLast) {
            counters.increment(ClientCounter.EVENTS_DUPLICATE);
        } else if (number > heldLast + 1 || heldLength + length > held.capacity()) {
            counters.increment(ClientCounter.HELD_EVENTS_DROPPED);
        } else {
            held.putBytes(heldLength, buffer, offset, length);
            heldLength += length;
            heldLast = number;
        }
    }

    private void deliverHeld() {
        if (0 == heldLength || heldFirst != next) {
            return;
        }
        for (int position = 0; position < heldLength;) {
            header.wrap(held, position + HEADER_LENGTH);
            deliver(held, position, false);
            position += HEADER_LENGTH + heldHeader.wrap(held, position).blockLength();
        }
        heldLength = 0;
    }

    private void deliver(final DirectBuffer buffer, final int offset, final boolean replayed) {
        final long sequence = header.sequence();
        final long answered = header.flags().terminal() ? commandNumber(buffer, offset) : 0;
        next = header.eventNumber() + 1;
        deliveredSequence = sequence;
        counters.increment(ClientCounter.EVENTS_DELIVERED);
        if (replayed) {
            counters.increment(ClientCounter.EVENTS_REPLAYED);
        }
        pending.answeredUpTo(answered);
        listener.onMessage(buffer, offset);
        if (0 != answered) {
            observer.onAnswered(answered, sequence, replayed);
        }
    }

    static long commandNumber(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COMMAND_NUMBER_OFFSET, CommandRejectedDecoder.BYTE_ORDER);
    }
}
