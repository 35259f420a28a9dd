package io.everbook.site.aeron.consensus;

import io.everbook.site.SiteTimers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class ProbeResultsTest {
    private static final long MS = 1_000_000;
    private static final long HEARTBEAT_NS = 1_000 * MS;

    private final SiteTimers timers = SiteTimers.of(Map.of());
    private ProbeResults results = ProbeResults.accepted(0);

    @Test
    void shouldShowALossAtTheFirstRefusal() {
        assertThat(showLossAfter(25)).isFalse();
        fail(1, 25, true);

        assertThat(showLossAfter(26)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5, 100, true", "5, 99, false", "4, 199, false"})
    void shouldShowALossAfterFiveTimeoutsAndHalfTheHeartbeatTimeout(
        final int timeouts, final long lateMs, final boolean isLost) {
        fail(timeouts, 25, false);

        assertThat(showLossAfter(lateMs)).isEqualTo(isLost);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldShowNothingIfProbesFailedWhileHeartbeatsStillArrived(final boolean areRefused) {
        fail(1, -500, areRefused);
        fail(20, 25, areRefused);

        assertThat(showLossAfter(199)).isFalse();
    }

    @Test
    void shouldIgnoreTheTimeoutsOfProbesThatWereSentBeforeAnAcceptedOne() {
        results = ProbeResults.accepted(HEARTBEAT_NS + 90 * MS);
        fail(10, 25, false);

        assertThat(showLossAfter(199)).isFalse();
    }

    private void fail(final int probes, final long firstAfterMs, final boolean isRefused) {
        for (int i = 0; i < probes; i++) {
            results = results.failed(HEARTBEAT_NS + (firstAfterMs + 4L * i) * MS, isRefused);
        }
    }

    private boolean showLossAfter(final long lateMs) {
        return results.showLoss(HEARTBEAT_NS, HEARTBEAT_NS + lateMs * MS, timers);
    }
}
