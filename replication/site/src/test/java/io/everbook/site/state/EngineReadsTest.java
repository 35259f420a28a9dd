package io.everbook.site.state;

import io.everbook.embedded.LogCommands;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.EventBuffer;
import io.everbook.engine.MatchingEngine;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

class EngineReadsTest {
    private static final int CAPACITY = 4;
    private static final long READ_NS = 1_000;

    private final MatchingEngine engine = MatchingEngine.create(EngineConfig.defaults().beginningWith(LOGIC_VERSION));
    private long nowNs;
    private int wakeUps;
    private final EngineReads reads = new EngineReads(CAPACITY, () -> nowNs, () -> wakeUps++);

    @Test
    void shouldLeaveMostOfTheTimeToCommands() {
        reads.submit(read -> nowNs += READ_NS);
        final CompletableFuture<Integer> second = reads.submit(read -> 2);
        pollAfterCommand();

        nowNs = EngineReads.SHARE * READ_NS - 1;
        pollAfterCommand();
        assertThat(second).isNotDone();
        nowNs++;
        pollAfterCommand();
        assertThat(second).isCompletedWithValue(2);
    }

    @Test
    void shouldNotWaitWhileNoCommandArrivesAndSurviveAFailure() {
        final CompletableFuture<Long> failing = reads.submit(read -> (nowNs += READ_NS) + Long.parseLong("x"));
        final CompletableFuture<Integer> second = reads.submit(read -> 2);

        assertThat(reads.poll(engine) + reads.poll(engine) + reads.poll(engine)).isEqualTo(2);
        assertThat(failing).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(2);
        assertThat(wakeUps).isEqualTo(2);
    }

    @Test
    void shouldDropReadsBeyondItsCapacity() {
        for (int i = 0; i < CAPACITY; i++) {
            assertThat(reads.submit(read -> 1)).isNotDone();
        }

        assertThat(reads.submit(read -> 1)).isCompletedWithValue(null);
    }

    private void pollAfterCommand() {
        final LogCommands commands = new LogCommands(new UnsafeBuffer(new byte[256]), 1);
        engine.apply(engine.sequence() + 1, 1, 0, commands.buffer(), 0, commands.timeAdvanced(), new EventBuffer());
        reads.poll(engine);
    }
}
