package io.everbook.engine.reference;

import java.math.BigInteger;
import java.util.Collection;
import java.util.function.ToLongFunction;

/**
 * Exact arithmetic that ends at 2^63 - 1 and, for prices, at its negative.
 */
final class Sums {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    private Sums() {
    }

    static BigInteger big(final long value) {
        return BigInteger.valueOf(value);
    }

    static long capped(final BigInteger value) {
        return value.min(MOST).max(MOST.negate()).longValueExact();
    }

    static long plus(final long a, final long b) {
        return capped(big(a).add(big(b)));
    }

    static long minus(final long a, final long b) {
        return capped(big(a).subtract(big(b)));
    }

    static long of(final Collection<ReferenceOrder> orders, final ToLongFunction<ReferenceOrder> quantity) {
        return capped(orders.stream().map(order -> big(quantity.applyAsLong(order)))
            .reduce(BigInteger.ZERO, BigInteger::add));
    }

    static BigInteger notional(final long price, final long quantity) {
        return big(price).multiply(big(quantity));
    }

    static boolean isCapped(final BigInteger value) {
        return value.abs().compareTo(MOST) >= 0;
    }

    static BigInteger floor(final BigInteger value, final BigInteger divisor) {
        return value.subtract(value.mod(divisor)).divide(divisor);
    }

    static boolean fits(final BigInteger value) {
        return value.abs().compareTo(MOST) <= 0;
    }
}
