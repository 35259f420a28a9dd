package io.everbook.history;

import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.DefineParticipant;
import io.everbook.api.NewOrder;
import io.everbook.api.NewOrderList;
import io.everbook.api.OrderLeg;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What the writer does in any database. */
abstract class WriterContract extends StorageContract {
    static final Path SCHEMA_PAGE = Path.of(System.getProperty("everbook.root"), "docs/reference/history-schema.md");

    @Test
    void shouldAnswerTheQueriesOfTheManual() throws IOException {
        order(ANN, "offer", Side.SELL, 10_000, 400_000);
        IntStream.range(0, 3).forEach(i -> order(BOB, "bid" + i, Side.BUY, 10_000, 100_000));
        submit(OPERATOR, new BustTrade().instrument(1).bust(1));
        submit(OPERATOR, new BustTrade().instrument(1).correct(2, 20_000));
        final long kept = exchange.sequence();
        order(BOB, "lost", Side.BUY, 10_000, 100_000);
        write();
        promote(kept, 1);
        write();

        assertThat(Pattern.compile("(?s)```sql\n(.*?)```").matcher(Files.readString(SCHEMA_PAGE)).results()
            .map(query -> String.join(", ", rows(query.group(1))))).containsExactly(
                "ACCEPTED NEW 0.00000000, TRADED PARTIALLY_FILLED 1.00000000, TRADED PARTIALLY_FILLED 2.00000000,"
                    + " TRADED PARTIALLY_FILLED 3.00000000, BUSTED PARTIALLY_FILLED 3.00000000,"
                    + " CORRECTED PARTIALLY_FILLED 3.00000000",
                "3 SELL 100.00 1.00000000 0.100000 USDT, 2 SELL 200.00 1.00000000 0.100000 USDT",
                "BTC 400000 8, USDT 300000 6", Long.toString(exchange.balance(ANN, 1)), "1 2 1, 1 3 1");
        assertThat(rows("SELECT liquidity, account, fee, fee_asset FROM fills WHERE trade_id = 3 ORDER BY ordinal"))
            .containsExactly("TAKER 3 0.00200000 1", "MAKER 2 0.100000 3");
        assertThat(rows("SELECT high, volume, taker_buy_quote_volume, trades, last_trade_id FROM candles"))
            .hasSize(4).containsOnly("100.00 3.00000000 300.0000000000 3 3");
        assertThat(rows("SELECT client_order_id, status FROM void_orders"))
            .containsExactlyInAnyOrder("offer FILLED", "lost FILLED");
    }

