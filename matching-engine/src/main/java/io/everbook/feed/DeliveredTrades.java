package io.everbook.feed;

/**
 * Tracks the last record whose trades a receiver has delivered completely, and its progress within the next record.
 */
final class DeliveredTrades {
    private long whole;
    private long partSequence;
    private int part;
    private long brokenSequence;
    private int broken;

    /**
     * A packet told so many trades of a record, and maybe the last of them.
     */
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
     * A snapshot took the place of packets up to a record.
     *
     * @return the first record of which trades may be missing; 0 if that is not known, or none was told before.
     */
    long skipTo(final long sequence) {
        final long first = partSequence > 0 ? partSequence : whole > 0 ? whole + 1 : 0;
        brokenSequence = partSequence;
        broken = part;
        partSequence = 0;
        through(sequence);
        return first;
    }

    /**
     * What was told in a generation that a promotion cut short says nothing of the next one.
     */
    void forget() {
        whole = 0;
        partSequence = 0;
    }

    /**
     * How many trades of a record were told before a snapshot took the place of the rest.
     */
    int toldOf(final long sequence) {
        return sequence == brokenSequence ? broken : 0;
    }
}
