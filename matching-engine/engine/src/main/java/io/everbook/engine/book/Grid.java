package io.everbook.engine.book;

/**
 * Numbers the multiples of a step without a division. Multiplying by the inverse of the step's odd part, modulo 2^64,
 * gives the exact quotient for a multiple. For any other value, the result is too large or has a low bit set (H. S.
 * Warren, Hacker's Delight, 10-16 and 10-17).
 */
final class Grid {
    private final long step;
    private final int shift;
    private final long inverse;
    private final long offset;
    private final long most;

    /** Creates a grid with a positive step. */
    Grid(final long step) {
        this.step = step;
        shift = Long.numberOfTrailingZeros(step);
        inverse = inverse(step >> shift);
        offset = Long.MAX_VALUE / (step >> shift) >> shift << shift;
        most = (offset << 1 >>> shift) + Long.MIN_VALUE;
    }

    /** Newton's method: five bits are right at first, and each round doubles them. */
    private static long inverse(final long odd) {
        long inverse = odd * 3 ^ 2;
        for (int bits = 5; bits < Long.SIZE; bits *= 2) {
            inverse *= 2 - odd * inverse;
        }
        return inverse;
    }

    /** Whether a value is a multiple; not for Long.MIN_VALUE. */
    boolean holds(final long value) {
        return Long.rotateRight(value * inverse + offset, shift) + Long.MIN_VALUE <= most;
    }

    /** How many steps a multiple is from 0. */
    long number(final long multiple) {
        return (multiple >> shift) * inverse;
    }

    /** The number of the highest multiple that is at most a value. */
    long floor(final long value) {
        return Math.floorDiv(value, step);
    }

    /** Returns the coarsest grid that contains this grid and the given value. */
    Grid with(final long value) {
        long a = step;
        long b = Math.abs(value);
        while (b != 0) {
            final long rest = a % b;
            a = b;
            b = rest;
        }
        return new Grid(a);
    }
}
