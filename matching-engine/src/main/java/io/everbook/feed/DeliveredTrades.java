package io.everbook.feed;

/** Tracks the last record whose trades a receiver has delivered completely, and its progress within the next record. */
final class DeliveredTrades {
    private long whole;
    private long partSequence;
    private int part;
    private long brokenSequence;
    private int broken;

    /** Counts the trades of a record that a packet has delivered, which may include the last. */
    void packet(final long sequence, final int trades, final boolean endOfEvent) {
        part = sequence == partSequence ? part + trades : trades;
        partSequence = endOfEvent ? 0 : sequence;
        if (endOfEvent) {
            through(sequence);
        }
    }

    void through(final long sequence) {
        whole = Math.max(whole, sequence);
    }

    /**
     * Notes that a snapshot has replaced the packets up to a record.
     *
     * @return the first record whose trades may be missing, or 0 if that is unknown or nothing was delivered before.
     */
    long skipTo(final long sequence) {
        final long first = partSequence > 0 ? partSequence : whole > 0 ? whole + 1 : 0;
        brokenSequence = partSequence;
        broken = part;
        partSequence = 0;
        through(sequence);
        return first;
    }

    /** Clears the counts, which do not apply to the generation after a promotion. */
    void forget() {
        whole = 0;
        partSequence = 0;
    }

    /** Returns how many trades of a record were delivered before a snapshot replaced the rest. */
    int deliveredOf(final long sequence) {
        return sequence == brokenSequence ? broken : 0;
    }
}
