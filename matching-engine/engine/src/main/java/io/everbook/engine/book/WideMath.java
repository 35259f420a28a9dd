package io.everbook.engine.book;

/** Arithmetic on products of two {@code long} values, which can need 126 bits. */
public final class WideMath {
    private WideMath() {
    }

    /**
     * {@return a product, or the largest number of its sign where it does not fit}
     *
     * @param a one factor.
     */
    public static long product(final long a, final long b) {
        return Math.multiplyHigh(a, b) == a * b >> 63 ? a * b : (a ^ b) < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
    }

    /**
     * {@return floor(a × b / c) of numbers that are not negative, or Long.MAX_VALUE where that is more}
     *
     * @param a one factor.
     * @param c the divisor, above 0.
     */
    public static long cappedQuotient(final long a, final long b, final long c) {
        final long upper = Math.multiplyHigh(a, b) << 1 | a * b >>> 63;
        return upper >= c ? Long.MAX_VALUE : quotient(a, b, c);
    }

    /**
     * {@return floor(a × b / c) of numbers that are not negative, where it is known to fit}
     *
     * @param a one factor.
     * @param c the divisor, above 0.
     */
    public static long quotient(final long a, final long b, final long c) {
        final long high = Math.multiplyHigh(a, b);
        final long low = a * b;
        return high == 0 && low >= 0 ? low / c : divide(high, low, c);
    }

    /** Divides bit by bit, the remainder staying below the divisor. */
    private static long divide(final long high, final long low, final long divisor) {
        long remainder = high;
        long quotient = 0;
        for (int bit = Long.SIZE - 1; bit >= 0; bit--) {
            final boolean carries = remainder < 0;
            remainder = remainder << 1 | low >>> bit & 1;
            quotient <<= 1;
            if (carries || Long.compareUnsigned(remainder, divisor) >= 0) {
                remainder -= divisor;
                quotient |= 1;
            }
        }
        return quotient;
    }
}
