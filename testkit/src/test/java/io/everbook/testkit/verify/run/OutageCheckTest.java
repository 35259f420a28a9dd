package io.everbook.testkit.verify.run;

import io.everbook.testkit.measure.TimeSpan;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;
import io.everbook.testkit.verify.fault.FaultKind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class OutageCheckTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private final long startNs = System.nanoTime();
    private final Majority majority = new Majority();
    private final Tally tally = new Tally();
    private long standstillMs;
    private FaultKind kind = FaultKind.LOST_ROUTE;

    @Test
    void shouldFindTheSilenceThatOneSiteCostTheOthers() {
        majorityUntil(10_000);
        final OutageCheck check = check(550, 2_000);

        assertThat(tally.violated(Invariant.I28)).isEqualTo(1);
        assertThat(tally.incorrect(Invariant.I28)).isZero();
        assertThat(check.longestMs()).isEqualTo(2_000);
        assertThat(check.longestMsByKind()).containsExactly(Map.entry("lost-route", 2_000L));
    }

    @Test
    void shouldAllowHalfAsMuchAgainAsTheTimersPromise() {
        majorityUntil(10_000);
        check(2_200, 3_000);

        assertThat(tally.checked(Invariant.I28)).isEqualTo(2);
        assertThat(tally.violated(Invariant.I28)).isZero();
    }

    @Test
    void shouldAllowThreeSecondsForAPartialFault() {
        kind = FaultKind.STALLED_DISK;
        majorityUntil(10_000);
        check(550, 2_900);
        assertThat(tally.violated(Invariant.I28)).isZero();

        check(550, 3_100);
        assertThat(tally.violated(Invariant.I28)).isEqualTo(1);
    }

    @Test
    void shouldNotCountWhatFellSilentForWantOfAMajority() {
        majorityUntil(1_100);
        check(550, 5_000);

        assertThat(tally.violated(Invariant.I28)).isZero();
    }

    @Test
    void shouldNotCountWhatTheMachineStoodStill() {
        majorityUntil(10_000);
        standstillMs = 600;
        check(550, 2_000);

        assertThat(tally.checked(Invariant.I28)).isEqualTo(2);
        assertThat(tally.violated(Invariant.I28)).isZero();
    }

    /** A fault that strikes at once and isn't over, and a silence a second later. */
    private OutageCheck check(final long promisedMs, final long silenceMs) {
        final long fromNs = startNs + 1_000 * MS;
        final TimeSpan silence = new TimeSpan(fromNs, fromNs + silenceMs * MS);
        final OutageBounds promised = new OutageBounds();
        promised.sample(startNs, promisedMs);
        promised.sample(silence.toNs(), 0);
        final OutageCheck check = new OutageCheck(
            List.of(silence), majority, promised, part -> part.lengthNs() - standstillMs * MS);
        check.check(List.of(
            new FaultRecord(kind, "one", 0, false, new LogWindow(Map.of(), Map::of))), tally);
        return check;
    }

    private void majorityUntil(final long ms) {
        majority.sample(startNs, 3, 3);
        majority.sample(startNs + ms * MS, 2, 3);
        majority.sample(startNs + ms * MS + 1, 1, 3);
    }
}
