package io.everbook.exchange;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EverbookException;
import io.everbook.api.InDoubtException;
import io.everbook.api.NewOrder;
import io.everbook.api.NotTakenException;
import io.everbook.api.Queries;
import io.everbook.protocol.Reason;
import io.everbook.site.Deadline;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteProperties;
import io.everbook.site.Switchover;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.everbook.exchange.Market.ALICE;
import static io.everbook.exchange.Market.BOB;
import static io.everbook.exchange.Market.PAIR;
import static io.everbook.exchange.Market.order;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An exchange as the only member of a cluster, and as one of three in this process. */
@Tag(Suite.SYSTEM)
class ExchangeOnSitesTest extends ExchangeContract {
    private final List<String> members =
        IntStream.range(0, 3).mapToObj(id -> "site" + id + "=" + id + "@127.0.0.1:" + FreePorts.reserve(6)).toList();
    private final Exchange[] sites = new Exchange[3];

    @Override
    Exchange.Builder builder() {
        return Market.site(directory.resolve("only"), 0, members.get(0));
    }

    /** The sites share one JVM and its GC pauses, so they get long timeouts. */
    private Exchange.Builder member(final int id) {
        return Market.site(directory.resolve("site" + id), id, String.join(";", members))
            .set("cluster.leaders", SiteConfig.ANY_LEADER).set("timers.profile", "WAN");
    }

    @AfterEach
    void closeSites() {
        CloseHelper.closeAll(sites);
    }

    @Test
    void shouldOpenAndCloseWithoutTheOtherHostsAndSayWhatItWaitsFor() {
        sites[0] = member(0).set("exchange.timeoutMs", 500).open();

        assertThatThrownBy(sites[0].submit(1, order(BUY, 1, 5))::join).hasCauseInstanceOf(NotTakenException.class)
            .hasMessageContaining("not ready");
        assertThat(sites[0].isActive()).isFalse();
        assertThat(sites[0].leader()).isEmpty();
    }

    @Test
    void shouldFailItsFuturesAndCallTheHandlerWhenTheSiteFails() {
        final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
        sites[0] = builder().onFatalError(fatal::complete).open();
        Market.define(sites[0]);

        IoUtil.delete(directory.resolve("only-driver/cnc.dat").toFile(), false);

        assertThat(fatal.join()).hasMessageContaining("was deleted or replaced");
        assertThat(sites[0].isActive()).isFalse();
        assertThatThrownBy(sites[0].submit(1, order(BUY, 1, 5))::join).hasMessageContaining("was deleted or replaced");
        assertThatThrownBy(sites[0].instruments()::join).hasMessageContaining("was deleted or replaced");
    }

    @Test
    void shouldKeepApplyingItsLogWhileTheApplicationBlocks() {
        final Semaphore blocked = new Semaphore(0);
        final MemoryStore store = new MemoryStore();
        sites[0] = openMarket();
        sites[0].follow("trades", store);
        sites[0].submit(ALICE, order(SELL, 1, 100)).join();
        sites[0].submit(BOB, order(BUY, 1, 5)).join();
        final Thread caller = Thread.currentThread();
        while (!blocked.hasQueuedThreads()) {
            final CompletableFuture<Void> action = sites[0].depth(PAIR, 1)
                .thenRun(() -> blocked.acquireUninterruptibly(Thread.currentThread() == caller ? 0 : 1));
            Deadline.await(DEADLINE_S, () -> "the action runs", () -> action.isDone() || blocked.hasQueuedThreads());
        }

        final CompletableFuture<CommandOutcome> outcome = sites[0].submit(BOB, order(BUY, 1, 100));
        awaitTrades(store, 1);

        assertThat(outcome).isNotDone();
        blocked.release(Backend.MAX_WAITING);
        assertThat(outcome.join().executedQuantity()).isEqualTo(1);
    }

