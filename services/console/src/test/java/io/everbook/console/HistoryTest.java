package io.everbook.console;

import io.everbook.site.PeerStatus;
import io.everbook.site.protocol.Beacon;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class HistoryTest {
    private static final long TERM_BEGAN_MS = 1_000_000;
    private static final long GAP_MS = 540_000;
    private static final long BEFORE_MS = TERM_BEGAN_MS - GAP_MS - 1;
    private static final long DURING_MS = TERM_BEGAN_MS - GAP_MS + 1;

    @Test
    void shouldNotListAColdStartAsAFailover() {
        assertThat(failovers(DURING_MS, Beacon.FOLLOWER, DURING_MS)).isEmpty();
        assertThat(failovers(DURING_MS, Beacon.STANDBY, BEFORE_MS)).isEmpty();
    }

    @Test
    void shouldListAnOutageThroughWhichAnyMemberHasRun() {
        final History.Failover failover = new History.Failover(TERM_BEGAN_MS, "site0", GAP_MS);

        assertThat(failovers(BEFORE_MS, Beacon.FOLLOWER, DURING_MS)).containsExactly(failover);
        assertThat(failovers(DURING_MS, Beacon.FOLLOWER, BEFORE_MS)).containsExactly(failover);
    }

    private static List<History.Failover> failovers(
        final long leaderStartedMs, final int otherRole, final long otherStartedMs) {
        final History history = new History();
        final ClusterView cluster = new ClusterView(
            null, Map.of(0, status(0, Beacon.LEADER, leaderStartedMs), 1, status(1, otherRole, otherStartedMs)));
        history.add(cluster, TERM_BEGAN_MS);
        history.add(cluster, TERM_BEGAN_MS + 1);
        return history.failovers();
    }

    private static PeerStatus status(final int member, final int role, final long startedMs) {
        return new PeerStatus(1, member, "site" + member, role, 0, 9, 0, 0, 0, 0, 0, 0, 7, 7, true, false, 0, "", "",
            Map.of("startedMs", startedMs, "termBeganMs", TERM_BEGAN_MS, "termGapUs", 1_000 * GAP_MS));
    }
}
