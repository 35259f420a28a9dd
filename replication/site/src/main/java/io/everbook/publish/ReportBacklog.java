package io.everbook.publish;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;

/**
 * Holds the drop copy messages that the publication cannot take yet. One record can have many times more reports than
 * the publication's window. The owner reads the next record only when the backlog is empty, which bounds its size.
 * Not thread safe.
 */
final class ReportBacklog {
    private final ExpandableRingBuffer held = new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
    private final ResponsePublication publication;
    private final ExpandableRingBuffer.MessageConsumer sender;

    ReportBacklog(final ResponsePublication publication) {
        this.publication = publication;
        sender = (buffer, offset, length, headOffset) -> publication.send(buffer, offset, length);
    }

    void send(final DirectBuffer buffer, final int offset, final int length) {
        if (!held.isEmpty() || !publication.send(buffer, offset, length)) {
            held.append(buffer, offset, length);
        }
    }

    /** Sends what the publication takes, and returns 1 if that was anything. */
    int drain() {
        return Math.min(1, held.consume(sender, Integer.MAX_VALUE));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    void clear() {
        held.consume((buffer, offset, length, headOffset) -> true, Integer.MAX_VALUE);
    }
}
