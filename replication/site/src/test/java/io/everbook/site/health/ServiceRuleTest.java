package io.everbook.site.health;

import io.everbook.site.SiteTimers;
import io.everbook.site.health.ServiceRule.Role;
import io.everbook.site.health.ServiceRule.Sample;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.function.LongFunction;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceRuleTest {
    private static final long MS = 1_000_000;
    private static final long NEVER = -1;
    private static final SiteTimers TIMERS = SiteTimers.of(Map.of());
    private static final Sample IDLE = new Sample(Role.LEADER, 0, false, false, false);
    private static final Sample STALLED = new Sample(Role.LEADER, 0, true, false, false);
    private static final Sample WINNING = new Sample(Role.WINNER, 0, false, false, false);
    private static final Sample CUT_OFF = new Sample(Role.LEADER, 0, false, false, true);
    private static final Sample ELECTING = new Sample(Role.NONE, 0, true, false, true);
    private static final Sample FOLLOWING = new Sample(Role.FOLLOWER, 0, true, false, true);

    private SiteTimers timers = TIMERS;
    private ServiceRule rule = new ServiceRule();

    @BeforeEach
    void serve() {
        assertThat(failsAfterMs(IDLE, 1_000)).isEqualTo(NEVER);
    }

    @Test
    void shouldStepAsideOnceAfterTheServiceTimeout() {
        assertThat(failsAfterMs(STALLED, 5_000)).isEqualTo(601);
        assertThat(failsAfterMs(STALLED, 5_000)).isEqualTo(NEVER);
        assertThat(rule.isSteppingAside(TIMERS)).as("while it still leads").isTrue();

        failsAfterMs(ELECTING, 1);
        assertThat(rule.isSteppingAside(TIMERS)).isFalse();
    }

    @Test
    void shouldKeepALeaderThatWorksThroughABacklog() {
        assertThat(failsAfterMs(ms -> new Sample(Role.LEADER, ms / 590, true, false, false), 60_000)).isEqualTo(NEVER);
    }

    @Test
    void shouldNotJudgeAMemberThatDoesNotLead() {
        assertThat(failsAfterMs(FOLLOWING, 60_000)).isEqualTo(NEVER);
        assertThat(failsAfterMs(ELECTING, 60_000)).isEqualTo(NEVER);
    }

    @Test
    void shouldGiveAWinnerMoreTimeAndMostAfterAStart() {
        assertThat(failsAfterMs(WINNING, 5_000)).isEqualTo(1_121);

        rule = new ServiceRule();
        failsAfterMs(ELECTING, 1);
        assertThat(failsAfterMs(WINNING, 5_000)).isEqualTo(4_021);
    }

    @Test
    void shouldAllowItsClientsThePausesThatItAllowsTheMembers() {
        timers = TIMERS.widened(3);

        assertThat(failsAfterMs(CUT_OFF, 600)).isEqualTo(NEVER);
        assertThat(failsAfterMs(IDLE, 1)).isEqualTo(NEVER);
        assertThat(failsAfterMs(CUT_OFF, 5_000)).isEqualTo(601);
    }

    @Test
    void shouldStepAsideBeforeItsClientsGiveUpEvenWithTheLongestTimeouts() {
        timers = TIMERS.widened(5);

        assertThat(failsAfterMs(CUT_OFF, 5_000)).isEqualTo(801);
        assertThat(rule.isCutOff()).isTrue();
    }

    @Test
    void shouldReportAnExcusedWaitAndEndItAfterThirtySeconds() {
        final Sample excused = new Sample(Role.LEADER, 0, true, true, false);

        assertThat(failsAfterMs(excused, 10_000)).isEqualTo(NEVER);
        assertThat(rule.unservedNs()).isEqualTo(10_000 * MS);
        assertThat(failsAfterMs(excused, 30_000)).isEqualTo(20_601);
    }

    @Test
    void shouldStayAsideTwiceAsLongAfterEachFailureUntilAnHourIsCalm() {
        for (final long seconds : new long[] {10, 20, 40, 80, 160, 320, 640, 640}) {
            assertThat(failsAfterMs(WINNING, 5_000)).isEqualTo(1_121);
            assertThat(rule.asideNs()).isEqualTo(seconds * 1_000 * MS);
            failsAfterMs(FOLLOWING, 1);
        }
        failsAfterMs(FOLLOWING, 3_600_000);
        assertThat(rule.asideNs()).isZero();

        failsAfterMs(WINNING, 5_000);
        assertThat(rule.asideNs()).isEqualTo(10_000 * MS);
    }

    @Test
    void shouldDoubleTheTimeoutOfAMemberThatNobodyReplaces() {
        for (final long ms : new long[] {1_121, 2_241, 4_481}) {
            assertThat(failsAfterMs(WINNING, 5_000)).isEqualTo(ms);
            failsAfterMs(ELECTING, 1);
        }
        failsAfterMs(IDLE, 61_000);

        assertThat(failsAfterMs(STALLED, 5_000)).isEqualTo(601);
    }

    private long failsAfterMs(final Sample sample, final long limitMs) {
        return failsAfterMs(ms -> sample, limitMs);
    }

    private long failsAfterMs(final LongFunction<Sample> samples, final long limitMs) {
        for (long ms = 1; ms <= limitMs; ms++) {
            if (rule.evaluate(samples.apply(ms), MS, timers)) {
                return ms;
            }
        }
        return NEVER;
    }
}
