package io.everbook.engine.book;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

class GridTest {
    private static final int CASES = 200_000;

    @Test
    void shouldDivideAsADivisionDoes() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < CASES; i++) {
            final long step = (random.nextLong() >>> 1 >>> random.nextInt(63)) + 1;
            final long any = random.nextLong() >> random.nextInt(63);
            final long value = random.nextBoolean() || any == Long.MIN_VALUE ? any | 1 : any / step * step;
            final Grid grid = new Grid(step);
            assertThat(grid.holds(value)).as("%d on a grid of %d", value, step).isEqualTo(value % step == 0);
            if (value % step == 0) {
                assertThat(grid.number(value)).as("%d in steps of %d", value, step).isEqualTo(value / step);
            }
        }
    }

    @Test
    void shouldWidenToWhatElseItMustHold() {
        final Grid grid = new Grid(100).with(250).with(-1_000);
        assertThat(grid.holds(50)).isTrue();
        assertThat(grid.holds(100)).isTrue();
        assertThat(grid.holds(25)).isFalse();
        assertThat(grid.number(-250)).isEqualTo(-5);
        assertThat(new Grid(7).with(0).holds(8)).isFalse();
    }
}
