package io.everbook.engine.book;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class RatioTest {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    private final SplittableRandom random = new SplittableRandom(21);

    @Test
    void shouldEqualExactArithmeticAtEverySize() {
        for (int i = 0; i < 20_000; i++) {
            check(new Ratio(0, factor(), factor()), number(), number());
        }
        check(new Ratio(0, 1, 1), 1L << 32, 1L << 32);
        check(new Ratio(0, 1, 3), 3L << 31, 1L << 32);
        check(new Ratio(0, 2, 3), 3L << 31, 1L << 32);
    }

    private long factor() {
        return 1 + (random.nextLong(1_000_000_000_000_000_000L) >> random.nextInt(60));
    }

    private long number() {
        return random.nextLong() >> random.nextInt(64);
    }

    private static void check(final Ratio ratio, final long a, final long b) {
        final BigInteger[] exact = Stream.of(a, b, ratio.multiplier()).map(BigInteger::valueOf)
            .reduce(BigInteger.ONE, BigInteger::multiply).divideAndRemainder(BigInteger.valueOf(ratio.divisor()));
        final boolean fits = exact[0].abs().compareTo(MOST) < 0;
        final long units = exact[0].min(MOST).max(MOST.negate()).longValue();
        final long fraction = fits ? exact[1].longValue() : 0;

        assertThat(List.<Object>of(ratio.units(a, b), ratio.fraction(a, b), ratio.unitsUp(a, b), ratio.fits(a, b)))
            .as("%d * %d by %s", a, b, ratio).containsExactly(units, fraction, units + (fraction > 0 ? 1 : 0), fits);
    }
}
