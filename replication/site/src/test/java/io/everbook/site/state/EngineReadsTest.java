package io.everbook.site.state;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

class EngineReadsTest {
    private final EngineReads reads = new EngineReads();

    @Test
    void shouldRunOneReadPerIntervalAndSurviveAFailure() {
        final CompletableFuture<Integer> failing = reads.submit(engine -> Integer.parseInt("x"));
        final CompletableFuture<Integer> second = reads.submit(engine -> 2);

        reads.poll(null, EngineReads.INTERVAL_NS);
        reads.poll(null, 2 * EngineReads.INTERVAL_NS - 1);
        assertThat(failing).isCompletedExceptionally();
        assertThat(second).isNotDone();

        reads.poll(null, 2 * EngineReads.INTERVAL_NS);
        assertThat(second).isCompletedWithValue(2);
    }

    @Test
    void shouldDropReadsBeyondItsCapacity() {
        for (int i = 0; i < EngineReads.CAPACITY; i++) {
            assertThat(reads.submit(engine -> 1)).isNotDone();
        }

        assertThat(reads.submit(engine -> 1)).isCompletedWithValue(null);
    }
}
