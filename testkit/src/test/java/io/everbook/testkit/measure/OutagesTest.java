package io.everbook.testkit.measure;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class OutagesTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private final Outages outages = new Outages(0);

    @Test
    void shouldFindTheLongestSilenceWhereverItFell() {
        look(1, 1, true);
        look(2, 2, true);
        look(5, 2, true);
        look(6, 3, true);
        look(7, 4, true);

        assertThat(outages.longest()).isEqualTo(new TimeSpan(2 * SECOND_NS, 6 * SECOND_NS));
    }

    @Test
    void shouldNotCountTimeInWhichNobodyWaited() {
        look(1, 1, true);
        look(8, 1, false);
        look(9, 1, true);
        look(10, 2, false);
        look(20, 2, false);

        assertThat(outages.longest()).isEqualTo(new TimeSpan(8 * SECOND_NS, 10 * SECOND_NS));
    }

    @Test
    void shouldCountASilenceThatLastsStill() {
        look(1, 1, true);
        look(9, 1, true);

        assertThat(outages.all()).last().isEqualTo(new TimeSpan(SECOND_NS, 9 * SECOND_NS));
    }

    private void look(final long second, final long answered, final boolean waiting) {
        outages.sample(second * SECOND_NS, answered, () -> waiting);
    }
}
