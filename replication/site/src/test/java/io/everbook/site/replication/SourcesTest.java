package io.everbook.site.replication;

import io.everbook.site.generation.Generation;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class SourcesTest {
    private static final Beacon.Muster IDLE = new Beacon.Muster(0, 0);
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
        assertThat(sources.choose(0, Generation.FIRST, 120, nowNs).site()).isEqualTo(3);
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
    void shouldNeverTakeASupersededSiteAnotherGenerationAnotherEngineOrItsOwnFollower() {
        final Beacon.Want none = Beacon.Want.NOTHING;
        List.of(new Beacon(0, Generation.FIRST, 200, 0, Beacon.SUPERSEDED, 0, 0, 0, none, IDLE),
                new Beacon(1, Generation.planned(35, 8, 0, 0), 200, 0, 1, 0, 0, 0, none, IDLE),
                new Beacon(2, Generation.FIRST, 200, 0, 1, 0, 0, 1L << 32, none, IDLE),
                new Beacon(3, Generation.FIRST, 100, 0, Beacon.STANDBY, 2, 0, 0, new Beacon.Want(SELF, 1, 0, 0),
                    IDLE))
            .forEach(beacon -> peers.put(beacon, 0, 0, nowNs));

        assertThat(choose(Beacon.NONE)).isEqualTo(Beacon.NONE);
        assertThat(sources.differing(nowNs).site()).isEqualTo(2);
    }

    private void hear(final int site, final int hops, final long sequence, final long roundTripMs) {
        peers.put(new Beacon(site, Generation.FIRST, sequence, 0, 1, hops, Beacon.NONE, 0, Beacon.Want.NOTHING, IDLE),
            0, nowNs - roundTripMs * MS, nowNs);
    }

    private int choose(final int present) {
        final Beacon source = sources.choose(present, Generation.FIRST, 100, nowNs);
        return source == null ? Beacon.NONE : source.site();
    }
}
