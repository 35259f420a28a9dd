package io.everbook.testkit.bench.cluster;

import io.everbook.testkit.process.Waiting;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

import java.util.List;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LoadClientTest {
    private volatile long nowNs;

    @Test
    void shouldChargeAStallToEveryCommandThatWasDueDuringIt() {
        final Histogram latency = stalledFor(500).paced(1, 1_000);

        assertThat(latency.getTotalCount()).isEqualTo(1_000);
        assertThat(latency.getValueAtPercentile(40)).isLessThan(MILLISECONDS.toNanos(1) / 10);
        assertThat(latency.getValueAtPercentile(75)).isBetween(MILLISECONDS.toNanos(245), MILLISECONDS.toNanos(255));
        assertThat(latency.getMaxValue()).isBetween(MILLISECONDS.toNanos(499), MILLISECONDS.toNanos(501));
    }

    @Test
    void shouldRecordTheWaitOfCommandsThatAnOverloadLeavesUnsent() {
        final LoadClient client = stalledFor(3_000);

        final Histogram latency = client.paced(1, 1_000);

        assertThat(client.answered()).isEqualTo(2);
        assertThat(latency.getTotalCount()).isEqualTo(1_000);
        assertThat(latency.getMinValue()).isGreaterThan(MILLISECONDS.toNanos(1_990));
        assertThat(client.paced(1, 1_000).getMaxValue()).isLessThan(MILLISECONDS.toNanos(1) / 10);
    }

    @Test
    void shouldGiveUpOnSitesThatStaySilent() {
        assertThatThrownBy(() -> stalledFor(11_000).paced(1, 1_000)).hasMessageContaining("2 responses are missing");
    }

    @Test
    void shouldPollItsSessionsWhileATaskRuns() {
        assertThat(stalledFor(0).withoutLoad(() -> Waiting.holds(() -> nowNs >= 100_000, 30_000))).isTrue();
    }

    private LoadClient stalledFor(final long stallMs) {
        return new LoadClient(
            List.of(new StalledSession(stallMs), new StalledSession(stallMs)), () -> nowNs, NoOpIdleStrategy.INSTANCE);
    }

    /** Has a window of one command, and responds at once after an initial stall. Each poll takes 10 µs. */
    private final class StalledSession implements LoadSession {
        private final long stallNs;
        private long submitted;
        private long answered;

        StalledSession(final long stallMs) {
            stallNs = MILLISECONDS.toNanos(stallMs);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public boolean submit() {
            final boolean hasRoom = submitted == answered;
            submitted = answered + 1;
            return hasRoom;
        }

        @Override
        public int poll() {
            nowNs += 10_000;
            answered = nowNs < stallNs ? 0 : submitted;
            return 0;
        }

        @Override
        public long answered() {
            return answered;
        }

        @Override
        public void close() {
        }
    }
}
