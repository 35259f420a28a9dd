package io.everbook.site;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.everbook.api.NewOrder;
import io.everbook.testing.Suite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * The claim that Aeron Cluster 1.51.0 acknowledges what only the leader holds, when a member reports an older term (its
 * pull request 2147): true. Here a former leader comes back with a tail that nobody else has, and canvasses; the third
 * site is stopped. Without {@code TermGuard} the command is acknowledged, and would be lost with the leader.
 */
@Tag(Suite.SYSTEM)
class OlderTermTest {
    private static final int NUMBER = 21;
    private static final long ACKNOWLEDGED_S = 2;
    private static final long FAR_AHEAD = 1 << 20;

    @Test
    void shouldAcknowledgeNothingThatOnlyAMemberOfAnOlderTermSeemsToHold() {
        try (TestCluster sites = new TestCluster("older-term")) {
            sites.startAll();
            TestFlow.define(sites);
            TestFlow.trade(sites, "trader-1", 1, NUMBER - 1);
            final int former = sites.awaitLeader();
            sites.process(former).kill();
            final int leader = sites.awaitLeader();
            final int other = 3 - former - leader;
            try (BareClient trader = new BareClient(sites, "trader-2", "2:trader");
                Impostor canvasser = new Impostor(sites, leader)) {
                trader.logon(TestFlow.TRADER);
                trader.awaitSignals(1);
                sites.process(other).signal("STOP");
                canvasser.say(canvass(former));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                trader.send(new NewOrder().instrument(TestFlow.INSTRUMENT).clientOrderId(1, NUMBER)
                    .limit(100 + NUMBER).quantity(10), TestFlow.TRADER, NUMBER);

                assertThatThrownBy(() -> trader.awaitNumbered(1, ACKNOWLEDGED_S)).isInstanceOf(AssertionError.class);
                sites.process(other).signal("CONT");
            } finally {
                sites.process(other).signal("CONT");
            }
            sites.start(former);
            sites.awaitReady(former);
            Journals.assertEqual(TestFlow.directories(sites, TestFlow.ALL), NUMBER);
            sites.succeeded();
        }
    }

    /** What a member says that holds a long log of the first term. */
    private static DirectBuffer canvass(final int member) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + CanvassPositionEncoder.BLOCK_LENGTH]);
        new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(0)
            .logPosition(FAR_AHEAD)
            .leadershipTermId(0)
            .followerMemberId(member)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        return buffer;
    }
}
