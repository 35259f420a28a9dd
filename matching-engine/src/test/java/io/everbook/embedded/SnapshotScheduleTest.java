package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Snapshots are written by themselves where the settings ask for them.
 */
@Timeout(120)
class SnapshotScheduleTest {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    @TempDir
    private Path directory;
    private long timeNs = 1_700_000_000_000_000_000L;

    @Test
    void shouldWriteOneAfterSoManyCommands() {
        try (EmbeddedExchange exchange = open(config().snapshotEvery(100, 0))) {
            EmbeddedExchangeTest.run(exchange, 0, 60);
            assertThat(snapshots()).isEmpty();
            final long first = exchange.sequence();
            EmbeddedExchangeTest.run(exchange, 60, 160);
            until(() -> snapshots().size() == 1);
            assertThat(SnapshotFile.sequenceOf(snapshots().get(0))).isBetween(Math.max(100, first), 100 + first);
        }
    }

    @Test
    void shouldCountCommandsFromTheNewestSnapshotThoughOpenedAnew() {
        try (EmbeddedExchange exchange = open(config())) {
            EmbeddedExchangeTest.run(exchange, 0, 90);
        }
        assertThat(snapshots()).isEmpty();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().snapshotEvery(80, 0).conclude())) {
            EmbeddedExchangeTest.run(exchange, 90, 93);
            until(() -> snapshots().size() == 1);
        }
    }

    @Test
    void shouldWriteOneAfterSoMuchEngineTimeIfThereWasACommand() {
        try (EmbeddedExchange exchange = open(config().snapshotEvery(0, 1_000_000_000))) {
            EmbeddedExchangeTest.run(exchange, 0, 60);
            timeNs += 1_000_000_000;
            exchange.poll();
            assertThat(snapshots()).isEmpty();
            EmbeddedExchangeTest.run(exchange, 60, 63);
            until(() -> snapshots().size() == 1);
            exchange.poll();
            assertThat(snapshots()).hasSize(1);
        }
    }

    @Test
    void shouldRefuseToCountBackwards() {
        assertThatThrownBy(() -> config().snapshotEvery(-1, 0).conclude()).isInstanceOf(EverbookException.class)
            .hasMessageContaining("snapshotEvery(-1, 0)");
    }

    private List<Path> snapshots() {
        return SnapshotFile.list(directory.resolve("snapshots"));
    }

    private EmbeddedExchange open(final EmbeddedConfig.Builder config) {
        final EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude());
        EmbeddedExchangeTest.define(exchange);
        return exchange;
    }

    private EmbeddedConfig.Builder config() {
        return EmbeddedConfig.builder().directory(directory).clock(() -> timeNs)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude());
    }

    private static void until(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as("nanoseconds beyond the deadline").isNegative();
            Thread.onSpinWait();
        }
    }
}
