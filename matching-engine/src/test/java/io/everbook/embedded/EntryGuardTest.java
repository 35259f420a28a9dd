package io.everbook.embedded;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EntryGuardTest {
    private final EntryGuard guard = new EntryGuard();

    @Test
    void shouldRefuseAnotherThreadForTheSameReasonWhetherOrNotTheOwnerIsInside() {
        guard.own(Thread.currentThread());
        assertThatThrownBy(CompletableFuture.runAsync(guard::enter, task -> new Thread(task).start())::get)
            .hasMessageContaining("its own thread");

        guard.enter();
        assertThatThrownBy(CompletableFuture.runAsync(guard::enter, task -> new Thread(task).start())::get)
            .hasMessageContaining("its own thread");
    }

    @Test
    void shouldRefuseASecondOwnerWithoutWaitingForTheGuard() {
        guard.own(Thread.currentThread());
        guard.enter();
        try {
            assertThatThrownBy(() -> CompletableFuture.runAsync(guard::ownWhenLeft, task -> new Thread(task).start())
                .get(30, TimeUnit.SECONDS)).hasMessageContaining("its own thread");
        } finally {
            guard.leave();
        }
    }
}
