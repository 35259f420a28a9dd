package io.everbook.site.state;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

import static org.assertj.core.api.Assertions.assertThat;

class RoleProbeTest {
    @Test
    void shouldReportARoleWheneverTheConsensusModuleCloses() {
        for (int reads = 0; reads < 12; reads++) {
            final RoleProbe probe = new RoleProbe(leaderThatClosesAfter(reads));
            for (int call = 0; call <= reads; call++) {
                assertThat(probe.role()).isIn(RoleProbe.LEADER, RoleProbe.STARTING);
            }
            assertThat(probe.role()).isEqualTo(RoleProbe.STARTING);
        }
    }

    private static CountersReader leaderThatClosesAfter(final int reads) {
        final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(4 * CountersReader.METADATA_LENGTH)),
            new UnsafeBuffer(ByteBuffer.allocateDirect(4 * CountersReader.COUNTER_LENGTH)));
        final int election = counters.allocate("election", ConsensusModule.Configuration.ELECTION_STATE_TYPE_ID);
        final int role = counters.allocate("role", ConsensusModule.Configuration.CLUSTER_NODE_ROLE_TYPE_ID);
        counters.setCounterValue(election, ElectionState.CLOSED.code());
        counters.setCounterValue(role, Cluster.Role.LEADER.code());
        final MutableInteger left = new MutableInteger(reads);
        return new CountersReader(counters.metaDataBuffer(), counters.valuesBuffer()) {
            @Override
            public int getCounterState(final int id) {
                if (left.getAndDecrement() == 0) {
                    counters.free(election);
                    counters.free(role);
                }
                return super.getCounterState(id);
            }
        };
    }
}
