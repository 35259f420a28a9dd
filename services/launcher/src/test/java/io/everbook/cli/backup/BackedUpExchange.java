package io.everbook.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.AwaitSafe;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Retention;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.protocol.Side;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running embedded exchange with simulated time, which remembers its state after each order. */
final class BackedUpExchange implements AutoCloseable, EventListener {
    /** Small enough that a few orders, or a snapshot, take several objects. */
    static final int OBJECT_BYTES = 1_000;

    final Path directory;
    final EmbeddedExchange exchange;
    final Map<Long, Long> hashes = new HashMap<>();
    final List<String> warnings = new ArrayList<>();
    volatile long nowNs;
    private final TradingSession trader;

    BackedUpExchange(final Path directory, final int day, final Retention retention) {
        this.directory = directory;
        nowNs = TimeUnit.DAYS.toNanos(20_000 + day);
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).retention(retention)
            .engine(EngineConfig.builder().maxOrders(1_024).conclude()).cycle(JournalCycle.HOURLY).clock(() -> nowNs)
            .conclude());
        final TradingSession operator = exchange.logon(1, this);
        operator.submit(new DefineParticipant().participant(2));
        operator.submit(new DefineSession().newSession(2).participant(2));
        operator.submit(new DefineInstrument().instrument(7));
        trader = exchange.logon(2, this);
    }

    /** Enters one order per second, and returns the last sequence. */
    long trade(final int orders) {
        for (int i = 0; i < orders; i++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            assertThat(trader.submit(new NewOrder().instrument(7).clientOrderId(1, nowNs).limit(100 + i % 3)
                .quantity(1 + i).side(i % 2 == 0 ? Side.BUY : Side.SELL))).isPositive();
            exchange.commit();
            hashes.put(exchange.sequence(), exchange.fullHash());
        }
        return exchange.sequence();
    }

    void markSafe() {
        trader.submit(new AwaitSafe());
        exchange.commit();
        trade(1);
    }

    /** Trades on the next day and takes a snapshot, after which retention runs. */
    long nextDay() {
        nowNs += TimeUnit.DAYS.toNanos(1);
        trade(6);
        return SnapshotFile.sequenceOf(exchange.snapshot().join());
    }

    BackupWriter writer(final ObjectStore store) {
        return new BackupWriter(directory, store, warnings::add, OBJECT_BYTES);
    }

    @Override
    public void close() {
        exchange.close();
    }
}
