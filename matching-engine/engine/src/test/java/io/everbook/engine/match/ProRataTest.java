package io.everbook.engine.match;

import io.everbook.engine.book.WideMath;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

class ProRataTest {
    private final SplittableRandom random = new SplittableRandom(3);

    @Test
    void shouldMultiplyAndDivideAsIfNumbersHadNoEnd() {
        for (int i = 0; i < 20_000; i++) {
            final long c = 1 + (random.nextLong() >>> 1 + random.nextInt(62)) % Long.MAX_VALUE;
            final long a = random.nextLong(c + 1);
            final long b = random.nextLong() >>> 1 + random.nextInt(62);
            assertThat(WideMath.quotient(a, b, c)).as("%d * %d / %d", a, b, c).isEqualTo(
                BigInteger.valueOf(a).multiply(BigInteger.valueOf(b)).divide(BigInteger.valueOf(c)).longValueExact());
        }
        assertThat(WideMath.quotient(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
        assertThat(WideMath.quotient(1L << 32, 1L << 31, 1L << 40)).as("the 64th bit set").isEqualTo(1L << 23);
        assertThat(WideMath.quotient(0, 5, 7)).isZero();
    }

    @Test
    void shouldShareInWholeLotsAndLeaveOutWhatIsTooLittle() {
        assertThat(shares(false, 100, 5, 10, 200, 100, 30, 70)).containsExactly(50, 25, 0, 15);
        assertThat(shares(true, 100, 1, 0, 40, 30, 90)).containsExactly(40, 15, 45);
        assertThat(shares(true, 20, 1, 0, 40, 30, 90)).containsExactly(20, 0, 0);
    }

    private static long[] shares(
        final boolean topFirst, final long quantity, final long lot, final long least, final long... shown) {
        final long[] shares = new long[shown.length + 2];
        new ProRata(topFirst, () -> true).allocate(quantity, lot, least, shown, shown.length, shares);
        return Arrays.copyOf(shares, shown.length);
    }
}
