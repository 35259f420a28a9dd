package io.everbook.embedded;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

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
}
