package io.everbook.perpetuals;

/**
 * A position's place in the queue for auto-deleveraging at one moment (rule ADL-6). The numbers are exact if the
 * instrument has never had more than 1,024 positions, and are otherwise estimated from a sample of that size.
 *
 * @param ahead the number of positions of the same side that would be deleveraged first.
 * @param behind the number of those that would be deleveraged later.
 */
public record QueuePlace(int ahead, int behind) {
    private static final int FIFTHS = 5;

    /** {@return 4 for the fifth of the queue that is deleveraged first, down to 0 for the last fifth} */
    public int quantile() {
        return FIFTHS - 1 - (int) (FIFTHS * (long) ahead / (ahead + 1L + behind));
    }
}
