package io.everbook.site.aeron.idle;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;

import static org.assertj.core.api.Assertions.assertThat;

class WakeupRulesTest {
    private final CountersManager counters = new CountersManager(
        new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));

    @Test
    void shouldWakeTheArchiveOnlyWhereTheLogIsNotSent() {
        assertThat(wokenByTheLeaderOf(1)).isEqualTo(ThreadWaker.DRIVER | ThreadWaker.ARCHIVE);
        assertThat(wokenByTheLeaderOf(3)).isEqualTo(ThreadWaker.DRIVER);
    }

    private int wokenByTheLeaderOf(final int members) {
        final WakeupRules rules = new WakeupRules();
        rules.with(new ConsensusModule.Context(), members)
            .electionStateCounter(counter(ElectionState.CLOSED.code())).commitPositionCounter(counter(0));
        return rules.ofConsensusModule();
    }

    private Counter counter(final long value) {
        final Counter counter = new Counter(counters, counters.allocate("counter"));
        counter.set(value);
        return counter;
    }
}
