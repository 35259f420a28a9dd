package io.everbook.gateway.history;

import io.everbook.gateway.state.ExchangeView;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The test's thread plays the gateway's thread, and the database hangs until the test releases it. */
@Timeout(60)
class HistoryQueriesTest {
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<Object> results = new ArrayList<>();
    private ManualIoEventLoop loop;
    private HistoryQueries queries;

    @AfterEach
    void close() {
        released.complete(null);
        queries.close();
    }

    @Test
    void shouldServeCustomersWhileVisitorsFillTheirQueue() {
        start(600_000);
        while (results.isEmpty()) {
            read(HistoryQueries.Audience.PUBLIC, "visitor", released::join);
        }
        read(HistoryQueries.Audience.CUSTOMER, "customer", () -> { });

        assertThat(await(2)).containsExactly(HistoryException.Kind.BUSY, "customer");
    }

    @Test
    void shouldLetCallersTakeTurns() {
        start(600_000);
        Stream.of("a", "a", "a", "a", "b").forEach(caller -> read(HistoryQueries.Audience.CUSTOMER, caller, () -> { }));

        assertThat(await(5)).containsExactly("a", "a", "b", "a", "a");
    }

    @Test
    void shouldAnswerWhileTheDatabaseHangs() {
        start(20);
        Stream.of("a", "b").forEach(caller -> read(HistoryQueries.Audience.CUSTOMER, caller, released::join));

        assertThat(await(2)).containsExactly(HistoryException.Kind.UNAVAILABLE, HistoryException.Kind.UNAVAILABLE);
    }

    private void start(final int timeoutMs) {
        final HistoryReader caughtUp = (HistoryReader) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {HistoryReader.class}, (proxy, method, arguments) -> true);
        loop = new ManualIoEventLoop(Thread.currentThread(), LocalIoHandler.newFactory());
        queries = new HistoryQueries(new ExchangeView(Map.of(), 1),
            new HistoryQueries.Database(() -> caughtUp, 1, timeoutMs, 0), loop, warning -> { });
    }

    private void read(final HistoryQueries.Audience audience, final String caller, final Runnable work) {
        queries.read(new HistoryQueries.Caller(audience, caller), reader -> {
            work.run();
            return caller;
        }, results::add, failure -> results.add(failure.kind()));
    }

    private List<Object> await(final int count) {
        while (results.size() < count && !Thread.currentThread().isInterrupted()) {
            loop.run(TimeUnit.MILLISECONDS.toNanos(10));
        }
        return results;
    }
}
