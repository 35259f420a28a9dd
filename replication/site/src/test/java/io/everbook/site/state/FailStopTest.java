package io.everbook.site.state;

import io.everbook.logging.Log;
import io.everbook.site.Deadline;
import io.everbook.testing.Suite;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.assertj.core.api.Assertions.assertThat;

class FailStopTest implements Agent {
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final RuntimeException fault = new IllegalStateException("injected");
    private final FailStop stop = new FailStop(status -> calls.add("halt " + status));

    @Test
    void shouldUnwindTheFailedAgentAndCloseItOnce() {
        final SiteErrors errors = new SiteErrors("part", Log.to(System.err), stop, new DeletedLog());
        final Thread closer = Thread.currentThread();
        // The error handler reports the failure a second time while the closer is already waiting for the thread.
        final ErrorHandler late = error -> {
            Deadline.await(30, () -> "the closer's join",
                () -> stop.isClosing() && closer.getState() == Thread.State.TIMED_WAITING);
            errors.onError(error);
        };
        try (AgentRunner runner = new AgentRunner(new BackoffIdleStrategy(), late, null, this)) {
            AgentRunner.startOnThread(runner, new PartThreads(() -> calls.add("ended")));
            assertThat(stop.failure()).succeedsWithin(Duration.ofSeconds(30)).isSameAs(fault);

            stop.beginClosing();
            stop.closeAbortedAgents(factory -> true);
            stop.closeAbortedAgents(factory -> true);
        }

        assertThat(calls).containsExactly("halt 1", "ended", "closed");
    }

    @Test
    void shouldIgnoreAnErrorOfASiteThatIsClosing() {
        stop.beginClosing();

        CompletableFuture.runAsync(() -> stop.halt(1, fault), Suite.NEW_THREAD).join();

        assertThat(calls).isEmpty();
        assertThat(stop.hasFailed()).isFalse();
    }

    @Override
    public int doWork() {
        stop.halt(1, fault);
        throw new AgentTerminationException("continued after the failure");
    }

    @Override
    public void onClose() {
        calls.add("closed");
    }

    @Override
    public String roleName() {
        return "part";
    }
}
