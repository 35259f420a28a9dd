package io.everbook.testkit.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PacerTest {
    @Test
    void shouldKeepTheIntendedTimesOfOverdueCommandsUntilItIsStartedAgain() {
        final Pacer pacer = new Pacer(10).start(100);

        assertThat(pacer.isDue(99)).isFalse();
        assertThat(new long[] {pacer.advance(), pacer.advance(), pacer.advance()}).containsExactly(100, 110, 120);
        assertThat(pacer.isDue(129)).isFalse();
        assertThat(pacer.isDue(130)).isTrue();
        assertThat(pacer.start(500).nextNs()).isEqualTo(500);
    }

    @Test
    void shouldNotDriftWhenTheIntervalHasAFraction() {
        final Pacer pacer = Pacer.perSecond(30_000).start(0);

        assertThat(pacer.dueNs(3_000_000)).isBetween(99_999_999_999L, 100_000_000_000L);
        assertThat(pacer.countDue(0)).isEqualTo(1);
        assertThat(pacer.countDue(100_000_000_100L)).isEqualTo(3_000_001);
    }

    @Test
    void shouldHaveEveryCommandDueAtAnUnlimitedRate() {
        assertThat(Pacer.perSecond(Double.MAX_VALUE).start(0).countDue(1)).isEqualTo(Long.MAX_VALUE);
    }
}
