package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ParallelStepsTest {
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final EverbookException refusal = new EverbookException("the disk is full");
    private volatile boolean isOver;

    @Test
    void shouldThrowWhatFailedBesideAsItWasThrown() {
        assertThatThrownBy(() -> ParallelSteps.run(begun::join, () -> {
            begun.complete(null);
            throw refusal;
        })).isSameAs(refusal);
    }

    @Test
    void shouldThrowOnlyOnceTheOtherIsOverToo() {
        assertThatThrownBy(() -> ParallelSteps.run(() -> {
            throw refusal;
        }, () -> {
            begun.completeOnTimeout(null, 200, TimeUnit.MILLISECONDS).join();
            isOver = true;
        })).isSameAs(refusal);
        assertThat(isOver).isTrue();
    }
}
