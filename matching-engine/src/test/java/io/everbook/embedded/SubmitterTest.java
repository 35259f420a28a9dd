package io.everbook.embedded;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ClientOrderId;
import io.everbook.api.CommandOutcome;
import io.everbook.api.Durability;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.InDoubtException;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.NotTakenException;
import io.everbook.api.TradingSession;
import io.everbook.engine.EngineConfig;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Several threads use an exchange, and each command is answered.
 */
@Timeout(120)
class SubmitterTest {
    private static final int THREADS = 8;
    private static final int ORDERS = 500;
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    @TempDir
    private Path directory;
    private final Queue<String> messages = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldAnswerEachOrderWithWhatItCameTo(final Durability durability) {
        try (EmbeddedExchange exchange = open(config().durability(durability))) {
            final Submitter maker = exchange.submitter(11);
            final Submitter taker = exchange.submitter(13);
            final CommandOutcome first = maker.submit(sell(100, 3).clientOrderId("first")).join();
            final CommandOutcome second = maker.submit(sell(101, 3)).join();

            assertThat(first.isAccepted()).isTrue();
            assertThat(first.commandNumber()).isEqualTo(1);
            assertThat(first.orderId()).isPositive().isNotEqualTo(second.orderId());
            assertThat(first.clientOrderIdText()).isEqualTo("first");
            assertThat(first.leavesQuantity()).isEqualTo(3);
            assertThat(first.averagePrice()).isZero();

            final CommandOutcome bought = taker.submit(buy(101, 10)).join();
            assertThat(bought.executedQuantity()).isEqualTo(6);
            assertThat(bought.averagePrice()).isEqualByComparingTo(new BigDecimal("100.5"));
            assertThat(bought.leavesQuantity()).isEqualTo(4);
            assertThat(bought.endedQuantity()).isZero();

            final CommandOutcome killed =
                maker.submit(sell(101, 7).timeInForce(TimeInForce.IOC)).join();
            assertThat(killed.executedQuantity()).isEqualTo(4);
            assertThat(killed.endedQuantity()).isEqualTo(3);
            assertThat(killed.leavesQuantity()).isZero();
        }
        assertThat(messages).isEmpty();
    }

    @Test
    void shouldAnswerRejectsAmendsCancelsAndWhateverElseASessionSends() {
        try (EmbeddedExchange exchange = open(config())) {
            final Submitter submitter = exchange.submitter(11);
            final CommandOutcome rejected = submitter.submit(sell(100, 0)).join();
            assertThat(rejected.isAccepted()).isFalse();
            assertThat(rejected.reason()).isEqualTo(Reason.INVALID_FIELD);
            assertThat(rejected.orderId()).isZero();

            final long order = submitter.submit(sell(100, 5)).join().orderId();
            final CommandOutcome amended =
                submitter.submit(new AmendOrder().instrument(1).orderId(order).quantity(4)).join();
            assertThat(amended.orderId()).isEqualTo(order);
            assertThat(amended.leavesQuantity()).isEqualTo(4);
            final CommandOutcome cancelled = submitter.submit(new CancelOrder().instrument(1).orderId(order)).join();
            assertThat(cancelled.endedQuantity()).isEqualTo(4);
            assertThat(cancelled.leavesQuantity()).isZero();
            assertThat(submitter.submit(new CancelOrder().instrument(1).orderId(order)).join().reason())
                .isEqualTo(Reason.UNKNOWN_ORDER);
            assertThat(submitter.submit(new MassCancel()).join().isAccepted()).isTrue();
        }
    }

    @Test
    void shouldAnswerEightThreadsEachWithItsOwn() {
        final Queue<CommandOutcome> outcomes = new ConcurrentLinkedQueue<>();
        try (EmbeddedExchange exchange = open(config())) {
            runTogether(THREADS, thread -> submitAll(exchange, "t" + thread + "-", outcomes));
            assertThat(exchange.call(open -> open.book(1).orders(Side.SELL, 0)).join()).isEqualTo(THREADS * ORDERS);
        }
        final Set<Long> numbers = new HashSet<>();
        outcomes.forEach(outcome -> numbers.add(outcome.commandNumber()));
        assertThat(numbers).hasSize(THREADS * ORDERS);
    }

    private static void runTogether(final int threads, final IntConsumer task) {
        CompletableFuture.allOf(IntStream.range(0, threads).mapToObj(thread -> CompletableFuture.runAsync(
            () -> task.accept(thread), Suite.NEW_THREAD)).toArray(CompletableFuture[]::new)).join();
    }