    @Test
    void shouldKeepAmountsNamesAndListsExactlyEvenOfOrdersThatTheViewHasForgotten() {
        final String name = "'\"{\\,NULL};--";
        submit(ANN, new NewOrderList().instrument(1).oto(
            new OrderLeg().clientOrderId(name).side(Side.SELL).limit(999_999_999).quantity(777_777_777_000L),
            new OrderLeg().clientOrderId("next").side(Side.BUY).limit(1).quantity(100_000_000)));
        order(BOB, "old", Side.BUY, 1_000_000_000, 777_777_777);
        for (int i = 0; i <= SessionOrderCache.KEPT; i++) {
            submit(BOB, new NewOrder().instrument(2).clientOrderId("ioc" + i).side(Side.BUY).limit(10_000)
                .quantity(1_000).timeInForce(TimeInForce.IOC));
        }
        write();
        submit(OPERATOR, new BustTrade().instrument(1).correct(1, 999_999_997));
        write();

        assertThat(rows("SELECT client_order_id, list_client_order_id, contingency, price, executed_quote_quantity"
            + " FROM orders WHERE instrument = 1 ORDER BY sequence, ordinal")).containsExactly(
                name + " " + name + " OTO 9999999.99 77777777466.6666669000", "next null OTO 0.01 0",
                "old null null 10000000.00 77777777466.6666669000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldLeaveNoTraceOfLostRecordsExceptTheEvidence() throws IOException {
        for (int loss = 1; loss <= Suite.size(3, 20); loss++) {
            trade(random, 100);
            write();
            trade(random, 50);
            final long kept = exchange.sequence();
            trade(random, 100);
            write();
            final List<String> lost = rows("SELECT " + loss + ", t.* FROM trades t WHERE sequence > " + kept);
            promote(kept, loss);
            trade(random, loss % 2 * 150);
            write();

            assertThat(contents(database)).isEqualTo(fresh());
            assertThat(rows("SELECT * FROM void_trades WHERE loss = " + loss)).hasSameElementsAs(lost).isNotEmpty();
        }
        assertThat(rows("SELECT DISTINCT status FROM void_trade_corrections")).hasSize(2);
    }

    @Test
    void shouldNotLetReplacedSitesVoidANewerGeneration() throws IOException {
        trade(random, 30);
        final long kept = exchange.sequence();
        trade(random, 30);
        promote(kept, 1);
        trade(random, 30);
        write();
        final List<String> promoted = contents(database);
        exchange.close();
        IoUtil.delete(home().resolve("journal").toFile(), false);
        Files.move(home().resolve("old-journal"), home().resolve("journal"));
        open();

        final HistoryWriter writer = launch(config("writer"));
        awaitWarning("generation 0, but the database has generation 32");
        writer.close();
        assertThat(contents(database)).isEqualTo(promoted);

        promote(kept + 10, 2);
        write();
        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldVoidRecordsBeyondTheEndOfTheJournal() throws IOException {
        trade(random, 50);
        exchange.close();
        open();
        final long kept = exchange.sequence();
        trade(random, 50);
        write();
        exchange.close();
        JournalCuts.removeAfter(home(), kept);
        open();
        assertThat(exchange.sequence()).isEqualTo(kept);
        write();

        assertThat(contents(database)).isEqualTo(fresh());
        assertThat(rows("SELECT first_sequence - 1 FROM losses")).containsExactly(Long.toString(kept));
    }

    @Test
    void shouldRefillADatabaseThatIsOlderThanTheCheckpoint() {
        trade(random, 50);
        caughtUp(launch(config("earlier"))).close();
        trade(random, 50);
        caughtUp(launch(config("writer").database(newDatabase()))).close();
        trade(random, 50);
        write();

        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldCommitNothingOfABatchThatFails() {
        final HistoryWriter writer = caughtUp(launch(config("writer")));
        rows("ALTER TABLE candles RENAME COLUMN close TO hidden");
        trade(random, 50);
        awaitWarning("is not available");
        assertThat(rows("SELECT * FROM trades")).isEmpty();
        rows("ALTER TABLE candles RENAME COLUMN hidden TO close");
        caughtUp(writer);

        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    void shouldStopWhenASecondWriterTakesOver() {
        final HistoryWriter first = caughtUp(launch(config("first")));
        final long written = first.status().rows();
        caughtUp(launch(config("second"))).close();
        trade(random, 50);

        assertThat(first.awaitSequence(exchange.sequence(), TIMEOUT)).isFalse();
        assertThat(first.status().problem()).contains("another one has taken over");
        assertThat(first.status().rows()).isEqualTo(written);
    }

    @Test
    void shouldRefuseAnotherExchangeAndANewerSchema() {
        write();
        final List<String> before = contents(database);
        exchange.close();
        IoUtil.delete(home().toFile(), false);
        open();
        submit(OPERATOR, new DefineParticipant().participant(ANN));

        assertThatThrownBy(this::write).hasMessageContaining("belongs to another exchange");
        rows("INSERT INTO history_schema VALUES (99)");
        assertThatThrownBy(this::write).hasMessageContaining("schema version 99, but this build uses version 3");
        assertThat(contents(database)).isEqualTo(before);
        assertThat(rows("SELECT writer FROM history_position")).containsExactly("1");
    }

    @Test
    void shouldNotMigrateTheDatabaseOfAnotherExchange() throws IOException, SQLException {
        downgrade();
        exchange.close();
        IoUtil.delete(home().toFile(), false);
        open();
        submit(OPERATOR, new DefineParticipant().participant(ANN));

        assertThatThrownBy(this::write).hasMessageContaining("belongs to another exchange");
        assertThat(rows("SELECT MAX(version) FROM history_schema")).containsExactly("2");
    }

    @Test
    void shouldRecordAGapAndRestateOrdersAndBalancesAfterIt() throws IOException {
        order(ANN, "cheap", Side.SELL, 9_000, 100_000);
        order(BOB, "stays", Side.BUY, 10_000, 400_000);
        order(BOB, "ends", Side.BUY, 5_000, 100_000);
        write();
        final long written = exchange.sequence();
        submit(BOB, new CancelOrder().instrument(1).clientOrderId("ends"));
        order(BOB, "unseen", Side.BUY, 6_000, 100_000);
        order(ANN, "before", Side.SELL, 10_000, 100_000);
        exchange.snapshot().join();
        final long balance = exchange.balance(BOB, 1);
        order(ANN, "after", Side.SELL, 10_000, 100_000);
        exchange.close();
        JournalCuts.removeBefore(home(), written + 3);
        open();

        assertThatThrownBy(this::write).hasMessageContaining("set history.acceptGap=true");
        caughtUp(launch(config("writer").acceptGap(true))).close();
        assertThat(rows("SELECT first_sequence - %d, last_sequence - %1$d, missing FROM gaps".formatted(written)))
            .containsExactlyInAnyOrder("1 2 ALL", "3 3 POSTINGS");
        assertThat(rows("SELECT client_order_id, status, executed_quote_quantity FROM orders WHERE account = 3"))
            .containsExactlyInAnyOrder("stays PARTIALLY_FILLED 290.0000000000", "ends UNKNOWN 0", "unseen NEW 0");
        assertThat(rows("SELECT trade_id FROM fills WHERE account = 3")).containsExactlyInAnyOrder("1", "2", "3");
        assertThat(rows("SELECT balance_units FROM postings WHERE kind = 'OPENING' AND account = 3 AND asset = 1"))
            .containsExactly(Long.toString(balance));

        database = newDatabase();
        write();
        assertThat(rows("SELECT first_sequence FROM gaps WHERE missing = 'ALL'")).containsExactly("1");
    }

    @Test
    void shouldContinueWithoutAGapFromASnapshotWhenTheCheckpointsAreLost() throws IOException {
        trade(random, 150);
        final long snapshot = exchange.sequence();
        exchange.snapshot().join();
        caughtUp(launch(config("lost"))).close();
        trade(random, 300);
        exchange.close();
        open();
        final List<String> expected = fresh();
        exchange.close();
        JournalCuts.removeBefore(home(), snapshot + 1);
        open();
        write();

        assertThat(contents(database)).containsExactlyElementsOf(expected);
    }
}
