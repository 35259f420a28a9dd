package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.everbook.site.aeron.driver.CatchupEndpoint;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class CatchupCompletionTest {
    private static final long LOG = 100 << 20;
    private static final long HEARD_NS = TimeUnit.DAYS.toNanos(1);
    private static final int REPLAY = 7;

    private final FakeConductor conductor = new FakeConductor(0);
    private final ClusterMember returning = conductor.activeMembers[1];
    private final ConsensusMembers members = conductor.members(0);
    private final CatchupCompletion catchup = new CatchupCompletion(members);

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

    @Test
    void shouldEndACatchUpThatOnlyTheMemberKnowsOf() {
        returning.catchupReplaySessionId(-1).logPosition(LOG - 1_000);
        reportForASecond(CatchupReports.FLAG);
        assertThat(conductor.flaggedCompletions).isOne();

        reportForASecond((short) 0);
        assertThat(conductor.flaggedCompletions).isOne();
    }

    private void reportForASecond(final short flags) {
        final UnsafeBuffer report = new UnsafeBuffer(new byte[64]);
        new AppendPositionEncoder().wrapAndApplyHeader(report, 0, new MessageHeaderEncoder())
            .followerMemberId(returning.id()).flags(flags);
        members.catchups().onMessage(report, 0);
        apply(returning.timeOfLastAppendPositionNs());
        hearLater();
        apply(returning.timeOfLastAppendPositionNs());
    }

    private void apply(final long nowNs) {
        catchup.apply(nowNs, member -> 0);
    }

    private void hearLater() {
        returning.timeOfLastAppendPositionNs(returning.timeOfLastAppendPositionNs() + TimeUnit.SECONDS.toNanos(1));
    }
}
