package io.everbook.feed;

/** Extracts the generation from an epoch. */
final class Generation {
    private static final int SHIFT = 48;

    private Generation() {
    }

    static int of(final long epoch) {
        return (int) (epoch >>> SHIFT);
    }
}
