package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MajorityTest {
    private final Majority majority = new Majority();

    @Test
    void shouldCountTheTimeInWhichTwoOfThreeWereWell() {
        look(0, 3);
        look(10, 2);
        look(20, 1);
        look(30, 1);
        look(40, 2);
        look(45, 3);

        assertThat(majority.during(new TimeSpan(0, 100))).containsExactly(new TimeSpan(0, 10), new TimeSpan(40, 45));
        assertThat(majority.during(new TimeSpan(8, 43))).containsExactly(new TimeSpan(8, 10), new TimeSpan(40, 43));
        assertThat(majority.during(new TimeSpan(11, 39))).isEmpty();
    }

    private void look(final long nowNs, final int healthy) {
        majority.sample(nowNs, healthy, 3);
    }
}
