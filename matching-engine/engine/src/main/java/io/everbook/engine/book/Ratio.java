package io.everbook.engine.book;

/**
 * Converts instrument units to asset units exactly, even if the intermediate product exceeds 64 bits (SCL-1).
 *
 * @param multiplier 1 to 10^18.
 * @param divisor 1 to 10^18.
 */
public record Ratio(int decimals, long multiplier, long divisor) {
    private static final int MOST_DECIMALS = 30;
    private static final long MOST = 1_000_000_000_000_000_000L;

    boolean isValid() {
        return decimals <= MOST_DECIMALS && Math.min(multiplier, divisor) >= 1 && Math.max(multiplier, divisor) <= MOST;
    }

    /** {@return whether it leaves every number as it is} */
    public boolean isOne() {
        return multiplier == divisor;
    }

    /**
     * {@return the whole units that a × b is, toward zero; the largest number of its sign where they do not fit}
     *
     * @param a one factor.
     */
    public long units(final long a, final long b) {
        return isOne() ? WideMath.product(a, b) : Long.signum(a) * Long.signum(b) * size(Math.abs(a), Math.abs(b));
    }

    private long size(final long a, final long b) {
        final long whole = WideMath.cappedQuotient(a, b, divisor);
        if (whole == Long.MAX_VALUE) {
            return whole;
        }
        final long ofRest = WideMath.quotient(a * b - whole * divisor, multiplier, divisor);
        return Math.min(WideMath.product(whole, multiplier), Long.MAX_VALUE - ofRest) + ofRest;
    }

    /**
     * {@return the remainder of {@link #units}, times the divisor; the lowest 64 bits suffice to compute it}
     *
     * @param a one factor.
     */
    public long fraction(final long a, final long b) {
        final long units = units(a, b);
        return Math.abs(units) == Long.MAX_VALUE ? 0 : a * b * multiplier - units * divisor;
    }

    /**
     * {@return a × b converted to units, rounded up}
     *
     * @param a one factor.
     */
    public long unitsUp(final long a, final long b) {
        return units(a, b) + (isOne() || fraction(a, b) <= 0 ? 0 : 1);
    }

    /** Whether a × b, converted to units, fits in a balance. */
    boolean fits(final long a, final long b) {
        return isOne() ? Math.multiplyHigh(a, b) == a * b >> 63 : Math.abs(units(a, b)) != Long.MAX_VALUE;
    }
}
