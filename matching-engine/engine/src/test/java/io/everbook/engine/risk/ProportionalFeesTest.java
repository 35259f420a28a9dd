package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.Random;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * FEE-1, against exact arithmetic.
 */
class ProportionalFeesTest {
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private static long exact(final long rate, final long notional) {
        final BigInteger[] parts =
            BigInteger.valueOf(rate).multiply(BigInteger.valueOf(notional)).divideAndRemainder(MILLION);
        return parts[0].add(BigInteger.valueOf(parts[1].signum() > 0 ? 1 : 0)).longValueExact();
    }

    @Test
    void shouldRoundUpExactly() {
        final Random random = new Random(15);
        for (int i = 0; i < 200_000; i++) {
            final int rate = random.nextInt(2_000_001) - 1_000_000;
            final long notional = random.nextLong() >> random.nextInt(63);
            assertThat(new ProportionalFees().due(rate, notional)).isEqualTo(exact(rate, notional));
        }
        assertThat(new ProportionalFees().due(1_000_000, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        assertThat(new ProportionalFees().due(-1_000_000, Long.MAX_VALUE)).isEqualTo(-Long.MAX_VALUE);
    }

    @Test
    void shouldBeExactWhereTheProductOfRateAndNotionalBeginsToOverflow() {
        for (int bits = 0; bits < Long.SIZE - 1; bits++) {
            assertThat(ProportionalFees.of(999_999, 1L << bits)).isEqualTo(exact(999_999, 1L << bits));
        }
        assertThat(ProportionalFees.of(Integer.MAX_VALUE, 1L << 40)).isEqualTo(exact(Integer.MAX_VALUE, 1L << 40));
    }
}
