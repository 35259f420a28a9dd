package io.everbook.site.health;

import io.everbook.site.PeerStatus;
import io.everbook.site.state.RoleProbe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** The guard of member 0, whose peer is member 1. */
class HandOverGuardTest {
    private static final long TRADERS = 1;
    private static final long WALLET = 2;
    private static final long NEWCOMER = 4;
    private static final long STANDBY = 8;
    private static final Reach ALL = new Reach(TRADERS | WALLET, STANDBY);
    private static final Reach NO_TRADERS = new Reach(WALLET, STANDBY);
    private static final Reach NO_STANDBY = new Reach(TRADERS | WALLET, 0);
    private static final long STEP_MS = 50;

    private final HandOverGuard guard = new HandOverGuard(0, 0);
    private long nowNs;

    @Test
    void shouldAdmitOnlyATargetThatReachesEveryHostAndStandbyOfTheLeader() {
        run(100, new Reach(TRADERS | WALLET | NEWCOMER, STANDBY), peer(ALL));

        assertThat(guard.admits(peer(ALL), nowNs)).as("a host that has just connected does not count").isTrue();
        assertThat(guard.lacking(peer(NO_TRADERS))).isEqualTo(new Reach(TRADERS, 0));
        assertThat(guard.admits(peer(NO_TRADERS), nowNs)).isFalse();
        assertThat(guard.admits(peer(NO_STANDBY), nowNs)).isFalse();
        assertThat(guard.admits(status(Map.of()), nowNs)).as("an older release").isTrue();
    }

    @Test
    void shouldRequireAHostForAMomentAfterTheLeaderHasLostIt() {
        run(1_000, ALL, peer(NO_TRADERS));
        run(450, NO_TRADERS, peer(NO_TRADERS));
        assertThat(guard.admits(peer(NO_TRADERS), nowNs)).isFalse();

        run(600, NO_TRADERS, peer(NO_TRADERS));
        assertThat(guard.admits(peer(NO_TRADERS), nowNs)).isTrue();
    }

    @Test
    void shouldLeaveAMemberThatHasSteppedAsideToTheOperatorForTenMinutes() {
        final PeerStatus aside = status(Map.of(PeerStatus.ASIDE_MS, 1L));
        run(STEP_MS, ALL, aside);

        assertThat(guard.lacking(aside)).isEqualTo(Reach.NOTHING);
        assertExcludedForTenMinutes();
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR", "FAULT", "RETURN"})
    void shouldHandBackToAPredecessorThatReachesMore(final MoveCause cause) {
        takeOver(cause);

        assertThat(run(450, NO_TRADERS, peer(ALL))).isEqualTo(HandOverGuard.NONE);
        assertThat(guard.awaited()).isOne();
        assertThat(run(100, ALL, peer(ALL))).isEqualTo(HandOverGuard.NONE);
        assertThat(guard.awaited()).isEqualTo(HandOverGuard.NONE);
        assertThat(run(450, NO_STANDBY, peer(ALL))).isEqualTo(HandOverGuard.NONE);
        assertThat(run(150, NO_STANDBY, peer(ALL))).isOne();
    }

    @Test
    void shouldStayUnlessThePredecessorIsKnownToBeStrictlyBetter() {
        takeOver(MoveCause.RETURN);

        assertThat(run(2_000, NO_TRADERS, peer(NO_TRADERS))).isEqualTo(HandOverGuard.NONE);
        assertThat(run(2_000, NO_TRADERS, peer(NO_STANDBY))).isEqualTo(HandOverGuard.NONE);
        assertThat(run(2_000, NO_TRADERS, status(Map.of()))).isEqualTo(HandOverGuard.NONE);
        assertThat(run(2_000, NO_TRADERS, status(Map.of(PeerStatus.ASIDE_MS, 1L,
            PeerStatus.CLIENTS_REACHED, ALL.clients())))).isEqualTo(HandOverGuard.NONE);
    }

    @Test
    void shouldUndoNeitherAnOldHandOverNorAnUndoingNorAnElection() {
        takeOver(MoveCause.RETURN);
        run(30_000, ALL, peer(ALL));
        assertThat(run(2_000, NO_TRADERS, peer(ALL))).isEqualTo(HandOverGuard.NONE);

        takeOver(MoveCause.UNDO);
        assertThat(run(2_000, NO_TRADERS, peer(ALL))).isEqualTo(HandOverGuard.NONE);

        guard.onLeader(1, nowNs);
        assertThat(run(2_000, NO_TRADERS, peer(ALL))).isEqualTo(HandOverGuard.NONE);
    }

    @Test
    void shouldNotRepeatAHandOverThatWasUndoneForTenMinutes() {
        takeOver(MoveCause.UNDO);

        assertExcludedForTenMinutes();
    }

    private void assertExcludedForTenMinutes() {
        assertThat(guard.admits(peer(ALL), nowNs + TimeUnit.SECONDS.toNanos(599))).isFalse();
        assertThat(guard.admits(peer(ALL), nowNs + TimeUnit.SECONDS.toNanos(600))).isTrue();
    }

    private void takeOver(final MoveCause cause) {
        guard.onLeader(1, nowNs);
        guard.onMove(cause, nowNs);
        guard.onLeader(0, nowNs);
    }

    /** Leads for a time, and returns the member to which it would have handed back. */
    private int run(final long ms, final Reach own, final PeerStatus peer) {
        int target = HandOverGuard.NONE;
        for (long passedMs = 0; passedMs < ms; passedMs += STEP_MS) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(STEP_MS);
            guard.onLeader(0, nowNs);
            guard.onReach(own, TRADERS | WALLET, nowNs);
            guard.onStatus(peer, nowNs);
            target = Math.max(target, guard.takeUndo());
        }
        return target;
    }

    private static PeerStatus peer(final Reach reach) {
        return status(
            Map.of(PeerStatus.CLIENTS_REACHED, reach.clients(), PeerStatus.STANDBYS_REACHED, reach.standbys()));
    }

    private static PeerStatus status(final Map<String, Long> figures) {
        return new PeerStatus(
            1, 1, "peer", RoleProbe.FOLLOWER, 0, 9, 0, 1, 0, 0, 0, 0, 1, 1, true, false, 0, "", "", figures);
    }
}
