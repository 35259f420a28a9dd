package io.everbook.api.internal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class CallGuardTest {
    private final AtomicInteger releases = new AtomicInteger();
    private final CallGuard guard = CallGuard.ofFiles("the thing", releases::incrementAndGet);

    @Test
    void shouldRefuseAnotherThreadUntilTheOutermostCallHasEnded() {
        guard.enter();
        guard.enter();
        guard.leave();
        assertThatThrownBy(elsewhere(guard::enter)::join)
            .hasMessageContaining("the thing is in use by thread " + Thread.currentThread().getName());

        guard.leave();
        elsewhere(guard::enter).join();
    }

    @Test
    void shouldCloseFromAnotherThreadOnceTheCallHasEnded() {
        guard.enter();
        final CompletableFuture<Void> closed = elsewhere(guard::close);
        assertThatThrownBy(() -> closed.get(50, MILLISECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(releases).hasValue(0);

        guard.leave();

        assertThat(closed).succeedsWithin(Duration.ofSeconds(30));
        guard.close();
        assertThat(releases).hasValue(1);
        assertThatThrownBy(guard::enter).hasMessage("the thing is closed");
    }

    @Test
    void shouldCloseAfterTheCallFromWithinWhichItWasClosed() {
        guard.enter();
        guard.close();
        assertThat(releases).hasValue(0);

        guard.leave();

        assertThat(releases).hasValue(1);
        assertThat(guard.enterIfOpen()).isFalse();
    }

    @Test
    void shouldHideAnInterruptDuringACall() {
        Thread.currentThread().interrupt();
        guard.enter();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        guard.leave();
        assertThat(Thread.interrupted()).isTrue();
    }

    private static CompletableFuture<Void> elsewhere(final Runnable call) {
        return CompletableFuture.runAsync(call, work -> new Thread(work).start());
    }
}
