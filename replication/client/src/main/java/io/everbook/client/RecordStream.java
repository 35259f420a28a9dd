package io.everbook.client;

import io.everbook.protocol.RecordHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableDirectByteBuffer;

/**
 * Merges live and copied records into one ordered stream. Live records that follow a sequence gap are buffered until
 * the gap is filled. It is used only by the client's thread.
 */
final class RecordStream {
    private static final int HELD_MAX = 16 << 20;

    private final RecordHeaderDecoder header = new RecordHeaderDecoder();
    private final ExpandableDirectByteBuffer held = new ExpandableDirectByteBuffer();
    private final ExpandableDirectByteBuffer copied = new ExpandableDirectByteBuffer();
    private final JournalListener listener;
    private int heldLength;
    private long heldFirst;
    private long heldLast;
    private int copiedLength;
    private long next;
    private long known;
    private long lastEpoch = Long.MAX_VALUE;
    private long lastTimeNs = Long.MAX_VALUE;

    RecordStream(final JournalListener listener) {
        this.listener = listener;
    }

    boolean hasReceived() {
        return known > 0;
    }

    long lastKnown() {
        return known;
    }

    void beginAt(final long sequence) {
        next = sequence;
    }

    boolean hasGap() {
        return next <= known;
    }

    long gapFrom() {
        return next > 0 ? next
            : listener instanceof ResumingJournalListener resuming ? resuming.firstNeededSequence() : 1;
    }

    long gapTo() {
        return heldLength == 0 || next == 0 ? Long.MAX_VALUE : heldFirst - 1;
    }

    void onLive(final long lastSequence, final DirectBuffer buffer, final int offset, final int length) {
        known = Math.max(known, lastSequence);
        for (int at = offset, size; (size = lengthAt(buffer, at, offset + length)) > 0; at += size) {
            if (header.sequence() == next) {
                deliver(buffer, at, size);
                deliverHeld();
            } else if (header.sequence() > next) {
                hold(buffer, at, size);
            } else if (header.epoch() > lastEpoch || header.timeNs() > lastTimeNs) {
                throw new JournalDiscontinuityException("the leader has decided sequence " + header.sequence()
                    + " again, so a promotion has lost the records from there to " + (next - 1));
            }
        }
    }

    private void hold(final DirectBuffer buffer, final int offset, final int length) {
        if (heldLength == 0 || header.sequence() != heldLast + 1 || heldLength + length > HELD_MAX) {
            heldLength = 0;
            heldFirst = header.sequence();
        }
        heldLast = header.sequence();
        held.putBytes(heldLength, buffer, offset, length);
        heldLength += length;
    }

    private void deliverHeld() {
        if (heldLength > 0 && heldFirst <= next) {
            deliverComplete(held, heldLength);
            heldLength = 0;
        }
    }

    /** Discards any incomplete record from the previous copy. */
    void beginCopy() {
        copiedLength = 0;
    }

    /** Processes the next bytes of a copy, which need not end at a record boundary. */
    void onCopied(final DirectBuffer buffer, final int offset, final int length) {
        copied.putBytes(copiedLength, buffer, offset, length);
        copiedLength += length;
        final int delivered = deliverComplete(copied, copiedLength);
        if (delivered > 0) {
            copied.putBytes(0, copied, delivered, copiedLength - delivered);
            copiedLength -= delivered;
        }
        deliverHeld();
    }

    private int deliverComplete(final DirectBuffer buffer, final int end) {
        int at = 0;
        for (int size; (size = lengthAt(buffer, at, end)) > 0; at += size) {
            if (next > 0 && header.sequence() > next) {
                throw new JournalDiscontinuityException(
                    "the sites have deleted the records from sequence " + next + " on before they could be read");
            }
            if (header.sequence() >= next) {
                deliver(buffer, at, size);
            }
        }
        return at;
    }

    private void deliver(final DirectBuffer buffer, final int offset, final int length) {
        next = header.sequence() + 1;
        lastEpoch = header.epoch();
        lastTimeNs = header.timeNs();
        listener.onRecord(buffer, offset, length);
    }

    /** Wraps the header of the record at an offset. Returns the record's length, or 0 if it is incomplete. */
    private int lengthAt(final DirectBuffer buffer, final int offset, final int end) {
        if (end - offset < RecordHeaderDecoder.ENCODED_LENGTH) {
            return 0;
        }
        header.wrap(buffer, offset);
        final long length = (long) RecordHeaderDecoder.ENCODED_LENGTH
            + BitUtil.align(header.commandLength(), Long.BYTES) + header.eventsLength() + Long.BYTES;
        return header.commandLength() < 0 || header.eventsLength() < 0 || length > end - offset ? 0 : (int) length;
    }
}
