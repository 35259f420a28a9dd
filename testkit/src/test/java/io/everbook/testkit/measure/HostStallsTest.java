package io.everbook.testkit.measure;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class HostStallsTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldLeaveOutShortStandstills() {
        assertThat(running(span(0, 1_000), span(100, 150), span(300, 400), span(990, 1_100))).isEqualTo(840);
    }

    @Test
    void shouldBeginAgainAfterALongOne() {
        assertThat(running(span(0, 1_000), span(100, 150), span(300, 500), span(600, 650))).isEqualTo(450);
        assertThat(running(span(0, 1_000), span(900, 1_500))).isEqualTo(900);
        assertThat(running(span(0, 1_000), span(-100, 1_500))).isZero();
    }

    private static long running(final TimeSpan time, final TimeSpan... standstills) {
        return HostStalls.runningNs(List.of(standstills), time) / MS;
    }

    private static TimeSpan span(final long fromMs, final long toMs) {
        return new TimeSpan(fromMs * MS, toMs * MS);
    }
}
