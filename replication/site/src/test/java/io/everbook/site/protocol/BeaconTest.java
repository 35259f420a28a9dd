package io.everbook.site.protocol;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Consumer;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.MS;
import static io.everbook.site.protocol.ScriptedSite.moved;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

class BeaconTest {
    private final Peers peers = new Peers();

    @Test
    void shouldBeSentAtOnceIfOtherSitesWaitForTheChange() {
        assertThat(peer().beacon().isNewsAfter(null)).isTrue();
        assertThat(peer().holds(30).beacon().isNewsAfter(peer().beacon())).isFalse();
        assertThat(List.<Consumer<ScriptedPeer>>of(peer -> peer.in(moved(FIRST, 0, 1, 5)), peer -> peer.hops = 0,
            peer -> peer.want = new Beacon.Want(0, 1, 0, 0), peer -> peer.role = Beacon.LEADER, peer -> peer.leader = 0,
            peer -> peer.called = 1, peer -> peer.synced = 1, peer -> peer.promise = 1,
            peer -> peer.right = new Beacon.Right(1, false))).allSatisfy(change -> {
                final ScriptedPeer changed = peer();
                change.accept(changed);
                assertThat(changed.beacon().isNewsAfter(peer().beacon())).isTrue();
            });
    }

    @Test
    void shouldFeedASiteThatAsksItAndIsInItsGenerationOrJustBeforeItsMigration() {
        final ScriptedPeer standby = new ScriptedPeer(3, FIRST, 5);
        assertThat(peer().beacon().feeds(standby.beacon())).isFalse();

        standby.want = new Beacon.Want(1, 1, 5, 0);
        final ScriptedPeer source = peer();
        assertThat(source.beacon().feeds(standby.beacon())).isTrue();
        assertThat(source.in(promoted(FIRST, 1, 2, 9, 7)).beacon().feeds(standby.beacon())).isFalse();
        source.in(moved(History.FIRST.withExchangeId(7), 1, 2, 9));
        assertThat(source.beacon().feeds(standby.beacon())).isFalse();
        assertThat(source.in(moved(FIRST, 1, 2, 9)).beacon().feeds(standby.beacon())).isTrue();
        source.role = Beacon.SUPERSEDED;
        assertThat(source.beacon().feeds(standby.beacon())).isFalse();
        assertThat(source.in(FIRST).beacon().feeds(standby.beacon())).isFalse();
    }

    @Test
    void shouldLetARoundTripShrinkAtOnceAndGrowSlowly() {
        assertThat(receive(0)).as("no echo").containsExactly(1_000L, 1_000L);
        assertThat(receive(9_900)).containsExactly(100L, 100L);
        assertThat(receive(9_580)).containsExactly(110L, 420L);
        assertThat(receive(10_001)).as("an echo from the future").containsExactly(110L, 1_000L);
        assertThat(receive(1_000)).as("a sample counts as two seconds at most").containsExactly(169L, 9_000L);
        assertThat(receive(10_000)).containsExactly(0L, 0L);
    }

    @Test
    void shouldTakeOnlyALastingDelayForDistance() {
        assertThat(peers.roundTripNs(1)).isZero();
        for (long second = 1; second <= 60; second++) {
            final long nowNs = second * 1_000 * MS;
            peers.put(peer().beacon(), true, 0, nowNs - (second <= 15 ? 12 : 400) * MS, nowNs);

            assertThat(peers.roundTripNs(1)).as("second %d", second).isEqualTo((second <= 30 ? 12 : 400) * MS);
        }
    }

    @Test
    void shouldKeepTheLatestBeaconOfASiteUnderEachListAndCallItRecentFor400Ms() {
        for (final boolean isListed : List.of(false, true, false)) {
            peers.put(peer().beacon(), isListed, 0, 0, 5 * MS);
        }

        assertThat(peers.all()).extracting(Peers.Received::isListed).containsExactly(false, true);
        assertThat(peers.of(1).isListed()).isTrue();
        assertThat(peers.of(1).isRecent(404 * MS)).isTrue();
        assertThat(peers.of(1).isRecent(405 * MS)).isFalse();
    }

    @Test
    void shouldTakeAnOlderBuildForIntactAndNeverForPartOfARecovery() {
        assertThat(Beacon.Recovery.ofOlderBuild(false)).isEqualTo(peer().beacon().recovery());
    }

    @ParameterizedTest
    @CsvSource({"-1, UNKNOWN", "0, STARTING", "5, SUPERSEDED", "6, UNKNOWN"})
    void shouldNameTheRolesThatItKnows(final int role, final String name) {
        assertThat(Beacon.roleName(role)).isEqualTo(name);
    }

    /** Returns the round trip and the delay, in milliseconds. */
    private List<Long> receive(final long echoMs) {
        peers.put(peer().beacon(), true, 0, echoMs * MS, 10_000 * MS);
        return List.of(peers.of(1).roundTripNs() / MS, peers.of(1).delayNs() / MS);
    }

    private static ScriptedPeer peer() {
        return new ScriptedPeer(1, FIRST, ScriptedSite.RECORDS);
    }
}
