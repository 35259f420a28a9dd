package io.everbook.embedded;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.SetFees;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** The engine's tests freeze every kind of state. Here the tables have many pages, and another thread reads them. */
@Timeout(120)
class SnapshotUnderLoadTest {
    private static final EngineConfig ENGINE = EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION)
        .spotRisk().maxOrders(1 << 18).maxAccounts(1 << 13).conclude();
    private static final EventListener SILENT = new EventListener() { };
    private static final int INSTRUMENTS = 3;
    private static final int FIRMS = 700;
    private static final int ACCOUNTS_PER_FIRM = 8;

    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<TradingSession> traders = new ArrayList<>();
    @TempDir
    private Path directory;
    private TradingSession operator;
    private int orders;

    @Test
    void shouldEqualTheSnapshotOfAReplay() {
        final List<Path> files = new ArrayList<>();
        final List<Long> sequences = new ArrayList<>();
        try (EmbeddedExchange exchange = open(EmbeddedConfig.builder())) {
            for (int round = 0; round < 4; round++) {
                trade(exchange, 20_000);
                sequences.add(exchange.sequence());
                final CompletableFuture<Path> file = exchange.snapshot();
                for (int commands = 0; commands < 50_000 && !file.isDone(); commands += 100) {
                    trade(exchange, 100);
                }
                files.add(file.join());
            }
        }

        for (int i = 0; i < files.size(); i++) {
            assertThat(files.get(i)).as("seed %d", seed).hasSameBinaryContentAs(replay(sequences.get(i)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadTheJournalOnlyToVerify(final boolean verifies) throws IOException {
        try (EmbeddedExchange exchange = open(EmbeddedConfig.builder().verifySnapshots(verifies))) {
            trade(exchange, 100);
            damageARecord();

            final Throwable failure = catchThrowable(exchange.snapshot()::join);
            assertThat(String.valueOf(failure)).contains(verifies ? "checksum" : "null");
        }
    }

    private void damageARecord() throws IOException {
        final long timeNs;
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            reader.seek(5);
            timeNs = reader.next().timeNs();
        }
        try (Stream<Path> files = Files.list(directory.resolve("journal"));
            FileChannel file = FileChannel.open(
                files.filter(path -> path.toString().endsWith(".cq4")).findFirst().orElseThrow(), READ, WRITE)) {
            final ByteBuffer bytes = file.map(FileChannel.MapMode.READ_WRITE, 0, file.size()).order(LITTLE_ENDIAN);
            final int time = IntStream.iterate(Long.BYTES, at -> at + Integer.BYTES)
                .filter(at -> bytes.getLong(at - Long.BYTES) == 5 && bytes.getLong(at) == timeNs)
                .findFirst().orElseThrow();
            bytes.putLong(time, timeNs ^ 1);
        }
    }

    /** Each replay starts from the snapshot of the one before. */
    private Path replay(final long sequence) {
        try (SnapshotFollower replay = new SnapshotFollower(new FollowerSettings(directory.resolve("journal"),
            directory.resolve("replayed"), EngineFactory.of(ENGINE), skipped -> false, 0, StopPoints.NONE,
            message -> { }))) {
            return replay.take(sequence).join().file();
        }
    }

    private EmbeddedExchange open(final EmbeddedConfig.Builder config) {
        final EmbeddedExchange exchange = EmbeddedExchange.open(config.directory(directory).engine(ENGINE).conclude());
        operator = exchange.logon(1, SILENT);
        for (int instrument = 1; instrument <= INSTRUMENTS; instrument++) {
            operator.submit(new DefineInstrument().instrument(instrument).tickSize(1).lotSize(1));
            operator.submit(new ChangeInstrumentRules().instrument(instrument).assets(instrument + 1, 1));
        }
        operator.submit(new SetFees().rates(1_000, 2_000));
        enrol(exchange);
        return exchange;
    }

    private void enrol(final EmbeddedExchange exchange) {
        final int firm = traders.size() + 2;
        operator.submit(new DefineParticipant().participant(firm));
        operator.submit(new DefineSession().newSession(firm).participant(firm));
        for (int i = 0; i < ACCOUNTS_PER_FIRM; i++) {
            final int account = traders.size() * ACCOUNTS_PER_FIRM + i + 1;
            operator.submit(new DefineAccount().account(account).participant(firm));
            for (int asset = 1; asset <= INSTRUMENTS + 1; asset++) {
                operator.submit(new AdjustBalance().account(account).asset(asset).deposit(1L << 40));
            }
        }
        traders.add(exchange.logon(firm, SILENT));
    }

    /** An order's number determines its owner, so that cancels and amends find it. */
    private void trade(final EmbeddedExchange exchange, final int commands) {
        for (int i = 0; i < commands; i++) {
            final int kind = random.nextInt(1_000);
            final int order = kind < 600 ? ++orders : 1 + random.nextInt(orders + 1);
            final int owner = order % Math.min(FIRMS, 1 + order / 100) % traders.size();
            final int instrument = 1 + order % INSTRUMENTS;
            final TradingSession trader = traders.get(owner);
            if (kind < 600) {
                final boolean buys = random.nextBoolean();
                trader.submit(new NewOrder().instrument(instrument).clientOrderId(0, order)
                    .account(owner * ACCOUNTS_PER_FIRM + 1 + random.nextInt(ACCOUNTS_PER_FIRM))
                    .side(buys ? Side.BUY : Side.SELL).quantity(1 + random.nextInt(50))
                    .limit(10_000 + (buys ? -1 : 1) * (random.nextInt(2_000) - 200)));
            } else if (kind < 850) {
                trader.submit(new CancelOrder().instrument(instrument).clientOrderId(0, order));
            } else if (kind < 999) {
                trader.submit(new AmendOrder().instrument(instrument).clientOrderId(0, order).quantity(60));
            } else {
                trader.submit(new MassCancel().instrument(instrument));
            }
            if (traders.size() < FIRMS && traders.size() <= orders / 100 + 1) {
                enrol(exchange);
            }
        }
    }
}
