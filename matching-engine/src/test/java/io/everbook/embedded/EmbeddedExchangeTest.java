package io.everbook.embedded;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.ExchangeListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EmbeddedExchangeTest {
    private static final EngineConfig ENGINE = EngineConfig.builder().maxOrders(1 << 16).conclude();
    /** A busy machine compiles late, and what is not compiled yet may allocate. */
    private static final int STEADY_BY_ROUND = 20;
    private static final EventListener NOBODY = new EventListener() {
    };

    @TempDir
    Path directory;

    private final List<String> messages = new ArrayList<>();
    private final Story everyone = new Story();
    private final Story story = new Story();
    private final Story otherStory = new Story();

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldDecideBeforeSubmitReturns(final Durability durability) {
        final EmbeddedConfig.Builder config = config().durability(durability).groupCommit(1, 0);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude())) {
            define(exchange);
            final TradingSession session = exchange.logon(11, story);

            assertThat(session.submit(buy(100, 7))).isEqualTo(1);
            assertThat(session.submit(buy(99, 7))).isEqualTo(2);

            assertThat(story.lines).containsExactly("logon 0/0", "accepted 1 #1", "accepted 2 #2");
            assertThat(exchange.book(1).quantity(Side.BUY, 0)).isEqualTo(7);
            assertThat(session.unanswered()).isZero();
            assertThat(session.poll()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    @Tag(Suite.MEDIUM)
    void shouldWriteTheSameJournalForBatchesAsForSingleCommands(final Durability durability) {
        final long seed = Suite.seed();
        final long[] alone = play(durability, seed, 0);

        assertThat(play(durability, seed, 7)).as("seed %d", seed).isEqualTo(alone);
        assertThat(play(durability, seed, 150)).as("seed %d", seed).isEqualTo(alone);
    }

    /** Returns the chain and the state hash. A capacity of 0 submits each command alone. */
    private long[] play(final Durability durability, final long seed, final int capacity) {
        final OrderFlow flow = new OrderFlow(seed);
        final Path own = directory.resolve("batches-of-" + capacity);
        try (EmbeddedExchange exchange =
            EmbeddedExchange.open(config().directory(own).durability(durability).clock(() -> 1L << 60).conclude())) {
            define(exchange);
            final List<TradingSession> sessions = Stream.of(11, 12, 13).map(id -> exchange.logon(id, NOBODY)).toList();
            final CommandBatch batch = exchange.newBatch(Math.max(1, capacity));
            for (int place = 0; place < 1_050; place++) {
                final Command<?> command = flow.command(place).memo(place % 5 == 0 ? new byte[1 + place % 300] : null);
                if (capacity == 0) {
                    sessions.get(place % OrderFlow.SESSIONS).submit(command);
                } else if (batch.add(sessions.get(place % OrderFlow.SESSIONS), command) == capacity - 1) {
                    assertThat(batch.submit()).isZero();
                }
            }
            return new long[] {exchange.chain(), exchange.fullHash()};
        }
    }

    @Test
    void shouldDecideTheRestOfABatchAfterARefusalAndAfterAListenerHasThrown() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession fenced = exchange.logon(11, NOBODY);
            final TradingSession maker = exchange.logon(11, story);
            final TradingSession taker = exchange.logon(13, new EventListener() {
                @Override
                public void onOrderExecuted(final OrderExecutedDecoder event) {
                    throw new IllegalStateException("from the listener");
                }
            });
            final CommandBatch batch = exchange.newBatch(4);
            batch.add(maker, buy(100, 7));
            batch.add(fenced, buy(100, 1));
            batch.add(taker, sell(100, 3));
            assertThat(batch.add(maker, buy(99, 7))).isEqualTo(3);
            assertThatThrownBy(() -> batch.add(maker, buy(98, 7))).hasMessageContaining("full with 4 commands");

            assertThatThrownBy(batch::submit).hasMessage("from the listener");

            assertThat(IntStream.range(0, 4).mapToLong(batch::result))
                .containsExactly(1L, TradingSession.CLOSED, 1L, 2L);
            assertThat(story.lines).containsExactly("logon 0/0", "accepted 1 #1", "executed 3 #2", "accepted 2 #3");
            batch.add(fenced, buy(100, 1));
            assertThat(batch.submit()).isEqualTo(1);
            assertThat(batch.submit()).isZero();
        }
    }

    @Test
    void shouldDecideTheRestOfABatchAfterACommandThatThrows() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final CommandBatch batch = exchange.newBatch(2);
            batch.add(exchange.logon(Genesis.OPERATOR_SESSION, NOBODY), new ChangePolicy().fees("MISSPELT"));
            batch.add(exchange.logon(11, NOBODY), buy(100, 7));

            assertThatThrownBy(batch::submit).hasMessageContaining("MISSPELT");

            assertThat(IntStream.range(0, 2).mapToLong(batch::result)).containsExactly(CommandBatch.FAILED, 1L);
        }
    }

    @Test
    void shouldRefuseABatchOfNoCapacityAndASessionOfAnotherExchange(@TempDir final Path other) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude());
            EmbeddedExchange stranger = EmbeddedExchange.open(config().directory(other).conclude())) {
            define(stranger);

            assertThatThrownBy(() -> exchange.newBatch(0)).hasMessageContaining("from 1 to 65536, but is 0");
            assertThatThrownBy(() -> exchange.newBatch(1).add(stranger.logon(11, NOBODY), buy(100, 7)))
                .hasMessageContaining("its own exchange");
        }
    }

    @Test
    void shouldTellEachSessionItsOwnEventsAndOneListenerAll() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession maker = exchange.logon(11, story);
            final TradingSession taker = exchange.logon(13, otherStory);
            everyone.lines.clear();

            maker.submit(buy(100, 7));
            taker.submit(sell(100, 3));

            assertThat(story.lines).containsExactly("logon 0/0", "accepted 1 #1", "executed 3 #2");
            assertThat(otherStory.lines).containsExactly("logon 0/0", "accepted 1 #1", "executed 3 #2");
            assertThat(everyone.lines)
                .containsExactly("accepted 1 #1", "accepted 1 #1", "executed 3 #2", "executed 3 #2");
        }
    }

    @Test
    void shouldTellASessionWhatItMissedWhenItLogsOnLater() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession maker = exchange.logon(11, story);
            maker.submit(buy(100, 7));
            maker.submit(buy(101, 7));
            maker.close();
            exchange.logon(13, NOBODY).submit(sell(100, 9));
        }

        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            exchange.logon(11, 1, otherStory);
            assertThat(otherStory.lines)
                .containsExactly("logon 2/4", "accepted 2 #2", "executed 7 #3", "executed 2 #4");
            otherStory.lines.clear();
            exchange.logon(11, 3, otherStory);
            assertThat(otherStory.lines).containsExactly("logon 2/4", "executed 2 #4");
            otherStory.lines.clear();
            exchange.logon(11, 0, otherStory);
            assertThat(otherStory.lines).hasSize(5);
            otherStory.lines.clear();
            exchange.logon(11, 4, otherStory);
            assertThat(otherStory.lines).containsExactly("logon 2/4");
        }
    }

    @Test
    void shouldTellOnceOfEachCommandWhetherItWasAcceptedAndWhere() {
        final List<String> decided = new ArrayList<>();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession session = exchange.logon(11, new ExchangeListener() {
                @Override
                public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
                    decided.add(commandNumber + " " + reason + " " + (sequence == exchange.sequence()));
                }
            });
            session.submit(buy(100, 7));
            session.submit(sell(100, 3));
            session.submit(buy(100, 0));
            session.submit(new MassCancel());
        }
        assertThat(decided).containsExactly(
            "1 NONE true", "2 NONE true", "3 INVALID_FIELD true", "4 NONE true");
    }

    @Test
    void shouldShowWhatAccountsOwn() {
        final EngineConfig engine = EngineConfig.builder().maxOrders(1 << 10).spotRisk().conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().engine(engine).conclude())) {
            define(exchange);
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, NOBODY);
            operator.submit(new DefineAccount().account(4).participant(2));
            operator.submit(new ChangeSession().targetSession(11).account(4));
            operator.submit(new AdjustBalance().account(4).asset(1).deposit(1_000));
            operator.submit(new ChangeInstrumentRules().instrument(1).assets(2, 1));
            exchange.logon(11, NOBODY).submit(buy(100, 7));

            assertThat(exchange.balance(4, 1)).isEqualTo(1_000);
            assertThat(exchange.reserved(4, 1)).isEqualTo(700);
            assertThat(exchange.balance(4, 2)).isZero();
            assertThat(exchange.balance(99, 1)).isZero();
        }
    }

    @Test
    void shouldSayWhichDirectoryToSet() {
        assertThatThrownBy(() -> EmbeddedConfig.builder().conclude()).isInstanceOf(EverbookException.class)
            .hasMessageContaining("with EmbeddedConfig.builder().directory(");
    }

    @Test
    void shouldFenceTheEarlierLogonOfASession() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession earlier = exchange.logon(11, story);
            final TradingSession later = exchange.logon(11, otherStory);

            assertThat(earlier.submit(buy(100, 7))).isEqualTo(TradingSession.CLOSED);
            assertThat(later.submit(buy(100, 7))).isEqualTo(1);
            assertThat(story.lines).containsExactly("logon 0/0");
        }
    }

    @Test
    void shouldRefuseAnUnknownSession() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            assertThatThrownBy(() -> exchange.logon(99, NOBODY)).hasMessageContaining("there is no session 99");
        }
    }

    @Test
    void shouldGoOnWhereItWasAfterReopening() {
        final long hash;
        final long sequence;
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            run(exchange, 0, 600);
            final CompletableFuture<Path> snapshot = exchange.snapshot();
            run(exchange, 600, 900);
            assertThat(snapshot.join()).exists();
            hash = exchange.businessHash();
            sequence = exchange.sequence();
        }

        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            assertThat(exchange.businessHash()).isEqualTo(hash);
            assertThat(exchange.sequence()).isGreaterThan(sequence);
            run(exchange, 900, 1_000);
        }
        assertThat(messages).isEmpty();
    }

    @Test
    void shouldHandAListenersExceptionToTheSubmitterWhenAllIsDone() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession maker = exchange.logon(11, new Throwing("maker"));
            assertThatThrownBy(() -> maker.submit(buy(100, 7))).hasMessage("maker");
            final TradingSession taker = exchange.logon(13, otherStory);

            assertThatThrownBy(() -> taker.submit(sell(100, 3))).hasMessage("maker");
            assertThat(otherStory.lines).containsExactly("logon 0/0", "accepted 1 #1", "executed 3 #2");
            assertThat(maker.submit(buy(50, 1))).isPositive();
            assertThat(taker.submit(sell(200, 3))).isEqualTo(2);
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            assertThat(exchange.book(1).quantity(Side.BUY, 0)).isEqualTo(4);
        }
    }

    @Test
    void shouldRefuseACallBackFromAListener() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            define(exchange);
            final TradingSession[] session = new TradingSession[1];
            session[0] = exchange.logon(11, new EventListener() {
                @Override
                public void onOrderAccepted(final OrderAcceptedDecoder event) {
                    session[0].submit(buy(1, 1));
                }
            });

            assertThatThrownBy(() -> session[0].submit(buy(100, 7))).hasMessageContaining("called back");
            assertThat(exchange.book(1).levels(Side.BUY)).isEqualTo(1);
        }
    }

    @Test
    void shouldRefuseASecondExchangeInTheDirectory() {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            assertThatThrownBy(() -> EmbeddedExchange.open(config().conclude()))
                .isInstanceOf(EverbookException.class).hasMessageContaining("has a writer already");
            define(exchange);
        }
    }

    @Test
    void shouldRefuseOtherEngineSettingsThanItBeganWith() {
        EmbeddedExchange.open(config().conclude()).close();
        final EmbeddedConfig other = config().engine(EngineConfig.builder().maxOrders(5).conclude()).conclude();

        assertThatThrownBy(() -> EmbeddedExchange.open(other)).hasMessageContaining("maxOrders=5");
    }

    @Test
    void shouldTakeNothingAfterTheJournalFailed() {
        final boolean[] failing = {false};
        final StopPoints full = (point, sequence) -> {
            if (failing[0] && point == StopPoint.BEFORE_APPEND) {
                throw new InternalError("full");
            }
        };
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().stopPoints(full).conclude())) {
            define(exchange);
            final TradingSession session = exchange.logon(11, story);
            session.submit(buy(100, 7));
            failing[0] = true;
            assertThatThrownBy(() -> session.submit(buy(100, 8))).hasMessageContaining("full");
            failing[0] = false;
            assertThatThrownBy(() -> session.submit(buy(100, 9))).hasMessageContaining("no more commands are accepted");
            assertThat(story.lines).containsExactly("logon 0/0", "accepted 1 #1");
        }

        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            assertThat(exchange.book(1).quantity(Side.BUY, 0)).isEqualTo(7);
        }
    }

    @Test
    void shouldTakeNothingWhenClosed() {
        final EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude());
        define(exchange);
        final TradingSession session = exchange.logon(11, story);
        exchange.close();

        assertThat(session.submit(buy(100, 7))).isEqualTo(TradingSession.CLOSED);
        assertThatThrownBy(() -> exchange.logon(11, story)).hasMessageContaining("is closed");
        exchange.close();
    }

    @Test
    void shouldAllocateNothingOnSubmit() {
        final com.sun.management.ThreadMXBean threads =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        final EmbeddedConfig.Builder config = config().listener(NOBODY).clock(System::nanoTime).blockSize(1 << 28);
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude())) {
            define(exchange);
            final OrderFlow flow = new OrderFlow(3);
            final TradingSession[] sessions = sessions(exchange);
            long least = Long.MAX_VALUE;
            for (int round = 0; round < STEADY_BY_ROUND && least > 0; round++) {
                final long before = threads.getCurrentThreadAllocatedBytes();
                for (int place = round * 3_000; place < (round + 1) * 3_000; place++) {
                    sessions[place % 3].submit(flow.command(place));
                }
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertThat(least).isZero();
        }
    }

    private EmbeddedConfig.Builder config() {
        return EmbeddedConfig.builder()
            .directory(directory)
            .engine(ENGINE)
            .blockSize(1 << 20)
            .listener(everyone)
            .messages(messages::add);
    }

    static void define(final EmbeddedExchange exchange) {
        try (TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, NOBODY)) {
            for (final Command<?> definition : OrderFlow.definitions()) {
                operator.submit(definition);
            }
        }
    }

    static void run(final EmbeddedExchange exchange, final long from, final long to) {
        final TradingSession[] sessions = sessions(exchange);
        final OrderFlow flow = new OrderFlow(7);
        for (long place = from; place < to; place++) {
            assertThat(sessions[(int) (place % 3)].submit(flow.command(place)))
                .isEqualTo(OrderFlow.commandNumber(place));
        }
    }

    private static TradingSession[] sessions(final EmbeddedExchange exchange) {
        return new TradingSession[] {
            exchange.logon(11, NOBODY), exchange.logon(12, NOBODY), exchange.logon(13, NOBODY)
        };
    }

    private static NewOrder buy(final long price, final long quantity) {
        return order(price, quantity).side(Side.BUY);
    }

    private static NewOrder sell(final long price, final long quantity) {
        return order(price, quantity).side(Side.SELL);
    }

    private static NewOrder order(final long price, final long quantity) {
        return new NewOrder().instrument(1).clientOrderId(quantity, System.nanoTime()).limit(price).quantity(quantity);
    }

    private static final class Throwing implements EventListener {
        private final String name;
        private int left = 2;

        Throwing(final String name) {
            this.name = name;
        }

        private void fail() {
            left--;
            if (left >= 0) {
                throw new IllegalStateException(name);
            }
        }

        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder event) {
            fail();
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            fail();
        }
    }

    private static final class Story implements EventListener {
        final List<String> lines = new ArrayList<>();

        @Override
        public void onLogonAccepted(final LogonAcceptedDecoder event) {
            lines.add("logon " + event.lastCommandNumber() + "/" + event.lastEventNumber());
        }

        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder event) {
            lines.add("accepted " + event.commandNumber() + " #" + event.header().eventNumber());
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            lines.add("executed " + event.quantity() + " #" + event.header().eventNumber());
        }
    }
}
