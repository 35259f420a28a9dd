package io.everbook.exchange;

import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.NotTakenException;
import io.everbook.api.Queries;
import io.everbook.api.SetFees;
import io.everbook.api.Trade;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Retention;
import io.everbook.embedded.SnapshotFile;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalCycle;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Reason;
import io.everbook.site.Deadline;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static io.everbook.exchange.Market.ALICE;
import static io.everbook.exchange.Market.BOB;
import static io.everbook.exchange.Market.PAIR;
import static io.everbook.exchange.Market.order;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An exchange without replication. */
class ExchangeAloneTest extends ExchangeContract {
    private final AtomicLong timeNs = new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));

    @Override
    Exchange.Builder builder() {
        return Market.alone(directory).set("journal.cycle", JournalCycle.MINUTELY);
    }

    @Test
    void shouldRefuseAFileWithOnlySomeOfASitesKeys() throws IOException {
        final Path file = Files.writeString(directory.resolve("file"), "site.role=STANDBY\nsite.dir=ignored");

        assertThatThrownBy(builder().load(file)::open).hasMessageContaining("[site.role]", "cluster.members");
        assertThatThrownBy(builder().set("exchange.clientIdWindow", -1)::open).hasMessageContaining("0 to 16384");
        assertThatThrownBy(builder().set("engine.risc", "SPOT")::open).hasMessageContaining("did you mean engine.risk");
        assertThat(directory.toFile().list()).containsExactly("file");
    }

    @Test
    void shouldRefuseOrdersThatCouldTradeTwiceUntilTheLogicVersionIsRaised() throws IOException {
        Files.writeString(directory.resolve("engine.config"), EngineConfig.builder().spotRisk().conclude().canonical());
        try (Exchange exchange = builder().open()) {
            exchange.submit(1, new DefineParticipant().participant(2));
            exchange.submit(1, new DefineSession().newSession(2).participant(2)).join();

            assertThatThrownBy(exchange.submit(2, order(BUY, 1, 5))::join).hasCauseInstanceOf(NotTakenException.class)
                .hasMessageContaining("logic version 1; set exchange.logicVersion");
        }
        try (Exchange exchange = builder().set("exchange.logicVersion", 4).open()) {
            assertThat(exchange.submit(2, order(BUY, 1, 5)).join().reason()).isEqualTo(Reason.UNKNOWN_INSTRUMENT);
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReadABoundedNumberOfOrdersAndStillShowEveryLevel() {
        try (Exchange exchange = openMarket()) {
            exchange.submit(ALICE, order(BUY, 7, 5));
            for (int i = 1; i <= 33_000; i++) {
                final CompletableFuture<CommandOutcome> outcome = exchange.submit(ALICE, order(BUY, 1, 10));
                assertThat(i % 1_000 != 0 || outcome.join().isAccepted()).isTrue();
            }

            assertThat(exchange.depth(PAIR, 2).join().bids())
                .containsExactly(new Queries.Level(10, 32_768), new Queries.Level(5, 7));
        }
    }

    /** Without fees, only the record or the snapshot of a resting order names its account. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepWhatAStoreNeedsWhileItIsDownAndLetRetentionDeleteTheRest() {
        final MemoryStore store = new MemoryStore();
        try (Exchange exchange = openMarket()) {
            exchange.submit(1, new SetFees().instrument(PAIR).rates(0, 0)).join();
            exchange.submit(ALICE, order(SELL, 10, 100)).join();
        }
        tradeAndSnapshotDirectly();
        try (Exchange exchange = builder().open()) {
            exchange.follow("trades", store);
            awaitTrades(store, 1);
        }
        try (Exchange exchange = builder().open()) {
            exchange.follow("trades", store);
            Deadline.await(DEADLINE_S, () -> "the snapshot is kept",
                () -> Files.exists(directory.resolve("journal/readers/trades.snapshot")));
        }
        final Path passed = SnapshotFile.list(directory.resolve("snapshots")).get(0);

        tradeAndSnapshotDirectly();
        tradeAndSnapshotDirectly();
        assertThat(passed).doesNotExist();
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            assertThat(journal.firstSequence()).isGreaterThan(1);
        }
        try (Exchange exchange = builder().open()) {
            exchange.follow("trades", store);
            awaitTrades(store, 3);
        }

        assertThat(store.trades()).extracting(Trade::tradeId).containsExactly(1L, 2L, 3L);
        assertThat(store.trades()).allMatch(trade -> trade.seller().account() == ALICE && trade.seller().fee() == 0);
    }

    /** Each call writes a new journal file. The first deletes nothing, because no store is registered yet. */
    private void tradeAndSnapshotDirectly() {
        final boolean hasStore = Files.exists(directory.resolve("journal/readers"));
        timeNs.addAndGet(TimeUnit.MINUTES.toNanos(2));
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().spotRisk().conclude()).clock(timeNs::get)
            .retention(hasStore ? new Retention(0, 1) : null).conclude())) {
            final CommandOutcome outcome = exchange.submitter(BOB).submit(order(BUY, 1, 100)).join();
            assertThat(outcome.executedQuantity()).isEqualTo(1);
            exchange.call(EmbeddedExchange::snapshot).join().join();
        }
    }
}
