package io.everbook.site.protocol;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class SourcesTest {
    private static final int SELF = 9;
    private static final long MS = 1_000_000;

    private final Peers peers = new Peers();
    private Sources sources = new Sources(peers, SELF, 0, List.of());
    private long nowNs = 1_000 * MS;

    @Test
    void shouldTakeTheNearestMemberAndStayUnlessAnotherIsClearlyNearer() {
        hear(0, 0, 100, 80);
        hear(1, 0, 100, 70);
        hear(3, 1, 100, 1);
        assertThat(choose(Beacon.NONE)).isEqualTo(1);
        assertThat(choose(0)).isZero();
        hear(2, 0, 100, 10);
        assertThat(choose(0)).isEqualTo(2);
        sources = new Sources(peers, SELF, 0, List.of(3));
        assertThat(choose(2)).isEqualTo(3);
    }

    @Test
    void shouldLeaveOneThatIsSilentAvoidedOrFallsBehind() {
        hear(0, 0, 100, 1);
        nowNs += 401 * MS;
        hear(1, 0, 100, 80);
        assertThat(choose(0)).isEqualTo(1);
        sources.avoid(1, nowNs + MS);
        assertThat(choose(1)).isEqualTo(Beacon.NONE);
        for (final int chosen : List.of(0, 1)) {
            nowNs += 1_001 * MS;
            hear(0, 0, 100, 1);
            hear(1, 0, 200, 80);
            assertThat(choose(0)).isEqualTo(chosen);
        }
    }

    @Test
    void shouldTakeTheLastRecordsOfAMemberThatHandsOverThoughAStandbyStillSeemsLive() {
        hear(0, Beacon.NONE, 120, 80);
        hear(3, 1, 100, 1);
        assertThat(choose(0)).isZero();
        assertThat(choose(Beacon.NONE)).isEqualTo(3);
        assertThat(sources.choose(0, answering(), 120, nowNs).site()).isEqualTo(3);
    }

    @Test
    void shouldLeaveAMemberThatIsCutOffWhileTheOthersGoOnThoughItHasRecordsLeft() {
        for (final int chosen : List.of(0, 1)) {
            nowNs += 1_001 * MS;
            hear(0, Beacon.NONE, 120, 1);
            hear(1, 0, 200, 80);
            assertThat(choose(0)).isEqualTo(chosen);
        }
    }

    @Test
    void shouldCopyFromWhoHoldsMostWhereNobodyLeads() {
        hear(0, Beacon.NONE, 100, 1);
        hear(1, Beacon.NONE, 110, 1);
        hear(3, Beacon.NONE, 120, 80);
        assertThat(choose(0)).isEqualTo(3);
    }

    @Test
    void shouldNeverTakeAnotherEngineOrItsOwnFollower() {
        peers.put(beacon(2, 0, 200, 1L << 32, Beacon.NONE), true, 0, 0, nowNs);
        peers.put(beacon(3, 2, 100, 0, SELF), true, 0, 0, nowNs);

        assertThat(choose(Beacon.NONE)).isEqualTo(Beacon.NONE);
    }

    @Test
    void shouldChangeOnlyForASiteThatIsAQuarterAnd20MsNearer() {
        hear(0, 0, 100, 40);
        hear(1, 0, 100, 80);
        hear(2, 0, 100, 40);
        assertThat(choose(Beacon.NONE)).as("the first of equals").isZero();

        sources.avoid(0, nowNs + 1);
        assertThat(choose(1)).isEqualTo(1);
        nowNs++;
        hear(0, 0, 100, 39);
        assertThat(choose(1)).isZero();
    }

    @Test
    void shouldPreferAFollowerToALeaderThatIsEquallyNear() {
        peers.put(new ScriptedPeer(0, History.FIRST, 100).leads().beacon(), true, 0, nowNs - MS, nowNs);
        hear(1, 0, 100, 1);

        assertThat(choose(Beacon.NONE)).isEqualTo(1);
    }

    @Test
    void shouldTakeEightHopsForACycleOfStandbys() {
        assertThat(sources.isLive(beacon(1, 7, 100, 0, 0))).isTrue();
        assertThat(sources.isLive(beacon(1, 8, 100, 0, 0))).isFalse();
    }

    @Test
    void shouldStayWithASourceWithoutALeaderWhileNoSiteHoldsMore() {
        hear(0, Beacon.NONE, 100, 1);

        assertThat(choose(0)).isZero();
    }

    @Test
    void shouldLetASourceLagForMoreThanASecond() {
        for (final long stepNs : List.of(5_000 * MS, 0L, 1_000 * MS, 1L)) {
            nowNs += stepNs;
            hear(0, 0, 100, 1);
            hear(1, 0, 200, 80);
            assertThat(choose(0)).isEqualTo(stepNs == 1 ? 1 : 0);
        }
    }

    private void hear(final int site, final int hops, final long sequence, final long roundTripMs) {
        peers.put(beacon(site, hops, sequence, 0, Beacon.NONE), true, 0, nowNs - roundTripMs * MS, nowNs);
    }

    private static Beacon beacon(
        final int site, final int hops, final long sequence, final long agreement, final int source) {
        return new Beacon(site, History.FIRST, new SiteIds.Version(0, 0), agreement,
            new Beacon.Position(new RecordId(sequence, 0), LogPosition.START, 0, LogPosition.START, LogPosition.START,
                RecordId.NONE), Beacon.FOLLOWER, hops,
            Beacon.NONE, new Beacon.Want(source, 0, 0, 0), 0, Beacon.Recovery.ofOlderBuild(false),
            Beacon.Right.NOTHING, Beacon.Clock.UNKNOWN, Map.of());
    }

    private List<Beacon> answering() {
        return Stream.of(peers.all()).filter(each -> each.isRecent(nowNs)).map(Peers.Received::beacon).toList();
    }

    private int choose(final int present) {
        final Beacon source = sources.choose(present, answering(), 100, nowNs);
        return source == null ? Beacon.NONE : source.site();
    }
}
