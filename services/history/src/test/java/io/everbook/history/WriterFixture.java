package io.everbook.history;

import io.everbook.api.AmendOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.Epoch;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.SetName;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.gateway.sandbox.JournalCuts;
import io.everbook.gateway.sandbox.PerpetualScript;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.history.sql.Table;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** The sandbox's market with fees and a manual clock, and writers for it. Quantities are in lots. */
abstract class WriterFixture {
    /** The results are compared with those of {@link #fresh}, which has the default. */
    static final int PARTITION_RECORDS = 90;
    static final int OPERATOR = 1;
    static final int ANN = 2;
    static final int BOB = 3;
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    final List<String> warnings = new CopyOnWriteArrayList<>();
    @TempDir
    Path directory;
    HistoryDatabase database;
    EmbeddedExchange exchange;
    long nowNs = TimeUnit.DAYS.toNanos(20_000);

    private final Map<Integer, TradingSession> sessions = new HashMap<>();
    private final List<HistoryWriter> writers = new ArrayList<>();

    abstract HistoryDatabase newDatabase();

    @BeforeEach
    void createExchange() {
        database = newDatabase();
        open();
        Stream.of(SandboxMarket.market(), SandboxMarket.trader(ANN), SandboxMarket.trader(BOB)).flatMap(List::stream)
            .forEach(command -> submit(OPERATOR, command));
        submit(OPERATOR, new SetName().kind(NameKind.INSTRUMENT).id(1).name("BTC/USDT"));
        submit(OPERATOR, new SetFees().instrument(1).rates(1_000, 2_000));
        submit(OPERATOR, new SetOrderLimits().instrument(1).feeInReceivedAsset(true));
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(writers);
        exchange.close();
    }

    Path home() {
        return directory.resolve("exchange");
    }

    void open() {
        sessions.clear();
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(home()).clock(() -> nowNs)
            .engine(PerpetualScript.engine().conclude().amongSites()).messages(message -> { }).conclude());
    }

    void submit(final int session, final Command<?> command) {
        nowNs += 1_000;
        assertThat(sessions.computeIfAbsent(session, id -> exchange.logon(id, new EventListener() { })).submit(command))
            .isPositive();
    }

    void order(final int session, final String name, final Side side, final long price, final long lots) {
        submit(session, new NewOrder().instrument(1).clientOrderId(name).side(side).limit(price)
            .quantity(lots * SandboxMarket.LOT));
    }

    /** Commands on a few names and prices, so that most apply. The others are rejected. */
    void trade(final Random random, final int commands) {
        for (int i = 0; i < commands; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(random.nextInt(random.nextInt(30) == 0 ? 2_000_000 : 50));
            final int session = ANN + random.nextInt(2);
            final Side side = session == ANN ? Side.SELL : Side.BUY;
            final String earlier = "o" + (exchange.sequence() - random.nextInt(20));
            final String name = "o" + exchange.sequence();
            final long price = 10_000 + random.nextInt(5);
            switch (random.nextInt(12)) {
                case 0 -> submit(session, new CancelOrder().instrument(1).clientOrderId(earlier));
                case 1, 2 -> submit(
                    session, new AmendOrder().instrument(1).clientOrderId(earlier).newClientOrderId(name).price(price));
                case 3 -> submit(OPERATOR, new BustTrade().instrument(1).bust(1 + random.nextInt(60)));
                case 4 -> submit(OPERATOR, new BustTrade().instrument(1).correct(1 + random.nextInt(60), price));
                case 5 -> submit(OPERATOR, new SetName().kind(NameKind.ACCOUNT).id(session).name(name));
                default -> order(session, name, side, price, 1 + random.nextInt(900));
            }
        }
    }

    HistoryConfig config(final String name) {
        return new HistoryConfig().directory(directory.resolve(name)).database(database).messages(warnings::add)
            .partitionRecords(PARTITION_RECORDS);
    }

    HistoryWriter launch(final HistoryConfig config) {
        writers.add(0, HistoryWriter.launch(config, exchange));
        return writers.get(0);
    }

    HistoryWriter caughtUp(final HistoryWriter writer) {
        assertThat(writer.awaitSequence(exchange.sequence(), TIMEOUT)).as("%s", warnings).isTrue();
        return writer;
    }

    void promote(final long kept, final int count) throws IOException {
        exchange.close();
        JournalCuts.promote(home(), kept, count * Epoch.SITES);
        open();
    }

    void write() {
        caughtUp(launch(config("writer"))).close();
    }

    void awaitWarning(final String text) {
        await(() -> warnings.stream().anyMatch(warning -> warning.contains(text)));
    }

    void await(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).as("%s", warnings).isLessThan(TIMEOUT);
            LockSupport.parkNanos(20_000_000);
        }
    }

    /** The contents that a writer produces in one run from the journal as it is now, in SQLite. */
    List<String> fresh() {
        final HistoryConfig config = new HistoryConfig().directory(directory.resolve("fresh " + writers.size()));
        caughtUp(launch(config)).close();
        return contents(config.database());
    }

    static List<String> contents(final HistoryDatabase of) {
        return rows(of, Stream.concat(Stream.of("SELECT sequence, checksum, generation, time_ns FROM history_position"),
            Stream.of(Table.values()).map(table -> "SELECT '" + table + "', t.* FROM " + table + " t")).toList())
            .stream().sorted().toList();
    }

    List<String> rows(final String query) {
        return rows(database, List.of(query));
    }

    static List<String> rows(final HistoryDatabase of, final List<String> statements) {
        try (Connection connection = of.connect(); Statement statement = connection.createStatement()) {
            final List<String> rows = new ArrayList<>();
            for (final String text : statements) {
                final ResultSet row = statement.execute(text) ? statement.getResultSet() : null;
                while (row != null && row.next()) {
                    final List<String> values = new ArrayList<>();
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(row.getObject(i) instanceof Boolean flag ? flag ? "1" : "0" : row.getString(i));
                    }
                    rows.add(String.join(" ", values));
                }
            }
            return rows;
        } catch (final SQLException ex) {
            throw new AssertionError(ex);
        }
    }
}
