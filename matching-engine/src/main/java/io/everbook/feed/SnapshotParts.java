package io.everbook.feed;

import org.agrona.DirectBuffer;

/**
 * Requests the parts of a snapshot and returns them in order. It buffers parts that arrive early, because otherwise
 * each request would gain little more than one part on a transport that reorders.
 */
final class SnapshotParts {
    private static final int PARTS_AT_ONCE = FeedResponder.MAX_PACKETS;
    private static final int NONE = -1;

    private final ReceiverTimes times;
    private final FeedRequests requests;
    private final PacketWindow early = new PacketWindow(2 * PARTS_AT_ONCE);
    private final ReceiverCounts counts;
    private long packetNumber = NONE;
    private long notBefore;
    private int nextPart;
    private int askedTo;
    private long askAtNs;
    private boolean asked;

    SnapshotParts(final ReceiverTimes times, final FeedRequests requests, final ReceiverCounts counts) {
        this.times = times;
        this.requests = requests;
        this.counts = counts;
    }

    /** Starts waiting for a snapshot that includes at least the given packet. */
    void begin(final long ofPacket, final long nowNs) {
        packetNumber = NONE;
        notBefore = ofPacket;
        nextPart = 0;
        askAtNs = nowNs;
    }

    /** The packet that names the snapshot being taken. */
    long packetNumber() {
        return packetNumber;
    }

    /** Whether a part belongs to a newer snapshot, which then replaces the one being received. */
    boolean begins(final long ofPacket) {
        final boolean begins = ofPacket > packetNumber && ofPacket >= notBefore;
        if (begins) {
            packetNumber = ofPacket;
            nextPart = 0;
            early.clear();
        }
        return begins;
    }

    /** Keeps a part until it is next, unless it is of another snapshot or was applied. */
    void keep(final long ofPacket, final int index, final DirectBuffer buffer, final int offset, final int length) {
        if (ofPacket == packetNumber && index >= nextPart) {
            early.put(numberOf(nextPart), numberOf(index), buffer, offset, length);
        }
    }

    boolean holdsNext() {
        return packetNumber != NONE && early.holds(numberOf(nextPart));
    }

    DirectBuffer bytes() {
        return early.bytes();
    }

    int nextOffset() {
        return early.offset(numberOf(nextPart));
    }

    int nextLength() {
        return early.length(numberOf(nextPart));
    }

    /** A window counts from 1. */
    private static long numberOf(final int index) {
        return index + 1L;
    }

    /** The part that was next is taken; returns whether it is the last. */
    boolean endsWith(final int index, final int count, final long nowNs) {
        nextPart = index + 1;
        if (nextPart >= askedTo) {
            askAtNs = nowNs;
        }
        return nextPart >= count;
    }

    /** Sends a request if one is due. */
    boolean ask(final long nowNs) {
        final boolean due = !asked || nowNs - askAtNs >= 0;
        if (due) {
            asked = true;
            askedTo = nextPart + PARTS_AT_ONCE;
            askAtNs = nowNs + times.retryNs();
            counts.snapshotRequests++;
            requests.snapshot(packetNumber, notBefore, nextPart, PARTS_AT_ONCE);
        }
        return due;
    }
}
