package io.everbook.gateway.checkpoint;

import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.StateTable;
import io.everbook.gateway.upstream.EmbeddedExchangeLink;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class CheckpointWriterTest {
    private static final int TRADER = SandboxMarket.FIRST_TRADER;
    private static final int ORDERS = 40_000;

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final ExchangeView view = new ExchangeView(Map.of(), 1);
    @TempDir
    private Path directory;
    private EmbeddedExchange exchange;
    private JournalReader journal;
    private Recovery recovery;
    private TradingSession trader;

    @BeforeEach
    void open() {
        exchange = EmbeddedExchange.open(
            EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine()).conclude());
        final TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, new EventListener() { });
        SandboxMarket.market().forEach(operator::submit);
        SandboxMarket.trader(TRADER).forEach(operator::submit);
        trader = exchange.logon(TRADER, new EventListener() { });
        journal = JournalReader.open(directory.resolve("journal"));
        recovery = start(view);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(journal, exchange);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldSaveALargeStateOfOneSequenceWhileRecordsArrive() {
        try (CheckpointWriter writer = new CheckpointWriter(view, recovery, directory, () -> { }, warnings::add)) {
            enter(ORDERS);
            writer.poll(System.nanoTime());
            enter(500);
            writer.awaitWritten();
            final long hash = view.engine().fullHash();
            writer.poll(System.nanoTime() + TimeUnit.DAYS.toNanos(1));
            enter(500);
            writer.awaitWritten();

            final ExchangeView restored = new ExchangeView(Map.of(), 1);
            start(restored);
            assertThat(warnings).isEmpty();
            assertThat(restored.engine().fullHash()).isEqualTo(hash);
            assertThat(restored.orderCache(TRADER).liveOrders().size()).isEqualTo(ORDERS + 500);
        }
    }

    @Test
    void shouldCopyAValueOnlyBeforeItChangesOrWhenItIsFetched() {
        final List<Integer> copied = new ArrayList<>();
        final StateTable<StringBuilder, String> table = new StateTable<>(id -> new StringBuilder(), (id, value) -> {
            copied.add(id);
            return value.toString();
        });
        table.of(1).append('a');
        table.of(2).append('b');
        final Supplier<Map<Integer, String>> captured = table.capture();
        IntStream.of(2, 2, 3).forEach(id -> table.of(id).append('c'));

        assertThat(copied).containsExactly(2);
        assertThat(captured.get()).isEqualTo(Map.of(1, "a", 2, "b"));
        assertThat(table.capture().get()).isEqualTo(Map.of(1, "a", 2, "bcc", 3, "c"));
    }

    private Recovery start(final ExchangeView target) {
        final Recovery from = new Recovery(target, directory, warnings::add);
        EmbeddedExchangeLink.start(from, exchange.config(), journal, warnings::add);
        return from;
    }

    private void enter(final int orders) {
        for (int i = 0; i < orders; i++) {
            trader.submit(new NewOrder().instrument(1).clientOrderId("n" + exchange.sequence()).side(Side.BUY)
                .limit(10_000).quantity(SandboxMarket.LOT));
        }
        Stream.generate(journal::next).takeWhile(Objects::nonNull).forEach(view::onRecord);
    }
}
