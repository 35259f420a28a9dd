package io.everbook.embedded;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EntryGuardTest {
    private final EntryGuard guard = new EntryGuard();

    @Test
    void shouldRefuseAnotherThreadForTheSameReasonWhetherOrNotTheOwnerIsInside() {
        guard.own(Thread.currentThread());
        assertThatThrownBy(CompletableFuture.runAsync(guard::enter, Suite.NEW_THREAD)::get)
            .hasMessageContaining("its own thread");

        guard.enter();
        assertThatThrownBy(CompletableFuture.runAsync(guard::enter, Suite.NEW_THREAD)::get)
            .hasMessageContaining("its own thread");
    }

    @Test
    void shouldRefuseASecondOwnerWithoutWaitingForTheGuard() {
        guard.own(Thread.currentThread());
        guard.enter();
        try {
            assertThatThrownBy(() -> CompletableFuture.runAsync(guard::ownWhenLeft, Suite.NEW_THREAD)
                .get(30, TimeUnit.SECONDS)).hasMessageContaining("its own thread");
        } finally {
            guard.leave();
        }
    }
}
