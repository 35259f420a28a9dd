package io.everbook.embedded;

import io.everbook.api.DefineInstrument;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whoever ends a pool with shutdownNow interrupts the exchange's thread.
 */
class InterruptTest {
    private static final int HOURS = 3;
    private static final int COMMANDS_AN_HOUR = 100;

    @TempDir
    Path directory;

    private long nowNs = TimeUnit.DAYS.toNanos(20_000);

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldGoOnAndKeepEverythingWhenItsThreadIsInterrupted(final Durability durability) {
        final long hash;
        try (EmbeddedExchange exchange = open(durability)) {
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            Thread.currentThread().interrupt();
            for (int i = 0; i < HOURS * COMMANDS_AN_HOUR; i++) {
                nowNs += TimeUnit.HOURS.toNanos(1) / COMMANDS_AN_HOUR;
                assertThat(operator.submit(new DefineInstrument().instrument(i + 1).tickSize(1).lotSize(1)))
                    .isPositive();
            }
            exchange.snapshot().join();
            hash = exchange.businessHash();
        } finally {
            assertThat(Thread.interrupted()).as("still interrupted").isTrue();
        }
        try (EmbeddedExchange exchange = open(durability)) {
            assertThat(exchange.businessHash()).isEqualTo(hash);
        }
    }

    @Test
    void shouldReplayMissedEventsOnAnInterruptedThread() {
        try (EmbeddedExchange exchange = open(Durability.PROCESS)) {
            exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { })
                .submit(new DefineInstrument().instrument(1).tickSize(1).lotSize(1));
            Thread.currentThread().interrupt();
            exchange.logon(Genesis.OPERATOR_SESSION, 0, new EventListener() { });
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private EmbeddedExchange open(final Durability durability) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).durability(durability)
            .cycle(JournalCycle.HOURLY).clock(() -> nowNs).conclude());
    }
}
