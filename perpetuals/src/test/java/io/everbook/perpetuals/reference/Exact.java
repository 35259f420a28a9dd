package io.everbook.perpetuals.reference;

import java.math.BigInteger;

/** Arithmetic without overflow (NUM-3). Divisors are positive. */
final class Exact {
    static final long MILLION = 1_000_000;

    private Exact() {
    }

    static BigInteger big(final long value) {
        return BigInteger.valueOf(value);
    }

    static BigInteger product(final long a, final long b) {
        return big(a).multiply(big(b));
    }

    /** Saturates at 63 bits. */
    static long floor(final BigInteger dividend, final long divisor) {
        if (dividend.bitLength() < Long.SIZE) {
            return Math.floorDiv(dividend.longValue(), divisor);
        }
        return clamp(dividend.subtract(dividend.mod(big(divisor))).divide(big(divisor)), big(Long.MAX_VALUE))
            .longValueExact();
    }

    static long ceil(final BigInteger dividend, final long divisor) {
        return -floor(dividend.negate(), divisor);
    }

    static BigInteger clamp(final BigInteger value, final BigInteger bound) {
        return value.min(bound).max(bound.negate());
    }
}
