package io.everbook.site.consensus;

import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import io.everbook.site.metrics.StatusMetrics;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class AdaptiveTimeoutsTest {
    private static final long MS = 1_000_000;
    private static final long MINUTE = 60_000 * MS;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final AdaptiveTimeouts fit = fit(TimerProfile.AUTO);
    private long nowNs = System.currentTimeMillis() * MS;

    @ParameterizedTest
    @CsvSource({"20, 200", "66, 200", "70, 300", "110, 500", "170, 1000", "990, 1000"})
    void shouldWidenAtOnceByAsManyStepsAsTheSilenceOfALivingMemberTakes(final long silentMs, final long limitMs) {
        fit.onSilence(silentMs * MS, nowNs);

        assertThat(limitMs()).isEqualTo(limitMs);
    }

    @Test
    void shouldSayOnceWhatItWidensAndWhy() {
        fit.onSilence(110 * MS, nowNs);
        fit.onSilence(105 * MS, nowNs);

        assertThat(said.toString().lines()).containsExactly("WARN a live member sent no heartbeat for 110 ms: "
            + "the heartbeat timeout is now 500 ms (was 200 ms)");
    }

    @Test
    void shouldGoBackAfterACalmTimeAndWaitTwiceAsLongAfterARelapse() {
        fit.onSilence(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(1);
        fit.onSilence(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(2);
        nowNs += 3 * MINUTE;
        fit.onSilence(80 * MS, nowNs);
        assertThat(minutesUntil(200)).isEqualTo(1);
    }

    @Test
    void shouldStayWideWhileSilencesAskForIt() {
        fit.onSilence(80 * MS, nowNs);
        for (int minute = 0; minute < 10; minute++) {
            nowNs += MINUTE;
            fit.onSilence(70 * MS, nowNs);
            fit.onTime(nowNs);
            assertThat(limitMs()).isEqualTo(300);
        }
    }

    @Test
    void shouldTakeWhatAPeerFoundAndNotTellItAsItsOwn() {
        fit.told(500);

        assertThat(limitMs()).isEqualTo(500);
        assertThat(figures()).containsEntry("silenceLimitMs", 500L).containsEntry("promisedGapMs", 680L)
            .containsEntry(AdaptiveTimeouts.FOUND, 200L);
        fit.told(200);
        assertThat(limitMs()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"LAN, 200", "METRO, 300", "WAN, 1000"})
    void shouldKeepTheLimitsOfAFixedProfile(final TimerProfile profile, final long limitMs) {
        final AdaptiveTimeouts fixed = fit(profile);
        fixed.onSilence(limitMs * MS, nowNs);
        fixed.told(1_000);

        assertThat(fixed.inForce().heartbeatTimeoutNs()).isEqualTo(limitMs * MS);
        assertThat(said.toString()).isEmpty();
    }

    private Map<String, Long> figures() {
        final StatusMetrics figures = new StatusMetrics();
        fit.addTo(figures);
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        return StatusMetrics.decode(message, 0, figures.encode(message, 0));
    }

    private AdaptiveTimeouts fit(final TimerProfile profile) {
        return new AdaptiveTimeouts(SiteTimers.of(profile, Map.of()), Log.to(new PrintStream(said)));
    }

    private long minutesUntil(final long limitMs) {
        for (int minutes = 1; minutes < 100; minutes++) {
            nowNs += MINUTE;
            fit.onTime(nowNs);
            if (limitMs() == limitMs) {
                return minutes;
            }
        }
        return -1;
    }

    private long limitMs() {
        return fit.inForce().heartbeatTimeoutNs() / MS;
    }
}
