package io.everbook.perpetuals.reference;

import java.util.List;
import java.util.SplittableRandom;

/** Seeded random choices. */
final class Dice {
    private SplittableRandom random;

    Dice(final long seed) {
        reseed(seed);
    }

    void reseed(final long seed) {
        random = new SplittableRandom(seed);
    }

    int below(final int bound) {
        return random.nextInt(bound);
    }

    /** Both ends are included. Every call draws one number, so that a shrunk case keeps its other choices. */
    long between(final long low, final long high) {
        return low + (long) (random.nextDouble() * (Math.max(low, high) - low + 1));
    }

    boolean oneIn(final int cases) {
        return below(cases) == 0;
    }

    long of(final long... values) {
        return values[below(values.length)];
    }

    <T> T of(final List<T> values) {
        return values.get((int) between(0, values.size() - 1));
    }
}
