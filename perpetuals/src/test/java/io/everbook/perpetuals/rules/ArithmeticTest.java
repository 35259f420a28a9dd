package io.everbook.perpetuals.rules;

import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.math.Int128;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

class ArithmeticTest {
    private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

    private final SplittableRandom random = new SplittableRandom(3);

    @Test
    @Rule("NUM-3")
    void shouldAgreeWithArbitraryPrecision() {
        final Exact exact = new Exact();
        for (int i = 0; i < 5_000; i++) {
            final long a = any();
            final long b = any();
            final long c = Math.max(1, Math.abs(any()));
            final BigInteger product = BigInteger.valueOf(a).multiply(BigInteger.valueOf(b));
            final BigInteger bound = BigInteger.valueOf(c).pow(2);
            final Int128 square = new Int128().addProduct(c, c);

            assertThat(exact.floor(a, b, c)).isEqualTo(divide(product, c, RoundingMode.FLOOR));
            assertThat(exact.ceil(a, b, c)).isEqualTo(divide(product, c, RoundingMode.CEILING));
            assertThat(exact.trunc(a, b, c)).isEqualTo(divide(product, c, RoundingMode.DOWN));
            assertThat(Exact.product(a, b)).isEqualTo(saturate(product));
            assertThat(Exact.sum(a, a)).isEqualTo(saturate(BigInteger.valueOf(a).shiftLeft(1)));
            assertThat(new Int128().set(a).multiply(b).divide(square).toBigInteger()).isEqualTo(product.divide(bound));
            assertThat(new Int128().set(a).multiply(b).clamp(square).toBigInteger())
                .isEqualTo(product.min(bound).max(bound.negate()));
        }
    }

    private long any() {
        return random.nextLong() >> random.nextInt(64);
    }

    private static long divide(final BigInteger value, final long divisor, final RoundingMode mode) {
        return saturate(new BigDecimal(value).divide(BigDecimal.valueOf(divisor), 0, mode).toBigInteger());
    }

    private static long saturate(final BigInteger value) {
        return value.min(MAX).max(MAX.negate()).longValueExact();
    }
}