    /** Orders without an id of the application's cannot be recognised, so a wrong report would show in the book. */
    @Test
    void shouldGiveEveryCommandADefiniteOutcomeThroughSwitchovers() {
        final Set<Long> accepted = ConcurrentHashMap.newKeySet();
        final AtomicBoolean isTrading = new AtomicBoolean(true);
        final int first = openThree(30_000);
        final Exchange passive = sites[(first + 1) % 3];
        Deadline.await(DEADLINE_S, () -> "the follower knows the leader", () -> passive.leader().isPresent());
        assertThatThrownBy(passive.submit(ALICE, order(BUY, 1, 5))::join).hasCauseInstanceOf(NotTakenException.class)
            .hasMessageContaining("the leader is " + passive.leader().orElseThrow());
        final List<CompletableFuture<Void>> load = IntStream.range(0, 3).mapToObj(id ->
            CompletableFuture.runAsync(() -> trade(id, isTrading, accepted), Suite.NEW_THREAD)).toList();

        try (Switchover switchover = new Switchover(config(), "127.0.0.1", directory.resolve("site0-driver") + "")) {
            for (int moves = 0; moves < 4; moves++) {
                final int before = accepted.size();
                Deadline.await(DEADLINE_S, () -> "orders are accepted", () -> accepted.size() > before + 200);
                Deadline.await(DEADLINE_S, () -> "the leadership moves", () -> moves(switchover));
            }
        } finally {
            isTrading.set(false);
            load.forEach(CompletableFuture::join);
        }

        for (final Exchange site : sites) {
            Deadline.await(DEADLINE_S, () -> "the site has all orders", () -> openOrders(site).containsAll(accepted));
            assertThat(openOrders(site)).isEqualTo(accepted);
        }
    }

    /** The next member can still be catching up after the last election, and is then refused. */
    private boolean moves(final Switchover switchover) {
        try {
            return switchover.move("site" + (active() + 1) % 3).moved();
        } catch (final EverbookException ex) {
            assertThat(ex).hasMessageContaining("is not ready");
            return false;
        }
    }

    private void trade(final int id, final AtomicBoolean isTrading, final Set<Long> accepted) {
        while (isTrading.get()) {
            final List<CompletableFuture<CommandOutcome>> outcomes = new ArrayList<>();
            IntStream.range(0, 10).forEach(i -> outcomes.add(sites[id].submit(ALICE, order(BUY, 1, 5))));
            for (final CompletableFuture<CommandOutcome> outcome : outcomes) {
                try {
                    assertThat(outcome.join().reason()).isEqualTo(Reason.NONE);
                    accepted.add(outcome.join().orderId());
                } catch (final CompletionException ex) {
                    assertThat(ex).hasCauseInstanceOf(NotTakenException.class);
                }
            }
            LockSupport.parkNanos(sites[id].isActive() ? 0 : 5_000_000);
        }
    }

    @Test
    void shouldReportDoubtWithoutAMajorityAndResolveItByARetry() {
        final int leader = openThree(4_000);
        sites[leader].submit(ALICE, order(BUY, 1, 5)).join();
        final NewOrder order = order(BUY, 7, 10).clientOrderId("in-doubt");
        sites[(leader + 1) % 3].close();

        final CompletableFuture<Void> closing =
            CompletableFuture.runAsync(sites[(leader + 2) % 3]::close, Suite.NEW_THREAD);
        Throwable failure = null;
        int sent = 0;
        while (failure == null) {
            failure = sites[leader].submit(ALICE, order.clientOrderId("order-" + ++sent))
                .handle((outcome, thrown) -> thrown).join();
        }
        closing.join();
        assertThat(failure instanceof CompletionException ? failure.getCause() : failure)
            .isInstanceOf(InDoubtException.class);

        sites[(leader + 1) % 3] = member((leader + 1) % 3).open();
        sites[(leader + 2) % 3] = member((leader + 2) % 3).open();
        final Exchange active = sites[active()];
        assertThat(active.submit(ALICE, order).join().reason()).isIn(Reason.NONE, Reason.DUPLICATE_CLIENT_ORDER_ID);
        assertThat(active.depth(PAIR, 1).join().bids()).containsExactly(new Queries.Level(10, 7L * sent));
    }

    private int openThree(final int timeoutMs) {
        for (int id = 0; id < sites.length; id++) {
            sites[id] = member(id).set("exchange.timeoutMs", timeoutMs).open();
        }
        final int active = active();
        Market.define(sites[active]);
        return active;
    }

    private int active() {
        final List<Integer> found = new ArrayList<>();
        Deadline.await(DEADLINE_S, () -> "an instance is active", () -> found.addAll(
            IntStream.range(0, sites.length).filter(id -> sites[id].isActive()).boxed().toList()));
        return found.get(0);
    }

    private SiteConfig config() {
        return SiteProperties.of(member(0).overrides).conclude();
    }

    private static Set<Long> openOrders(final Exchange site) {
        return site.orders(ALICE).join().stream().map(Queries.Order::orderId).collect(Collectors.toSet());
    }
}
