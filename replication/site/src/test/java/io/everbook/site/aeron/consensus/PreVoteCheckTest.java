package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ClusterMember;
import io.everbook.logging.Log;
import io.everbook.site.SiteTimers;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class PreVoteCheckTest {
    private static final long MS = 1_000_000;

    private final ClusterMember[] members = ClusterMember.parse("0,a:1,a:2,a:3,a:4,a:5|1,b:1,b:2,b:3,b:4,b:5|"
        + "2,c:1,c:2,c:3,c:4,c:5");
    private final PreVoteCheck preVote = new PreVoteCheck(new ConsensusMembers(0, members),
        new AdaptiveTimeouts(SiteTimers.of(Map.of("statusInterval", 10L)), Log.to(System.err)));
    private long nowNs = System.nanoTime();

    @Test
    void shouldCountAMemberThatIsHeardAtEveryStatusInterval() {
        assertThat(heard(1)).isFalse();
        assertThat(heard(1)).isFalse();
        assertThat(heard(1)).isTrue();
    }

    @Test
    void shouldNotCountTheBurstOfAnElectionThatIsOver() {
        heard(1);
        for (int i = 0; i < 20; i++) {
            nowNs += MS / 5;
            hears(1);
            hears(2);
            assertThat(preVote.isQuorum(nowNs, true)).isFalse();
        }
    }

    @Test
    void shouldCountNobodyThatFellSilent() {
        heard(1);
        heard(1);
        assertThat(heard(1)).isTrue();
        nowNs += 101 * MS;
        assertThat(preVote.isQuorum(nowNs, true)).isFalse();
        assertThat(heard(1)).isFalse();
    }

    @Test
    void shouldCountNothingHeardBeforeThisSiteCanvassed() {
        for (int i = 0; i < 5; i++) {
            nowNs += 10 * MS;
            hears(1);
            assertThat(preVote.isQuorum(nowNs, false)).isFalse();
        }
        nowNs += 10 * MS;
        assertThat(preVote.isQuorum(nowNs, true)).isFalse();
    }

    @Test
    void shouldRuleOutOnlyACanvassingMemberWhoseLogNoQuorumAccepts() {
        members[0].leadershipTermId(1).logPosition(128);
        members[1].leadershipTermId(1).logPosition(64);
        heard(1);
        assertThat(preVote.cannotWin(1)).as("it may still be receiving the log").isFalse();

        heard(1);
        heard(1);
        assertThat(preVote.cannotWin(1)).isTrue();

        members[2].leadershipTermId(1).logPosition(64);
        assertThat(preVote.cannotWin(1)).isFalse();
    }

    @Test
    void shouldBeUnopposedOnlyAfterNobodyElseCouldWinForAHeartbeatTimeoutAndABallot() {
        members[0].leadershipTermId(1).logPosition(128);
        members[1].leadershipTermId(1).logPosition(64);
        heard(1);
        heard(1);
        assertThat(isUnopposedAfter(210)).isFalse();
        assertThat(isUnopposedAfter(10)).isTrue();

        members[2].leadershipTermId(1).logPosition(64);
        assertThat(isUnopposedAfter(10)).as("member 2 would vote for member 1").isFalse();
        assertThat(isUnopposedAfter(1_000)).isFalse();
    }

    private boolean isUnopposedAfter(final int ms) {
        for (int i = 0; i < ms; i += 10) {
            heard(1);
        }
        return preVote.isUnopposed(nowNs, 20 * MS);
    }

    private boolean heard(final int member) {
        nowNs += 10 * MS;
        hears(member);
        return preVote.isQuorum(nowNs, true);
    }

    private void hears(final int member) {
        members[member].timeOfLastAppendPositionNs(nowNs);
    }
}
