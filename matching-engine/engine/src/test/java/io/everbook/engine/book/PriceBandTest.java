package io.everbook.engine.book;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

/** BND-1 */
class PriceBandTest {
    private static final BigInteger WHOLE = BigInteger.valueOf(10_000);

    @Test
    void shouldBeExactAtAnySize() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100_000; i++) {
            final long price = random.nextLong() >> random.nextInt(2, 63);
            final int band = random.nextInt(10_001);
            final long distance = BigInteger.valueOf(price).abs().multiply(BigInteger.valueOf(band))
                .divide(WHOLE).longValueExact();
            assertThat(InstrumentRules.upper(price, band)).as("%d and %d", price, band).isEqualTo(price + distance);
            assertThat(InstrumentRules.lower(price, band)).as("%d and %d", price, band).isEqualTo(price - distance);
        }
    }

    @Test
    void shouldEndWithTheNumbers() {
        assertThat(InstrumentRules.upper(100, 0)).isEqualTo(100);
        assertThat(InstrumentRules.lower(100, 0)).isEqualTo(100);
        assertThat(InstrumentRules.upper(Long.MAX_VALUE - 5, 1)).isEqualTo(Long.MAX_VALUE);
        assertThat(InstrumentRules.lower(5 - Long.MAX_VALUE, 1)).isEqualTo(-Long.MAX_VALUE);
    }
}
