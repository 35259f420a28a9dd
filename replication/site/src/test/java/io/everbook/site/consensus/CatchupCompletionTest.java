package io.everbook.site.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.site.driver.CatchupEndpoint;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class CatchupCompletionTest {
    private static final long LOG = 100 << 20;
    private static final long HEARD_NS = TimeUnit.DAYS.toNanos(1);
    private static final int REPLAY = 7;

    private final FakeConductor conductor = new FakeConductor(0);
    private final ClusterMember returning = conductor.activeMembers[1];
    private final CatchupCompletion catchup = new CatchupCompletion(conductor.members(0));

    CatchupCompletionTest() {
        conductor.activeMembers[0].logPosition(LOG);
        returning.catchupReplaySessionId(REPLAY).timeOfLastAppendPositionNs(HEARD_NS);
    }

    @Test
    void shouldEndTheCatchUpOfWhoIsNearAndCountForACommitOnlyWhatItHolds() {
        returning.logPosition(LOG - 1_000);
        apply(HEARD_NS);
        assertThat(returning.catchupReplaySessionId()).isEqualTo(REPLAY);

        hearLater();
        apply(returning.timeOfLastAppendPositionNs());
        assertThat(returning.catchupReplaySessionId()).isEqualTo(-1);
        assertThat(returning.logPosition()).isEqualTo(LOG - 1_000);
    }

    @Test
    void shouldWaitForWhoIsFarBehindOrAway() {
        returning.logPosition(LOG - CatchupEndpoint.NEAR);
        apply(HEARD_NS);
        hearLater();
        apply(returning.timeOfLastAppendPositionNs());
        returning.logPosition(LOG - 1_000);
        apply(returning.timeOfLastAppendPositionNs() + TimeUnit.SECONDS.toNanos(1));
        apply(returning.timeOfLastAppendPositionNs() + TimeUnit.SECONDS.toNanos(2));

        assertThat(returning.catchupReplaySessionId()).isEqualTo(REPLAY);
    }

    @Test
    void shouldEndTheCatchUpOfADistantMemberWhoseReportsAreARoundTripOld() {
        final long roundTripNs = TimeUnit.MILLISECONDS.toNanos(150);
        final long bytesPerRoundTrip = 4 * CatchupEndpoint.NEAR;
        for (int i = 0; i < 10; i++) {
            final long nowNs = HEARD_NS + i * roundTripNs;
            conductor.activeMembers[0].logPosition(LOG + i * bytesPerRoundTrip);
            returning.logPosition(LOG + (i - 1) * bytesPerRoundTrip).timeOfLastAppendPositionNs(nowNs - roundTripNs);
            catchup.apply(nowNs, member -> roundTripNs);
        }

        assertThat(returning.catchupReplaySessionId()).isEqualTo(-1);
    }

    private void apply(final long nowNs) {
        catchup.apply(nowNs, member -> 0);
    }

    private void hearLater() {
        returning.timeOfLastAppendPositionNs(returning.timeOfLastAppendPositionNs() + TimeUnit.SECONDS.toNanos(1));
    }
}
