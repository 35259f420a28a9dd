package io.everbook.exchange;

import io.everbook.api.BustTrade;
import io.everbook.api.CancelOrder;
import io.everbook.api.ClientOrderId;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DecimalStep;
import io.everbook.api.EverbookException;
import io.everbook.api.NewOrder;
import io.everbook.api.NotTakenException;
import io.everbook.api.Queries;
import io.everbook.api.Trade;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.Deadline;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import static io.everbook.exchange.Market.ALICE;
import static io.everbook.exchange.Market.BOB;
import static io.everbook.exchange.Market.BTC;
import static io.everbook.exchange.Market.PAIR;
import static io.everbook.exchange.Market.USD;
import static io.everbook.exchange.Market.order;
import static io.everbook.exchange.Market.special;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What an application sees of an exchange, whether it runs alone or as a site. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
abstract class ExchangeContract {
    static final long DEADLINE_S = 60;

    @TempDir
    Path directory;

    abstract Exchange.Builder builder();

    final Exchange openMarket() {
        final Exchange exchange = builder().open();
        Market.define(exchange);
        return exchange;
    }

    @Test
    void shouldRespondToQueriesWithTheCallersOwnCommands() {
        try (Exchange exchange = openMarket()) {
            final Queries.Instrument pair = new Queries.Instrument(PAIR, "BTC/USD", InstrumentState.CONTINUOUS,
                DecimalStep.of("0.05"), DecimalStep.of("0.001"), BTC, USD);
            assertThat(exchange.instrument("BTC/USD").join()).isEqualTo(pair);
            assertThat(exchange.instruments().join()).containsExactly(pair);

            final long id = exchange.submit(ALICE, order(SELL, 30, 10_005).clientOrderId("ask")).join().orderId();
            exchange.submit(BOB, order(BUY, 20, 10_005)).join();
            final Queries.Order open = new Queries.Order(id, ClientOrderId.parse("ask"), ALICE, ALICE, PAIR, SELL,
                OrderType.LIMIT, TimeInForce.GTC, 10_005, Queries.NO_PRICE, 30, 10);
            assertThat(exchange.orders(ALICE).join()).containsExactly(open);
            assertThat(exchange.order(id).join()).contains(open);
            assertThat(exchange.orders(BOB).join()).isEmpty();
            assertThat(exchange.balances(ALICE).join()).containsExactly(
                new Queries.Balance(BTC, "BTC", DecimalStep.of("0.001"), 999_980, 999_970),
                new Queries.Balance(USD, "USD", DecimalStep.of("0.00001"), 1_000_198_099, 1_000_198_099));
            assertThat(exchange.balances(0).join()).extracting(Queries.Balance::total).contains(6_003L);

            exchange.submit(ALICE, new CancelOrder().instrument(PAIR).orderId(id)).join();
            assertThat(exchange.order(id).join()).isEmpty();
            assertThatThrownBy(exchange.instrument("ETH/USD")::join).hasMessageContaining("no instrument ETH/USD");
            assertThatThrownBy(exchange.orders(9)::join).hasMessageContaining("no account 9");
            assertThatThrownBy(exchange.depth(PAIR, 0)::join).hasMessageContaining("1 to 200 levels");
            assertThatThrownBy(exchange.submit(9, order(BUY, 1, 5))::join)
                .hasCauseInstanceOf(NotTakenException.class).hasMessageContaining("session 9: it does not exist");
        }
    }

    @Test
    void shouldShowOnlyDisplayedQuantitiesInTheDepth() {
        try (Exchange exchange = openMarket()) {
            exchange.submit(ALICE, special(SELL, 50, 100).hidden());
            exchange.submit(ALICE, special(SELL, 60, 105).hidden());
            exchange.submit(ALICE, special(SELL, 90, 105).iceberg(10));
            exchange.submit(ALICE, order(SELL, 3, 105));
            exchange.submit(ALICE, order(SELL, 4, 110));
            exchange.submit(ALICE, order(SELL, 5, 115));
            exchange.submit(ALICE, order(BUY, 7, 90)).join();

            assertThat(exchange.depth(PAIR, 2).join()).isEqualTo(new Queries.Depth(
                List.of(new Queries.Level(90, 7)), List.of(new Queries.Level(105, 13), new Queries.Level(110, 4))));
        }
    }

    @Test
    void shouldKeepTheOrderOfEachThreadAndListEveryOrder() {
        try (Exchange exchange = openMarket()) {
            final List<CompletableFuture<List<Long>>> threads = IntStream.range(0, 4).mapToObj(thread ->
                CompletableFuture.supplyAsync(() -> enter(exchange, 300), Suite.NEW_THREAD)).toList();
            final List<Long> ids = new ArrayList<>();
            for (final CompletableFuture<List<Long>> thread : threads) {
                assertThat(thread.join()).isSorted();
                ids.addAll(thread.join());
            }

            assertThat(exchange.orders(ALICE).join().stream().map(Queries.Order::orderId).toList())
                .isEqualTo(ids.stream().sorted().toList());
        }
    }

