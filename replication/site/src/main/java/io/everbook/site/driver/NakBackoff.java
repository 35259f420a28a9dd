package io.everbook.site.driver;

import org.agrona.collections.Hashing;

import java.util.concurrent.TimeUnit;

/**
 * Spaces out repeated NAKs, so that a congested link can recover.
 *
 * <p>Aeron repeats a NAK at a fixed short interval until the data arrives, and the sender answers the repetitions too.
 * A link that delays and drops packets would therefore get more traffic the slower it is, and stay congested. Here a
 * stream's interval doubles with each repetition and halves with each new gap, so it settles near the round trip time.
 * The first NAK for a gap is never delayed. Used by the receiver's thread.
 */
final class NakBackoff {
    private static final long MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_NS = 128 * MIN_NS;

    /** Streams that share a slot take each other's NAKs for new gaps, which only costs packets. */
    private static final int SLOTS = 256;

    private final Slot[] slots = new Slot[SLOTS];

    /** The last NAK of a stream. */
    private static final class Slot {
        private long stream;
        private long gap;
        private long sentNs;
        private long intervalNs;
    }

    /** Returns whether the NAK should be sent now, and counts it as sent if so. */
    boolean admits(final int sessionId, final int streamId, final int termId, final int termOffset, final long nowNs) {
        final long stream = Hashing.compoundKey(sessionId, streamId);
        final long gap = Hashing.compoundKey(termId, termOffset);
        final int index = Hashing.hash(stream, SLOTS - 1);
        if (slots[index] == null) {
            slots[index] = new Slot();
        }
        final Slot slot = slots[index];
        if (slot.intervalNs == 0 || slot.stream != stream || nowNs - slot.sentNs > 2 * MAX_NS) {
            slot.intervalNs = MIN_NS;
        } else if (slot.gap != gap) {
            slot.intervalNs = Math.max(MIN_NS, slot.intervalNs / 2);
        } else if (nowNs - slot.sentNs >= slot.intervalNs) {
            slot.intervalNs = Math.min(MAX_NS, slot.intervalNs * 2);
        } else {
            return false;
        }
        slot.stream = stream;
        slot.gap = gap;
        slot.sentNs = nowNs;
        return true;
    }
}
