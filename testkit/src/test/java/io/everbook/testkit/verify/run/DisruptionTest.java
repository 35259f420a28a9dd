package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class DisruptionTest {
    private static final TimeSpan FAULT = ms(1_000, 10_000);

    @Test
    void shouldReportTheLongestOfShortOutages() {
        assertThat(of(ms(1_000, 1_200), ms(7_000, 7_300))).isEqualTo(new Disruption(300, 300, true));
    }

    @Test
    void shouldBeginWhenTheFaultTakesEffect() {
        assertThat(of(ms(1_000, 1_100), ms(4_000, 6_000))).isEqualTo(new Disruption(2_000, 2_000, true));
    }

    @Test
    void shouldNotCountTheTimeBeforeTheInjection() {
        assertThat(of(ms(0, 900), ms(500, 2_000))).isEqualTo(new Disruption(1_000, 1_000, true));
    }

    @Test
    void shouldLastUntilTheServiceStays() {
        assertThat(of(ms(1_000, 2_000), ms(5_000, 5_600))).isEqualTo(new Disruption(4_600, 4_600, true));
    }

    @Test
    void shouldNotBeServingDuringOrJustAfterAnOutage() {
        assertThat(of(ms(9_800, 10_000)).isServing()).isFalse();
        assertThat(of(ms(8_000, 9_000)).isServing()).isFalse();
    }

    @Test
    void shouldReportTheMachinesStallsSeparately() {
        assertThat(Disruption.of(List.of(ms(1_000, 5_000)), FAULT, span -> span.lengthNs() / 2))
            .isEqualTo(new Disruption(2_000, 4_000, true));
    }

    private static Disruption of(final TimeSpan... outages) {
        return Disruption.of(List.of(outages), FAULT, TimeSpan::lengthNs);
    }

    private static TimeSpan ms(final long from, final long to) {
        return new TimeSpan(TimeUnit.MILLISECONDS.toNanos(from), TimeUnit.MILLISECONDS.toNanos(to));
    }
}