    private static void submitAll(
        final EmbeddedExchange exchange, final String name, final Queue<CommandOutcome> outcomes) {
        final NewOrder reused = sell(100, 1);
        for (int i = 0; i < ORDERS; i++) {
            final String id = name + i;
            final CompletableFuture<CommandOutcome> answer = exchange.submitter(11).submit(reused.clientOrderId(id));
            reused.clientOrderId("spoilt");
            final CommandOutcome outcome = answer.join();
            assertThat(outcome.clientOrderIdText()).isEqualTo(id);
            outcomes.add(outcome);
        }
    }

    @Test
    void shouldChooseAClientOrderIdWhereNoneIsGiven() {
        final CommandOutcome first;
        try (EmbeddedExchange exchange = open(config())) {
            first = exchange.submitter(11).submit(sell(100, 1)).join();
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config().conclude())) {
            final Submitter submitter = exchange.submitter(11);
            final CommandOutcome second = submitter.submit(sell(100, 1)).join();

            assertThat(second.isAccepted()).isTrue();
            assertThat(second.clientOrderId()).isNotEqualTo(first.clientOrderId());
            assertThat(submitter.submit(new CancelOrder().instrument(1).clientOrderId(first.clientOrderIdText())).join()
                .orderId()).isEqualTo(first.orderId());
        }
    }

    @Test
    void shouldTellAtOnceWhenTooManyWaitAndAnswerTheOthers() {
        try (EmbeddedExchange exchange = open(config().maxWaiting(4))) {
            final AgentInvoker invoker = new AgentInvoker(Throwable::printStackTrace, null, exchange.agent());
            final Submitter submitter = exchange.submitter(11);
            final List<CompletableFuture<CommandOutcome>> answers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                answers.add(submitter.submit(sell(100, 1)));
            }

            final CompletableFuture<CommandOutcome> refused = submitter.submit(sell(100, 1));

            assertThat(codeOf(refused)).isEqualTo(TradingSession.BACK_PRESSURED);
            assertThat(answers).noneMatch(CompletableFuture::isDone);
            invoker.start();
            invoker.invoke();
            assertThat(answers).allMatch(answer -> answer.join().isAccepted());
            assertThat(exchange.book(1).orders(Side.SELL, 0)).isEqualTo(4);
            invoker.close();
        }
    }

    @ParameterizedTest
    @EnumSource(Durability.class)
    void shouldAnswerAllThatIsOutstandingWhenClosed(final Durability durability) {
        final List<CompletableFuture<CommandOutcome>> answers = new ArrayList<>();
        final EmbeddedExchange exchange = open(config().durability(durability).groupCommit(1 << 10, Long.MAX_VALUE));
        final Submitter submitter = exchange.submitter(11);
        final Submitter other = exchange.submitter(13);
        for (int i = 0; i < 50; i++) {
            answers.add(submitter.submit(sell(100, 1)));
        }
        submitter.close();
        assertThat(answers).allMatch(CompletableFuture::isDone).allMatch(answer -> answer.join().isAccepted());
        assertThat(codeOf(submitter.submit(sell(100, 1)))).isEqualTo(TradingSession.CLOSED);

        for (int i = 0; i < 50; i++) {
            answers.add(other.submit(sell(100, 1)));
        }
        exchange.close();

        assertThat(answers).hasSize(100).allMatch(CompletableFuture::isDone)
            .allMatch(answer -> answer.join().isAccepted());
        assertThat(codeOf(other.submit(sell(100, 1)))).isEqualTo(TradingSession.CLOSED);
        assertThatThrownBy(() -> exchange.submitter(11)).hasMessageContaining("is closed");
        other.close();
    }

    @Test
    void shouldAnswerWithTheFailureWhenTheJournalFails() {
        final boolean[] failing = {false};
        final StopPoints full = (point, sequence) -> {
            if (failing[0] && point == StopPoint.BEFORE_APPEND) {
                throw new InternalError("full");
            }
        };
        final EmbeddedExchange exchange = open(config().stopPoints(full));
        final Submitter submitter = exchange.submitter(11);
        submitter.submit(sell(100, 1)).join();
        exchange.call(open -> failing[0] = true).join();

        assertThatThrownBy(() -> submitter.submit(sell(100, 1)).join()).hasMessageContaining("full");
        assertThatThrownBy(() -> submitter.submit(sell(100, 1)).join()).hasMessageContaining("full");
        exchange.close();
        assertThat(messages).anyMatch(message -> message.contains("FATAL") && message.contains("full"));
    }

    @Test
    void shouldTellTheSubmittersListenerOfLaterFillsAndGoOnWhenItThrows() {
        final Queue<String> told = new ConcurrentLinkedQueue<>();
        try (EmbeddedExchange exchange = open(config())) {
            final Submitter maker = exchange.submitter(11, new EventListener() {
                @Override
                public void onOrderExecuted(final OrderExecutedDecoder event) {
                    told.add(ClientOrderId.text(event.clientOrderId()) + " " + event.quantity());
                    throw new IllegalStateException("thrown by a listener");
                }
            });
            maker.submit(sell(100, 3).clientOrderId("resting")).join();
            final Submitter taker = exchange.submitter(13);

            assertThat(taker.submit(buy(100, 2)).join().executedQuantity()).isEqualTo(2);
            assertThat(taker.submit(buy(100, 1)).join().executedQuantity()).isEqualTo(1);
            assertThat(told).containsExactly("resting 2", "resting 1");
        }
        assertThat(messages).hasSize(2).allMatch(message -> message.contains("thrown by a listener"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTellEachSessionItsEventsOnceAndInOrderWhateverThreadsSubmit() {
        final int[] sessions = {11, 12, 13};
        final long[] heard = new long[sessions.length];
        try (EmbeddedExchange exchange = open(config())) {
            runTogether(sessions.length, place -> submitAnything(exchange.submitter(sessions[place],
                RecordingListener.by((template, session, number) -> count(heard, place, number))),
                new SplittableRandom(place)));
        }

        assertThat(messages).isEmpty();
        assertThat(heard).containsExactly(lastEvents(sessions));
    }

    private static void submitAnything(final Submitter submitter, final SplittableRandom random) {
        final AnyCommand commands = new AnyCommand(
            random, () -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        CompletableFuture<CommandOutcome> newest = null;
        for (int i = 0; i < 10 * ORDERS; i++) {
            newest = submitter.submit(commands.next());
            if (random.nextInt(50) == 0) {
                newest.join();
            }
        }
        newest.join();
    }

    private static void count(final long[] heard, final int place, final long number) {
        if (number > 0) {
            assertThat(number).isEqualTo(heard[place] + 1);
            heard[place] = number;
        }
    }

    private long[] lastEvents(final int... sessions) {
        final Map<Integer, Long> last = new HashMap<>();
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            final RecordView record = new RecordView();
            while (reader.next(record)) {
                RecordingListener.read(record,
                    RecordingListener.by((template, session, number) -> last.merge(session, number, Math::max)));
            }
        }
        return IntStream.of(sessions).mapToLong(last::get).toArray();
    }

    @Test
    void shouldKeepTheExchangeToItsOwnThread() {
        try (EmbeddedExchange exchange = open(config())) {
            final TradingSession direct = exchange.logon(12, new EventListener() {
            });
            final Submitter submitter = exchange.submitter(11);

            assertThatThrownBy(() -> direct.submit(sell(100, 1))).isInstanceOf(EverbookException.class)
                .hasMessageContaining("its own thread").hasMessageContaining("submitter");
            assertThatThrownBy(() -> exchange.book(1)).hasMessageContaining("EmbeddedExchange.call for queries");
            assertThatThrownBy(exchange::fullHash).hasMessageContaining("EmbeddedExchange.call for queries");
            assertThat(exchange.call(open -> direct.submit(sell(100, 1))).join()).isEqualTo(1);
            assertThatThrownBy(() -> exchange.submitter(99)).hasMessage("there is no session 99");
            assertThatThrownBy(exchange::agent).hasMessageContaining("already");
            assertThat(exchange.submitter(11)).isSameAs(submitter);
        }
    }

    @Test
    void shouldRunOnAThreadOfTheCallersAndBeFreeAfterwards() {
        try (EmbeddedExchange exchange = open(config())) {
            final Agent agent = exchange.agent();
            final Submitter submitter = exchange.submitter(11);
            final AgentRunner runner = new AgentRunner(
                new YieldingIdleStrategy(), Throwable::printStackTrace, null, agent);
            AgentRunner.startOnThread(runner);
            assertThat(submitter.submit(sell(100, 1)).join().isAccepted()).isTrue();
            assertThatThrownBy(exchange::close).hasMessageContaining("close its runner first");
            runner.close();

            assertThat(exchange.logon(12, new EventListener() {
            }).submit(sell(100, 1))).isEqualTo(1);
        }
    }

    static Stream<Runnable> mistakes() {
        return Stream.concat(Stream.of(() -> Thread.currentThread().interrupt()),
            Stream.of(new NoClassDefFoundError(), new InterruptedException(), new AgentTerminationException())
                .map(thrown -> () -> LangUtil.rethrowUnchecked(thrown)));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @Tag(Suite.MEDIUM)
    void shouldContinueWhateverAListenerAndTheHandlerOfMessagesDo(final Runnable mistake) {
        try (EmbeddedExchange exchange = open(config().messages(message -> mistake.run()))) {
            final Submitter submitter = exchange.submitter(11, onAccepted(mistake));
            for (int i = 0; i < 100; i++) {
                assertThat(submitter.submit(sell(100, 1))).succeedsWithin(DEADLINE);
            }
            assertThat(exchange.isAlive()).isTrue();
        }
    }

    @Test
    void shouldRefuseToWaitForAFutureOnTheExchangesThread() {
        try (EmbeddedExchange exchange = open(config())) {
            final Submitter other = exchange.submitter(12);
            final Submitter submitter =
                exchange.submitter(11, onAccepted(() -> other.submit(sell(100, 1)).thenApply(same -> same).join()));

            assertThat(submitter.submit(sell(100, 1))).succeedsWithin(DEADLINE);
            assertThat(exchange.call(own -> own.call(EmbeddedExchange::sequence).join())).failsWithin(DEADLINE)
                .withThrowableThat().withMessageContaining("cannot wait for this future");
        }
        assertThat(messages).singleElement().asString().contains("cannot wait for this future");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldReportAListenerThatBlocksInAnyOtherWay() {
        final CompletableFuture<String> warning = new CompletableFuture<>();
        try (EmbeddedExchange exchange = open(config().messages(warning::complete))) {
            exchange.submitter(11, onAccepted(() -> warning.orTimeout(30, TimeUnit.SECONDS).join()))
                .submit(sell(100, 1));

            assertThat(warning).succeedsWithin(DEADLINE).asString().contains("has been blocked", "SubmitterTest");
        }
    }

    @Test
    void shouldNotReportDoubtAboutACommandThatItRefused() {
        try (EmbeddedExchange exchange = open(config())) {
            assertThatThrownBy(exchange.submitter(1).submit(new ChangePolicy().fees("MISSPELT"))::join).cause()
                .isNotInstanceOf(InDoubtException.class).hasMessageContaining("MISSPELT");
        }
    }

    @Test
    void shouldReportAFatalErrorWhenItsThreadEnds() {
        final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
        try (EmbeddedExchange exchange = open(config().onFatalError(fatal::complete))) {
            final Submitter submitter = exchange.submitter(11, onAccepted(() -> {
                throw new Unprintable();
            }));
            submitter.submit(sell(100, 1));

            assertThat(fatal).succeedsWithin(DEADLINE).asString().contains("has ended");
            assertThat(exchange.isAlive()).isFalse();
            assertThat(submitter.submit(sell(100, 1))).failsWithin(DEADLINE).withThrowableThat()
                .withCauseInstanceOf(NotTakenException.class);
        }
    }

    @Test
    void shouldCompleteAllRequestsWhenAnInterruptedThreadClosesIt() {
        final List<CompletableFuture<CommandOutcome>> answers;
        try (EmbeddedExchange exchange = open(config().durability(Durability.DISK))) {
            final Submitter submitter = exchange.submitter(11);
            answers = Stream.generate(() -> submitter.submit(sell(100, 1))).limit(ORDERS).toList();
            Thread.currentThread().interrupt();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(answers).allMatch(answer -> answer.getNow(null).isAccepted());
    }

    /** Fails the report of a listener's exception, as a lack of memory would. */
    private static final class Unprintable extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            throw new OutOfMemoryError("injected");
        }
    }

    private static EventListener onAccepted(final Runnable action) {
        return new EventListener() {
            @Override
            public void onOrderAccepted(final OrderAcceptedDecoder event) {
                action.run();
            }
        };
    }

    private static long codeOf(final CompletableFuture<CommandOutcome> refused) {
        assertThat(refused).isCompletedExceptionally();
        final Throwable[] cause = new Throwable[1];
        refused.handle((outcome, failure) -> cause[0] = failure);
        final Throwable reason = cause[0] instanceof CompletionException ? cause[0].getCause() : cause[0];
        return ((NotTakenException) reason).code();
    }

    private EmbeddedExchange open(final EmbeddedConfig.Builder config) {
        final EmbeddedExchange exchange = EmbeddedExchange.open(config.conclude());
        EmbeddedExchangeTest.define(exchange);
        return exchange;
    }

    private EmbeddedConfig.Builder config() {
        return EmbeddedConfig.builder().directory(directory).messages(messages::add)
            .engine(EngineConfig.builder().maxOrders(1 << 14).conclude());
    }

    private static NewOrder sell(final long price, final long quantity) {
        return new NewOrder().instrument(1).side(Side.SELL).limit(price).quantity(quantity);
    }

    private static NewOrder buy(final long price, final long quantity) {
        return new NewOrder().instrument(1).side(Side.BUY).limit(price).quantity(quantity);
    }
}
