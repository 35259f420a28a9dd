package io.everbook.site.health;

import org.junit.jupiter.api.Test;

import java.util.function.LongUnaryOperator;

import static org.assertj.core.api.Assertions.assertThat;

class MemberLagTest {
    private static final long MS = 1_000_000;
    private static final long RECORDS_PER_MS = 500;

    private final MemberLag lag = new MemberLag();
    private long nowMs;
    private int changes;

    @Test
    void shouldNotCountTheRecordsOfAFewRetransmissionsUnderFullLoad() {
        run(60_000, ms -> 300);

        assertThat(changes).isZero();
    }

    @Test
    void shouldShowNoLagOnAnIdleExchange() {
        lag.onLeader(7, 0);
        lag.onApplied(7, 3_600_000 * MS);

        assertThat(lag.lagNs()).isZero();
        assertThat(lag.isLagging()).isFalse();
    }

    @Test
    void shouldReportAMemberThatFallsEverFurtherBehind() {
        run(32_000, ms -> ms / 4);

        assertThat(lag.isLagging()).isTrue();
        assertThat(lag.lagNs()).isBetween(7_000 * MS, 8_000 * MS);
        assertThat(changes).isOne();
    }

    @Test
    void shouldNotFlapAroundTheLimitAndRecoverWellBelowIt() {
        run(60_000, ms -> ms / 5_000 % 2 == 0 ? 1_200 : 700);
        assertThat(changes).isOne();

        run(2_000, ms -> 100);
        assertThat(lag.isLagging()).isTrue();
        run(2_000, ms -> 100);
        assertThat(lag.isLagging()).isFalse();
    }

    @Test
    void shouldTakeAnElectionForNeitherLagNorRecovery() {
        lag.onLeader(7, 0);
        lag.onElection(5_000 * MS);
        lag.onApplied(6, 5_001 * MS);
        assertThat(lag.isLagging()).isFalse();

        lag.onLeader(7, 6_000 * MS);
        lag.onApplied(6, 8_000 * MS);
        lag.onElection(20_000 * MS);
        lag.onApplied(6, 20_001 * MS);
        assertThat(lag.isLagging()).isTrue();
    }

    private void run(final long durationMs, final LongUnaryOperator behindMs) {
        for (final long endMs = nowMs + durationMs; nowMs < endMs; nowMs += 10) {
            if (nowMs % 1_000 == 0) {
                lag.onLeader(nowMs * RECORDS_PER_MS, nowMs * MS);
            }
            final boolean was = lag.isLagging();
            lag.onApplied((nowMs - behindMs.applyAsLong(nowMs)) * RECORDS_PER_MS, nowMs * MS);
            changes += was == lag.isLagging() ? 0 : 1;
        }
    }
}
