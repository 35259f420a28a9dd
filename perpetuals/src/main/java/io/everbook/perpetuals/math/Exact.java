package io.everbook.perpetuals.math;

/** The roundings of rule NUM-3. Products have 128 bits, divisors are positive, and results saturate at 63 bits. */
public final class Exact {
    /** The denominator of all rates. */
    public static final long MILLION = 1_000_000;

    private final Int128 scratch = new Int128();

    /** Returns a times b over the divisor, rounded down. */
    public long floor(final long a, final long b, final long divisor) {
        return scratch.set(a).multiply(b).divideFloor(divisor).toLong();
    }

    /** Returns a times b over the divisor, rounded up. */
    public long ceil(final long a, final long b, final long divisor) {
        return scratch.set(a).multiply(b).divideCeil(divisor).toLong();
    }

    /** Returns a times b over the divisor, rounded towards zero. */
    public long trunc(final long a, final long b, final long divisor) {
        return scratch.set(a).multiply(b).divide(divisor).toLong();
    }

    /** Returns whether a times b is at least c times d. */
    public boolean isProductAtLeast(final long a, final long b, final long c, final long d) {
        return scratch.set(a).multiply(b).addProduct(-c, d).signum() >= 0;
    }

    /** Divides, rounding up. */
    public static long ceilDiv(final long value, final long divisor) {
        return -Math.floorDiv(-value, divisor);
    }

    /** Limits the magnitude of a value. */
    public static long clamp(final long value, final long bound) {
        return Math.max(-bound, Math.min(bound, value));
    }

    /** Adds. */
    public static long sum(final long a, final long b) {
        final long sum = a + b;
        return ((a ^ sum) & (b ^ sum)) < 0 ? Long.signum(a) * Long.MAX_VALUE : Math.max(sum, -Long.MAX_VALUE);
    }

    /** Multiplies. */
    public static long product(final long a, final long b) {
        final long high = Math.multiplyHigh(a, b);
        return high == a * b >> 63 ? Math.max(a * b, -Long.MAX_VALUE) : high < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
    }
}
