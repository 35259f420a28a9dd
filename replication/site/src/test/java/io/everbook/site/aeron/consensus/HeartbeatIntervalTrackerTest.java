package io.everbook.site.aeron.consensus;

import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

/** This site is member 0 of three. */
class HeartbeatIntervalTrackerTest {
    private static final long MS = 1_000_000;

    private final FakeConductor conductor = new FakeConductor(0);
    private final AdaptiveTimeouts timeouts = new AdaptiveTimeouts(SiteTimers.of(Map.of()), Log.to(System.err));
    private final HeartbeatIntervalTracker hearing = new HeartbeatIntervalTracker(conductor.members(0), timeouts);
    private long nowNs = System.currentTimeMillis() * MS;

    @BeforeEach
    void followMember1() {
        conductor.leader(1);
        hearLeader(0);
        hearLeader(15);
    }

    @Test
    void shouldLearnFromALeaderThatWasSilentAndSpeaksAgain() {
        hearLeader(80);

        assertThat(limitMs()).isEqualTo(300);
    }

    @Test
    void shouldLearnFromAReplacedLeaderThatCanvasses() {
        canvass(1, 230);

        assertThat(limitMs()).isEqualTo(1_000);
    }

    @Test
    void shouldLearnNothingFromTheElectionAfterAKill() {
        canvass(2, 205);
        canvass(2, 5);
        canvass(2, 150);
        conductor.leader(2);
        hearLeader(150);
        hearLeader(15);

        assertThat(limitMs()).isEqualTo(200);
    }

    @Test
    void shouldLearnNothingFromANewLeaderThatOpensItsLog() {
        hearing.countFrom(nowNs + 400 * MS);
        conductor.timeOfLastLogUpdateNs = nowNs + 400 * MS;
        hearing.listen(true, false);
        hearLeader(150);
        hearLeader(200);
        assertThat(limitMs()).isEqualTo(200);

        hearLeader(80);
        assertThat(limitMs()).isEqualTo(300);
    }

    @Test
    void shouldLearnNothingFromALeaderThatIsStartedAgain() {
        canvass(1, 2_100);

        assertThat(limitMs()).isEqualTo(200);
    }

    @Test
    void shouldLearnAsALeaderFromFollowersThatWereSilent() {
        conductor.leader(0);
        hearFollower(0);
        hearFollower(15);
        hearFollower(120);

        assertThat(limitMs()).isEqualTo(500);
    }

    @Test
    void shouldLearnNothingFromAFollowerThatReturnsUntilItHasCaughtUp() {
        conductor.leader(0);
        for (final int ms : new int[] {0, 15, 5_000, 1_900, 1_900, 1_900, 1_900, 1_900, 490}) {
            hearFollower(ms);
        }
        assertThat(limitMs()).isEqualTo(200);

        hearFollower(80);
        assertThat(limitMs()).isEqualTo(300);
    }

    private void hearFollower(final long afterMs) {
        nowNs += afterMs * MS;
        conductor.activeMembers[2].timeOfLastAppendPositionNs(nowNs);
        hearing.listen(true, true);
    }

    private void hearLeader(final long afterMs) {
        nowNs += afterMs * MS;
        conductor.timeOfLastLogUpdateNs = nowNs;
        hearing.listen(true, false);
    }

    private void canvass(final int member, final long afterMs) {
        nowNs += afterMs * MS;
        hearing.listen(false, false);
        conductor.activeMembers[member].timeOfLastAppendPositionNs(nowNs);
        hearing.listen(false, false);
    }

    private long limitMs() {
        return timeouts.inForce().heartbeatTimeoutNs() / MS;
    }
}
