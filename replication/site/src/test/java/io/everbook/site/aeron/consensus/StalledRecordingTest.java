package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.logging.Log;
import io.everbook.site.SiteConfigTest;
import io.everbook.site.SiteTimers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class StalledRecordingTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LOG = 1 << 20;

    private final FakeConductor conductor = new FakeConductor(0);
    private final ClusterMember[] members = conductor.activeMembers;
    private final SiteTimers timers = SiteConfigTest.load("site.dir", "/x").timers();
    private final StalledRecording stalled =
        new StalledRecording(
            conductor.members(0), new AdaptiveTimeouts(timers, Log.to(System.err)), Log.to(System.err));
    private long nowNs = TimeUnit.DAYS.toNanos(1);

    @ParameterizedTest
    @CsvSource({
        "0, 64, 64, true, the others have recorded more",
        "0, 64, 0, false, with one of them alone nothing could go on",
        "0, 0, 0, false, there is nothing to record",
        "1, 64, 64, false, it goes on slowly"})
    void shouldGiveUpTheLeadIfItsDiskAloneStandsStill(
        final int own, final int first, final int second, final boolean givesUp, final String why) {
        members[1].logPosition(LOG + first);
        members[2].logPosition(LOG + second);
        for (int i = 0; i <= 40; i++) {
            members[0].logPosition(LOG + (long) i * own);
            hear(10);
        }
        assertThat(isActive()).as(why).isEqualTo(!givesUp);
    }

    @Test
    void shouldWaitTwiceAsLongAsForASilentLeader() {
        members[1].logPosition(LOG);
        members[2].logPosition(LOG);
        hear(0);
        hear(399);
        assertThat(isActive()).isTrue();
        hear(1);
        assertThat(isActive()).isFalse();
        hear(1);
        assertThat(isActive()).as("reports that come before the module looks").isFalse();

        members[0].logPosition(LOG);
        hear(1);
        assertThat(isActive()).isTrue();
    }

    /** Time passes, all report, and the leader looks. */
    private void hear(final long ms) {
        nowNs += ms * MS;
        for (final ClusterMember member : members) {
            member.timeOfLastAppendPositionNs(nowNs);
        }
        stalled.apply(nowNs);
    }

    private boolean isActive() {
        return ClusterMember.hasActiveQuorum(members, nowNs, timers.heartbeatTimeoutNs());
    }
}
