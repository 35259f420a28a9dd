package io.everbook.history;

import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.gateway.history.HistoryException;
import io.everbook.gateway.history.HistoryReader;
import io.everbook.gateway.history.OrderFilter;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.Decimals;
import io.everbook.gateway.state.Symbol;
import io.everbook.history.query.Readers;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** How any database is migrated, and how its old rows are dropped. */
abstract class StorageContract extends PerpetualsContract {
    private static final Symbol SYMBOL =
        new Symbol(1, "BTC/USDT", "BTC", "USDT", new Decimals(2), new Decimals(8), new Decimals(8), new Decimals(6));
    private static final String BALANCES = "SELECT account, asset, balance_units FROM (SELECT *, ROW_NUMBER() OVER"
        + " (PARTITION BY account, asset ORDER BY sequence DESC, ordinal DESC) AS age FROM postings"
        + " WHERE book = 'ACCOUNT') p WHERE age = 1 ORDER BY 1, 2";

    final Random random = new Random(1);

    @Test
    @Tag(Suite.MEDIUM)
    void shouldGiveTheSameAnswersBeforeDuringAndAfterAMigration() throws IOException, SQLException {
        trade(random, 150);
        final long kept = exchange.sequence();
        trade(random, 50);
        write();
        final List<Object> expected = pages();
        downgrade();
        rows("CREATE VIEW counted AS SELECT COUNT(*) FROM fills");
        assertThat(pages()).isEqualTo(expected);

        rows("CREATE TABLE balance_events (obstacle INTEGER)");
        assertThatThrownBy(this::write).hasMessageContainingAll("is unchanged", "already exists", "rename or drop");
        assertThat(pages()).isEqualTo(expected);
        rows("DROP TABLE balance_events");
        try (HistoryWriter writer = launch(config("writer"))) {
            caughtUp(writer);
            assertThat(pages()).isEqualTo(expected);
            trade(random, 150);
            caughtUp(writer);
        }
        assertThat(contents(database)).isEqualTo(fresh());
        assertThat(rows("SELECT * FROM counted")).isEqualTo(rows("SELECT COUNT(*) FROM fills"));

        promote(kept, 1);
        trade(random, 150);
        write();
        assertThat(contents(database)).isEqualTo(fresh());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldExportEachRowOnceAndKeepWhatDescribesThePresent() throws IOException, SQLException {
        order(ANN, "resting", Side.SELL, 20_000, 500);
        trade(random, 100);
        downgrade();
        trade(random, 200);
        nowNs += TimeUnit.DAYS.toNanos(3);
        IntStream.range(0, 100).forEach(i -> order(BOB, "late" + i, Side.BUY, 100, 1));
        write();
        final List<String> before = contents(database);
        final List<String> balances = rows(BALANCES);
        final List<String> open = rows("SELECT * FROM orders WHERE " + Table.IS_OPEN);
        final Map<Table, List<String>> all =
            Table.APPENDED.stream().collect(Collectors.toMap(each -> each, this::rows));
        final Path archive = Files.createFile(directory.resolve("archive"));

        try (HistoryWriter writer = launch(config("writer").retention(Duration.ofDays(1), archive))) {
            caughtUp(writer);
            awaitWarning("cannot be moved");
            assertThat(writer.isRetentionFailing()).isTrue();
            assertThat(contents(database)).isEqualTo(before);
            Files.delete(archive);
            await(() -> rows("SELECT * FROM history_partitions WHERE state = 'DROPPED'").size() == 3);
            assertThat(writer.isRetentionFailing()).isFalse();
        }

        assertThat(rows("SELECT * FROM history_partitions WHERE state = 'FULL'")).hasSize(1);
        assertThat(rows(BALANCES)).isEqualTo(balances);
        assertThat(rows("SELECT * FROM orders WHERE " + Table.IS_OPEN)).hasSameElementsAs(open);
        for (final Table table : Table.APPENDED) {
            final List<String> exported = exported(archive, table);
            final List<String> left = rows(table);
            assertThat(exported).doesNotHaveDuplicates();
            assertThat(Stream.concat(exported.stream(), left.stream())).hasSameElementsAs(all.get(table));
            assertThat(left.stream().filter(exported::contains)).as("%s", table).hasSizeLessThan(exported.size() / 4);
        }

        final long kept = exchange.sequence();
        submit(ANN, new CancelOrder().instrument(1).clientOrderId("resting"));
        write();
        promote(kept, 1);
        write();
        assertThat(rows("SELECT status FROM orders WHERE client_order_id = 'resting'")).containsExactly("NEW");
    }

    @Test
    void shouldKeepAnOrderWhoseBustWasLostBetweenTheExportAndTheDrop() throws IOException {
        tradeInAnExpiredPartition();
        final long kept = exchange.sequence();
        submit(OPERATOR, new BustTrade().instrument(1).bust(1));
        write();
        // The export has left out both orders, because the bust has changed them.
        rows("UPDATE history_partitions SET state = 'EXPORTED' WHERE first_sequence = 1");
        promote(kept, 1);
        write();

        dropFirstPartition();

        assertThat(rows("SELECT client_order_id FROM orders WHERE status = 'FILLED'")).containsOnly("sold", "bought");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldRecordOnlyTheCorrectionWhenADroppedTradeIsBusted() {
        tradeInAnExpiredPartition();
        dropFirstPartition();
        final List<String> orders = rows(Table.ORDERS);

        submit(OPERATOR, new BustTrade().instrument(1).bust(1));
        write();

        assertThat(rows("SELECT trade_id, status FROM trade_corrections")).containsExactly("1 BUSTED");
        assertThat(rows(Table.ORDERS)).containsExactlyInAnyOrderElementsOf(orders);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStoreExactlyTheOrdersWithAFillAcrossRestartsAndALoss() throws IOException {
        trade(random, 150);
        writeFills();
        order(ANN, "unfilled", Side.SELL, 10_010, 5);
        final long kept = exchange.sequence();
        submit(BOB, new NewOrder().instrument(1).clientOrderId("sweep").side(Side.BUY).limit(10_010)
            .quantity(100_000 * SandboxMarket.LOT));
        writeFills();
        assertThat(rows("SELECT status FROM orders WHERE client_order_id = 'unfilled'")).containsExactly("FILLED");
        promote(kept, 1);
        writeFills();
        assertThat(rows("SELECT status FROM orders WHERE client_order_id = 'unfilled'")).isEmpty();
        trade(random, 200);
        writeFills();

        final HistoryConfig full = new HistoryConfig().directory(directory.resolve("full"));
        caughtUp(launch(full)).close();
        final String hasFill = " WHERE CAST(executed_quantity AS REAL) > 0";
        for (final String query : List.of("SELECT order_id, time_ns, updated_ns, " + Table.ORDER_STATE + " FROM orders",
            "SELECT * FROM executions")) {
            assertThat(rows(query)).containsExactlyInAnyOrderElementsOf(rows(full.database(), List.of(query + hasFill)))
                .hasSizeBetween(50, rows(full.database(), List.of(query)).size() - 1);
        }
        final Predicate<String> isOther = row -> !row.startsWith("orders") && !row.startsWith("executions");
        assertThat(contents(database).stream().filter(isOther))
            .isEqualTo(contents(full.database()).stream().filter(isOther).toList());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldFollowStoredOrdersAfterTheDetailIsReducedAndNotDenyOmittedOnes() {
        order(ANN, "stored", Side.SELL, 20_000, 5);
        write();
        assertThat(find("never")).isNull();
        order(ANN, "omitted", Side.SELL, 20_000, 5);
        submit(ANN, new MassCancel());
        writeFills();

        assertThat(rows("SELECT client_order_id, status FROM orders")).containsExactly("stored CANCELED");
        assertThat(find("stored")).isNotNull();
        assertThatThrownBy(() -> find("omitted")).isInstanceOf(HistoryException.class);
    }

    private void writeFills() {
        caughtUp(launch(config("writer").detail(HistoryDetail.FILLS))).close();
    }

    private HistoryReader.OrderRow find(final String name) {
        try (HistoryReader reader = Readers.of(database)) {
            reader.begin(exchange.sequence(), exchange.chain(), System.nanoTime() + TIMEOUT.toNanos());
            return reader.order(ANN, Map.of(1, SYMBOL), 0, name);
        }
    }

    private void tradeInAnExpiredPartition() {
        order(ANN, "sold", Side.SELL, 10_000, 500);
        order(BOB, "bought", Side.BUY, 10_000, 500);
        while (exchange.sequence() < PARTITION_RECORDS) {
            submit(ANN, new CancelOrder().instrument(1).clientOrderId("unknown"));
        }
        nowNs += TimeUnit.DAYS.toNanos(3);
        order(BOB, "late", Side.BUY, 10_000, 500);
    }

    private void dropFirstPartition() {
        try (HistoryWriter writer = launch(config("writer").retention(Duration.ofDays(1), directory.resolve("old")))) {
            caughtUp(writer);
            await(() -> rows("SELECT * FROM history_partitions WHERE state = 'DROPPED'").size() == 1);
        }
    }

    private List<String> rows(final Table table) {
        return rows("SELECT " + table.columns() + " FROM " + table);
    }

    private static List<String> exported(final Path archive, final Table table) throws IOException {
        final List<String> rows = new ArrayList<>();
        for (final String partition : archive.toFile().list()) {
            try (InputStream in =
                new GZIPInputStream(Files.newInputStream(archive.resolve(partition).resolve(table + ".jsonl.gz")))) {
                new String(in.readAllBytes(), UTF_8).lines().skip(1).forEach(line -> rows.add(
                    line.replaceAll("[]\\[\"]", "").replace(',', ' ').replace("true", "1").replace("false", "0")));
            }
        }
        return rows;
    }

    private List<Object> pages() {
        try (HistoryReader reader = Readers.of(database)) {
            assertThat(reader.begin(exchange.sequence(), exchange.chain(), System.nanoTime() + TIMEOUT.toNanos()))
                .isTrue();
            final long timeNs = reader.trades(SYMBOL, Page.latest(40)).get(0).timeNs();
            return Stream.of(Page.latest(30), new Page(20, Page.NONE, Long.MAX_VALUE, 30, 0),
                new Page(Page.NONE, timeNs, Long.MAX_VALUE, 30, 0), new Page(Page.NONE, Page.NONE, timeNs, 30, 0))
                .<Object>map(page -> List.of(
                    reader.orders(ANN, new PerpetualHistory.Holder(ANN, ANN), SYMBOL, OrderFilter.ALL, page),
                    reader.fills(BOB, new PerpetualHistory.Holder(BOB, BOB), SYMBOL, 0, page),
                    reader.trades(SYMBOL, page))).toList();
        }
    }

    /** Replaces the database with one of schema version 2 that has all records so far. */
    void downgrade() throws IOException, SQLException {
        write();
        final HistoryDatabase written = database;
        database = newDatabase();
        try (Connection source = written.connect(); Connection target = database.connect(true)) {
            final Sql sql = new Sql(target);
            final StringBuilder script =
                new StringBuilder("CREATE TABLE history_schema (version INTEGER PRIMARY KEY);");
            for (final String name : List.of("schema-1.sql", "schema-2.sql")) {
                try (InputStream in = Schema.class.getResourceAsStream(name)) {
                    script.append(new String(in.readAllBytes(), UTF_8).replaceAll("--.*", "")
                        .replace("NUMERIC", sql.isSqlite() ? "TEXT" : "NUMERIC"));
                }
            }
            script.append("INSERT INTO history_schema VALUES (1), (2); DELETE FROM history_position");
            sql.transaction(() -> {
                Stream.of(script.toString().split(";")).forEach(sql::execute);
                Stream.concat(Stream.of(Table.values()), Stream.of("history_position", "history_checksums"))
                    .forEach(table -> new Sql(source).forEach(row -> copy(row, sql, table), "SELECT * FROM " + table));
            });
        }
    }

    private static void copy(final ResultSet row, final Sql target, final Object table) throws SQLException {
        final Object[] values = new Object[row.getMetaData().getColumnCount() - (table == Table.ORDERS ? 1 : 0)];
        for (int i = 0; i < values.length; i++) {
            values[i] = row.getObject(i + 1);
        }
        target.update("INSERT INTO " + table + " VALUES (?" + ", ?".repeat(values.length - 1) + ")", values);
    }
}
