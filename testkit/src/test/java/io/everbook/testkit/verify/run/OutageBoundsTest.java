package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OutageBoundsTest {
    private final OutageBounds promised = new OutageBounds();

    @Test
    void shouldTellTheLongestThatWasInForce() {
        promised.sample(0, 350);
        promised.sample(10, 1_355);
        promised.sample(15, 1_355);
        promised.sample(20, 700);

        assertThat(promised.longestMs(new TimeSpan(1, 9))).isEqualTo(350);
        assertThat(promised.longestMs(new TimeSpan(5, 12))).isEqualTo(1_355);
        assertThat(promised.longestMs(new TimeSpan(19, 30))).isEqualTo(1_355);
        assertThat(promised.longestMs(new TimeSpan(25, 30))).isEqualTo(700);
    }

    @Test
    void shouldTellNothingBeforeTheFirstSite() {
        assertThat(promised.longestMs(new TimeSpan(0, 10))).isZero();
    }
}
