package io.everbook.embedded;

import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * One thread at a time uses the exchange, and whoever comes besides is told so.
 */
@Timeout(120)
class ThreadsTest {
    private static final int ORDERS = 20_000;
    private static final EventListener NOBODY = new EventListener() {
    };

    @TempDir
    private Path directory;

    @Test
    void shouldTellASecondThreadWhoIsInsideAndTakeNothing() {
        final CountDownLatch inside = new CountDownLatch(1);
        final CountDownLatch told = new CountDownLatch(1);
        try (EmbeddedExchange exchange = open()) {
            final TradingSession other = exchange.logon(12, NOBODY);
            final TradingSession session = exchange.logon(11, new EventListener() {
                @Override
                public void onOrderAccepted(final OrderAcceptedDecoder event) {
                    inside.countDown();
                    await(told);
                }
            });
            final CompletableFuture<Long> first =
                CompletableFuture.supplyAsync(() -> session.submit(order(1)), Suite.NEW_THREAD);
            await(inside);

            assertThatThrownBy(() -> other.submit(order(2))).isInstanceOf(EverbookException.class)
                .hasMessageContaining("another thread is inside").hasMessageContaining("submitter");
            assertThatThrownBy(exchange::close).hasMessageContaining("another thread is inside");
            told.countDown();

            assertThat(first.join()).isEqualTo(1);
            assertThat(other.submit(order(3))).isEqualTo(1);
            assertThat(exchange.book(1).orders(Side.SELL, 0)).isEqualTo(2);
        }
    }

    @Test
    void shouldStayWholeWhateverTwoThreadsDo() throws InterruptedException {
        final Set<String> refusals = ConcurrentHashMap.newKeySet();
        final AtomicInteger taken = new AtomicInteger();
        try (EmbeddedExchange exchange = open()) {
            final Thread[] threads = new Thread[2];
            for (int i = 0; i < threads.length; i++) {
                final TradingSession session = exchange.logon(i == 0 ? 11 : 13, NOBODY);
                threads[i] = new Thread(() -> submitAll(session, refusals, taken));
            }
            for (final Thread thread : threads) {
                thread.start();
            }
            for (final Thread thread : threads) {
                thread.join();
            }
            assertThat(exchange.book(1).quantity(Side.SELL, 0)).isEqualTo(taken.get());
        }
        assertThat(refusals).allMatch(message -> message.startsWith("another thread is inside"));
        assertThat(taken.get()).isPositive();
        try (EmbeddedExchange again = EmbeddedExchange.open(config().conclude())) {
            assertThat(again.book(1).quantity(Side.SELL, 0)).isEqualTo(taken.get());
        }
    }

    private static void submitAll(final TradingSession session, final Set<String> refusals, final AtomicInteger taken) {
        for (int i = 1; i <= ORDERS; i++) {
            try {
                if (session.submit(order(i)) > 0) {
                    taken.incrementAndGet();
                }
            } catch (final RuntimeException e) {
                refusals.add(e.getMessage());
            }
        }
    }

    @Test
    void shouldBePassedOnFromOneThreadToAnother() {
        try (EmbeddedExchange exchange = open()) {
            final TradingSession session = exchange.logon(11, NOBODY);
            for (int i = 1; i <= 100; i++) {
                final int id = i;
                final CompletableFuture<Long> number =
                    CompletableFuture.supplyAsync(() -> session.submit(order(id)), Suite.NEW_THREAD);
                assertThat(number.join()).isEqualTo(i);
            }
        }
    }

    @Test
    void shouldDecideEveryCommandThatASharedBatchHasTaken() {
        final AtomicInteger taken = new AtomicInteger();
        final AtomicInteger ids = new AtomicInteger();
        try (EmbeddedExchange exchange = open()) {
            final TradingSession session = exchange.logon(11, NOBODY);
            final CommandBatch batch = exchange.newBatch(64);
            final Runnable requests = () -> IntStream.range(0, ORDERS).forEach(i -> catchThrowable(() -> {
                if (batch.isFull()) {
                    batch.submit();
                }
                batch.add(session, order(ids.incrementAndGet()));
                taken.incrementAndGet();
            }));
            final CompletableFuture<Void> other = CompletableFuture.runAsync(requests, Suite.NEW_THREAD);
            requests.run();
            other.join();
            batch.submit();
        }
        try (EmbeddedExchange again = EmbeddedExchange.open(config().conclude())) {
            assertThat(again.book(1).quantity(Side.SELL, 0)).isEqualTo(taken.get());
        }
    }

    private EmbeddedExchange open() {
        final EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude());
        EmbeddedExchangeTest.define(exchange);
        return exchange;
    }

    private EmbeddedConfig.Builder config() {
        return EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 17).conclude());
    }

    private static NewOrder order(final long id) {
        return new NewOrder().instrument(1).clientOrderId(1, id).side(Side.SELL).limit(100).quantity(1);
    }

    private static void await(final CountDownLatch latch) {
        try {
            latch.await();
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
