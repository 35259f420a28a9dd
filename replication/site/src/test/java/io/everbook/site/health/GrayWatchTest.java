package io.everbook.site.health;

import io.everbook.logging.Log;
import io.everbook.site.GrayLimits;
import io.everbook.site.SiteTimers;
import io.everbook.site.TimerProfile;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class GrayWatchTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final GrayWatch watch = watch(TimerProfile.LAN);
    private long nowNs = System.nanoTime();

    @Test
    void shouldHandOverAfterFiveSecondsWithPausesAndNotAgainForTheInterval() {
        for (int second = 0; second < 4; second++) {
            assertThat(judge(true, 120)).isFalse();
        }
        assertThat(judge(true, 120)).isTrue();
        watch.onSwitchover(nowNs, 2);
        assertThat(said.toString()).contains("hands over to member 2: it paused for 120 ms, gray.pauseMs=100");

        for (int second = 0; second < 59; second++) {
            assertThat(judge(true, 120)).isFalse();
        }
        assertThat(judge(true, 120)).isTrue();
    }

    @Test
    void shouldHandOverWhenCommitsAreSlow() {
        watch.commit(600 * MS);
        assertThat(judge(true, 0)).isFalse();
        watch.commit(400 * MS);
        assertThat(judge(true, 0)).isFalse();
        for (int second = 0; second < 4; second++) {
            watch.commit(600 * MS);
            assertThat(judge(true, 0)).isFalse();
        }
        watch.commit(501 * MS);
        assertThat(judge(true, 0)).isTrue();
    }

    @Test
    void shouldNotBlameTheLeaderForTheDistanceToItsMajority() {
        for (int second = 0; second < 20; second++) {
            watch.commit(1_200 * MS);
            assertThat(watch.evaluate(nowNs += SECOND, true, 0, 300 * MS)).isFalse();
        }
        for (int second = 1; second <= 5; second++) {
            watch.commit(1_701 * MS);
            assertThat(watch.evaluate(nowNs += SECOND, true, 0, 300 * MS)).isEqualTo(second == 5);
        }
    }

    @Test
    void shouldTolerateSafePausesThatAreNotContinuousByDefault() {
        final GrayWatch byDefault =
            new GrayWatch(GrayLimits.DEFAULT, SiteTimers.of(Map.of()), Log.to(new PrintStream(said)));
        for (int second = 0; second < 100; second++) {
            final long pauseNs = second % 5 == 0 ? 0 : TimerProfile.WAN.maxPauseNs();
            byDefault.commit(pauseNs);
            assertThat(byDefault.evaluate(nowNs += SECOND, true, pauseNs, 0)).isFalse();
        }
    }

    @Test
    void shouldReportAFollowerThatKeepsPausing() {
        for (int second = 1; second <= 7; second++) {
            judge(false, 120);
            assertThat(watch.isPausing()).isEqualTo(second >= 5);
        }
        judge(false, 0);
        assertThat(watch.isPausing()).isFalse();
    }

    @Test
    void shouldLeaveOnePauseAndASlowFollowerAlone() {
        assertThat(judge(true, 150)).isFalse();
        assertThat(judge(true, 0)).isFalse();
        assertThat(judge(true, 150)).isFalse();
        assertThat(judge(false, 150)).isFalse();
        assertThat(judge(false, 150)).isFalse();
    }

    @Test
    void shouldWarnOnceAMinuteThatTheTimersAreUnsafeAndNameTheProfileThatIsSafe() {
        nowNs += SECOND;
        watch.evaluate(nowNs, false, 190 * MS, 3 * MS);
        judge(false, 195);

        assertThat(said.toString()).containsOnlyOnce("WARN").contains(
            "this site paused for 190 ms, the limit is 163 ms; timers.profile=METRO is safe");
        nowNs += 61 * SECOND;
        for (int second = 0; second < 5; second++) {
            assertThat(said.toString()).containsOnlyOnce("WARN");
            watch.evaluate(nowNs, false, 0, 80 * MS);
        }
        assertThat(said.toString()).contains(
            "a round trip to a peer took 80 ms, the limit is 6 ms; timers.profile=WAN is safe");
    }

    @Test
    void shouldNotWarnOfWhatTheTimersFitThemselvesTo() {
        nowNs += SECOND;
        watch(TimerProfile.AUTO).evaluate(nowNs, false, 700 * MS, 80 * MS);

        assertThat(said.toString()).isEmpty();
    }

    private GrayWatch watch(final TimerProfile profile) {
        return new GrayWatch(
            new GrayLimits(100, 500, 60_000), SiteTimers.of(profile, Map.of()), Log.to(new PrintStream(said)));
    }

    private boolean judge(final boolean leads, final long pauseMs) {
        nowNs += SECOND;
        assertThat(watch.isDue(nowNs)).isTrue();
        return watch.evaluate(nowNs, leads, pauseMs * MS, 0);
    }
}
