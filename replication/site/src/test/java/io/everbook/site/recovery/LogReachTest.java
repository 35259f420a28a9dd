package io.everbook.site.recovery;

import io.everbook.site.state.LogExtent;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LogReachTest {
    private long position = -1;
    private long recordedFrom;
    private long recorded;
    private int asked;
    private final LogReach reach = new LogReach(() -> 50, () -> position, () -> {
        asked++;
        return new LogExtent(recordedFrom, recorded);
    });

    @Test
    void shouldGoOnWhereItsLogReachesTheLeadersBeginning() {
        position = 100;
        reach.onLeader(0, true);
        reach.onLeader(100, true);
        assertThat(asked).isZero();
    }

    @Test
    void shouldAskTheArchiveBeforeItGivesUp() {
        recorded = 200;
        reach.onLeader(200, true);
        assertThat(asked).isEqualTo(1);
    }

    @Test
    void shouldNotCountATailThatWasTruncated() {
        position = 900;
        reach.onLeader(150, true);
        position = -1;
        recorded = 120;
        assertThatThrownBy(() -> reach.onLeader(150, true)).hasMessageContaining("ends at position 120");
    }

    @Test
    void shouldEndWhereTheLeadersLogBeginsBehindItsOwn() {
        position = 100;
        recorded = 120;
        assertThatThrownBy(() -> reach.onLeader(121, true)).isInstanceOf(AgentTerminationException.class)
            .hasMessageContaining("ends at position 120").hasMessageContaining("up to position 121")
            .hasMessageContaining("--seed-from PEER");
    }

    @Test
    void shouldEndWhereItsLogBeganAnewBehindWhatItNeverSaw() {
        position = 100;
        recordedFrom = 100;
        recorded = 100;
        reach.onLeader(40, false);
        assertThatThrownBy(() -> reach.onLeader(100, false)).isInstanceOf(AgentTerminationException.class)
            .hasMessageContaining("ends at position 50").hasMessageContaining("up to position 100");
        reach.onLeader(100, true);
    }
}