    private static List<Long> enter(final Exchange exchange, final int count) {
        final NewOrder reused = order(BUY, 1, 5);
        final List<CompletableFuture<CommandOutcome>> outcomes =
            IntStream.range(0, count).mapToObj(i -> exchange.submit(ALICE, reused.quantity(1 + i))).toList();
        assertThat(outcomes.stream().map(outcome -> (int) outcome.join().leavesQuantity() - 1).toList())
            .isEqualTo(IntStream.range(0, count).boxed().toList());
        return outcomes.stream().map(outcome -> outcome.join().orderId()).toList();
    }

    @Test
    void shouldNotTradeARetriedOrderAgainEvenAfterARestart() {
        final NewOrder retried = order(BUY, 10, 100).clientOrderId("request-1");
        final CommandOutcome first;
        try (Exchange exchange = openMarket()) {
            exchange.submit(ALICE, order(SELL, 100, 100)).join();
            first = exchange.submit(BOB, retried).join();
            assertThat(first.executedQuantity()).isEqualTo(10);
            assertThat(exchange.submit(BOB, retried).join().reason()).isEqualTo(Reason.DUPLICATE_CLIENT_ORDER_ID);
        }
        try (Exchange exchange = builder().open()) {
            assertThat(exchange.submit(BOB, retried).join())
                .returns(Reason.DUPLICATE_CLIENT_ORDER_ID, CommandOutcome::reason)
                .returns(first.orderId(), CommandOutcome::orderId);
            assertThat(exchange.depth(PAIR, 1).join().asks()).containsExactly(new Queries.Level(100, 90));
        }
    }

    @Test
    void shouldStoreEachTradeOnceWithItsAccountsAndFeesWhateverTheStoreThrows() {
        final MemoryStore store = new MemoryStore();
        final CommandOutcome ask;
        try (Exchange exchange = openMarket()) {
            exchange.follow("trades", store);
            assertThatThrownBy(() -> exchange.follow("trades", store)).hasMessageContaining("already following");
            assertThatThrownBy(() -> exchange.follow("../x", store)).hasMessageContaining("invalid reader name");
            ask = exchange.submit(ALICE, order(SELL, 30, 1_000).clientOrderId("ask")).join();
            store.loseNextResponse();
            exchange.submit(BOB, order(BUY, 10, 1_000)).join();
            awaitTrades(store, 1);
        }
        try (Exchange exchange = builder().open()) {
            final CommandOutcome bid = exchange.submit(BOB, order(BUY, 20, 1_005).clientOrderId("bid")).join();
            final long bust = exchange.submit(1, new BustTrade().instrument(PAIR).bust(1)).join().sequence();
            exchange.follow("trades", store);
            Deadline.await(DEADLINE_S, () -> "the bust is stored", () -> !store.corrections().isEmpty());

            assertThat(store.corrections()).containsExactly(new Trade.Correction(bust, PAIR, 1, Queries.NO_PRICE));
            assertThat(store.trades()).hasSize(2).last().satisfies(trade -> assertThat(trade).isEqualTo(
                new Trade(bid.sequence(), trade.timeNs(), PAIR, 2, 1_000, 20, Side.BUY,
                    new Trade.Fill(BOB, BOB, bid.orderId(), ClientOrderId.parse("bid"), 400, USD, 0),
                    new Trade.Fill(ALICE, ALICE, ask.orderId(), ClientOrderId.parse("ask"), 200, USD, 0))));
        }
    }

    static void awaitTrades(final MemoryStore store, final int count) {
        Deadline.await(DEADLINE_S, () -> count + " trades in " + store.trades(), () -> store.trades().size() >= count);
    }

    @Test
    void shouldReportItsRoleAndRefuseEverythingOnceClosed() {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final Exchange exchange = builder()
            .onActive(active -> calls.add(active.isActive() + " with " + active.instruments().join()))
            .onPassive(passive -> calls.add("passive")).open();
        try (exchange) {
            Market.define(exchange);
            assertThat(calls).containsExactly("false with []");
            assertThat(exchange.isActive()).isTrue();
            assertThatThrownBy(builder()::open).isInstanceOf(EverbookException.class);
        }

        assertThat(calls).containsExactly("false with []", "passive");
        assertThat(exchange.isActive()).isFalse();
        assertThatThrownBy(exchange.whenActive()::join).hasMessageContaining("closed");
        assertThatThrownBy(exchange.instruments()::join).hasMessageContaining("closed");
        for (final int session : new int[] {1, ALICE}) {
            assertThatThrownBy(exchange.submit(session, order(BUY, 1, 5))::join)
                .hasCauseInstanceOf(NotTakenException.class);
        }
    }

    @Test
    void shouldThrowInsteadOfWaitingForItself() {
        try (Exchange exchange = builder().onActive(active -> active.whenActive().join()).open()) {
            assertThatThrownBy(exchange.whenActive()::join).hasMessageContaining("cannot wait for this future");

            final Thread caller = Thread.currentThread();
            CompletableFuture<Object> nested;
            do {
                // An action that is added to a complete future runs on the caller's thread, where it may wait.
                nested = exchange.instruments().thenApply(none ->
                    Thread.currentThread() == caller ? caller : exchange.instruments().join());
            } while (nested.exceptionally(failure -> failure).join() == caller);

            assertThatThrownBy(nested::join).hasMessageContaining("cannot wait for this future");
            assertThat(exchange.instruments().join()).isEmpty();
        }
    }
}
