package io.everbook.site.aeron.consensus;

import io.aeron.cluster.client.ClusterException;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class JoinGuardTest {
    private long nowNs;
    private long imageTimeoutNs = Long.MAX_VALUE;
    private final JoinGuard guard = new JoinGuard(() -> nowNs, () -> imageTimeoutNs);
    private final IdleStrategy service = guard.ofService(BusySpinIdleStrategy.INSTANCE).get();
    private final IdleStrategy consensus = guard.ofConsensus(BusySpinIdleStrategy.INSTANCE).get();

    @Test
    void shouldEndAWaitOfTheServiceAndThenOnceThatOfTheConsensusModule() {
        service.idle(0);
        waitFor(5);

        assertThatThrownBy(() -> waitFor(1)).isInstanceOf(ClusterException.class);
        assertThatThrownBy(() -> consensus.idle(0)).isInstanceOf(ClusterException.class);
        assertThatCode(() -> consensus.idle(0)).doesNotThrowAnyException();
        assertThatCode(() -> waitFor(5)).doesNotThrowAnyException();
    }

    @Test
    void shouldEndTheWaitForALeadersLogSooner() {
        service.idle(0);
        imageTimeoutNs = TimeUnit.MILLISECONDS.toNanos(600);

        assertThatThrownBy(() -> waitFor(1)).isInstanceOf(ClusterException.class);
    }

    @Test
    void shouldNotCountWaitsTogether() {
        service.idle(0);
        waitFor(4);
        service.reset();
        waitFor(4);
        service.idle(1);
        waitFor(4);

        assertThatCode(() -> consensus.idle(0)).doesNotThrowAnyException();
    }

    @Test
    void shouldLetAStartTakeAsLongAsItTakes() {
        assertThatCode(() -> waitFor(60)).doesNotThrowAnyException();
    }

    @Test
    void shouldKnowTheDutyCycleWhereItWaits() {
        final Supplier<IdleStrategy> asked = guard.ofService(BusySpinIdleStrategy.INSTANCE);

        assertThat(asked.get()).isSameAs(asked.get());
    }

    private void waitFor(final int seconds) {
        for (int i = 0; i <= seconds; i++) {
            service.idle();
            nowNs += i < seconds ? TimeUnit.SECONDS.toNanos(1) : 0;
        }
    }
}
