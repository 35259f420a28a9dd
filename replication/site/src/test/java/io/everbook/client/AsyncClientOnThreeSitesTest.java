package io.everbook.client;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.KeyRight;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.Queries;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.SetQuota;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.SiteConfig;
import io.everbook.site.TestCluster;
import io.everbook.site.query.StateClient;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The tests share three sites, and each has its own instrument. The last test kills the leader. */
@Tag(Suite.SYSTEM)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AsyncClientOnThreeSitesTest {
    private static final int MAKER = 12;
    private static final int TAKER = 13;
    private static final int RISK = 14;
    private static final int ACCOUNT = 20;
    private static final int BUSY_ACCOUNT = 21;
    private static final int FOREIGN_ACCOUNT = 30;
    /** The key pair of RFC 8032's second example. */
    private static final String PRIVATE_KEY =
        "ed25519:4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb";
    private static final String PUBLIC_KEY = "ed25519:3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c";

    private ClientsOfThreeSites three;
    private AsyncClient operator;
    private AsyncClient maker;
    private AsyncClient taker;

    @BeforeAll
    void start() {
        three = new ClientsOfThreeSites("futures");
        three.sites.startAll();
        operator = new AsyncClient(config(1).participant(1).secret(TestCluster.OPERATOR_SECRET));
        definitions().forEach(command -> accept(operator, command));
        maker = new AsyncClient(config(MAKER).secret(TestCluster.PRIVATE_KEY));
        taker = new AsyncClient(config(TAKER).aeronDirectory(null));
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(operator, maker, taker, three);
    }

    private ClientConfig config(final int session) {
        return three.config(session, null)
            .timeouts(new ClientTimeouts().outcomeTimeoutNs(TimeUnit.SECONDS.toNanos(60)));
    }

    private static List<Command<?>> definitions() {
        final List<Command<?>> all = new ArrayList<>(List.of(
            new DefineParticipant().participant(2), new DefineParticipant().participant(3),
            new DefineSession().newSession(MAKER).participant(2), new DefineSession().newSession(TAKER).participant(2),
            new DefineSession().newSession(RISK).participant(2).trader(false).risk(true),
            new DefineAccount().account(ACCOUNT).participant(2),
            new DefineAccount().account(BUSY_ACCOUNT).participant(2),
            new DefineAccount().account(FOREIGN_ACCOUNT).participant(3)));
        for (int id = 1; id <= 4; id++) {
            all.add(new DefineInstrument().instrument(id).tickSize(1).lotSize(1));
        }
        return all;
    }

    @Test
    void shouldGiveTheSameOutcomesAsAnEmbeddedSubmitter(@TempDir final Path directory) {
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            final Submitter admin = exchange.submitter(1);
            definitions().forEach(command -> admin.submit(command).join());
            final Submitter embeddedMaker = exchange.submitter(MAKER);
            final Submitter embeddedTaker = exchange.submitter(TAKER);
            embeddedTaker.submit(new SetClientIdWindow().orders(16_384)).join();

            final List<CommandOutcome> expected = trade(embeddedMaker::submit, embeddedTaker::submit);
            assertThat(trade(maker::submit, taker::submit)).usingRecursiveComparison()
                .ignoringFields("commandNumber", "sequence", "orderId").isEqualTo(expected);
            assertThat(expected).extracting(CommandOutcome::executedQuantity).startsWith(20L, 0L, 15L, 3L, 12L, 0L);
            assertThat(expected.get(5).reason()).isEqualTo(Reason.DUPLICATE_CLIENT_ORDER_ID);
        }
    }

    private static List<CommandOutcome> trade(
        final Function<Command<?>, CompletableFuture<CommandOutcome>> maker,
        final Function<Command<?>, CompletableFuture<CommandOutcome>> taker) {
        for (int price = 100; price < 105; price++) {
            maker.apply(order(1, Side.SELL, price, 10)).join();
        }
        final List<CommandOutcome> outcomes = new ArrayList<>(Stream.<Command<?>>of(
            order(1, Side.BUY, 101, 25).clientOrderId("rests"),
            new CancelOrder().instrument(1).clientOrderId("rests"),
            order(1, Side.BUY, 103, 15).clientOrderId("fills"),
            order(1, Side.BUY, 103, 3).clientOrderId("small"),
            order(1, Side.BUY, 104, 50).clientOrderId("expires").timeInForce(TimeInForce.IOC),
            order(1, Side.BUY, 103, 15).clientOrderId("fills"),
            order(1, Side.BUY, 90, 500).clientOrderId("amended")).map(taker).map(CompletableFuture::join).toList());
        // The fills take many packets, and the record ends with the events of the maker's stop order.
        Stream.generate(() -> maker.apply(order(1, Side.SELL, 110, 1))).limit(200).toList()
            .forEach(CompletableFuture::join);
        maker.apply(new NewSpecialOrder().instrument(1).account(ACCOUNT).side(Side.BUY).stopLimit(110, 50).quantity(1))
            .join();
        outcomes.add(
            taker.apply(new AmendOrder().instrument(1).clientOrderId("amended").price(110).quantity(500)).join());
        return outcomes;
    }

    @Test
    void shouldReadWithinTheSessionsRights() {
        accept(operator, new AdjustBalance().account(ACCOUNT).asset(1).deposit(500));
        final long id = accept(maker, order(2, Side.SELL, 100, 10)).orderId();
        accept(maker, special(100, 50).iceberg(5));
        accept(maker, special(100, 7).hidden());
        accept(maker, special(99, 7).hidden());

        assertThat(taker.depth(2, 10).join())
            .isEqualTo(new Queries.Depth(List.of(), List.of(new Queries.Level(100, 15))));
        assertThat(taker.instruments().join()).hasSize(4).contains(taker.instrument("2").join());
        assertThat(taker.balances(ACCOUNT).join()).extracting(Queries.Balance::total).containsExactly(500L);
        assertThat(maker.order(id).join()).isPresent();
        assertThat(taker.order(id).join()).isEmpty();
        assertThat(taker.orders(ACCOUNT).join()).noneMatch(order -> order.session() == MAKER);
        try (AsyncClient risk = new AsyncClient(config(RISK))) {
            assertThat(risk.orders(ACCOUNT).join()).anyMatch(order -> order.orderId() == id);
        }
        assertThat(operator.orders(FOREIGN_ACCOUNT).join()).isEmpty();
        assertThatThrownBy(taker.balances(FOREIGN_ACCOUNT)::join).hasMessageContaining("there is no account 30");
        assertThatThrownBy(taker.orders(FOREIGN_ACCOUNT)::join).hasMessageContaining("there is no account 30");
        assertThatThrownBy(taker.instrument("x".repeat(2_000))::join).hasMessageContaining("at most 256 bytes");
    }

    @Test
    void shouldServeOnlyTheSessionsThatAKeyMayLogOnToAndOnlyUntilItIsRevoked() {
        accept(operator, new DefineKey().participant(2).name("narrow").proof(PUBLIC_KEY)
            .rights(KeyRight.TRADER).sessions(MAKER));
        try (StateClient narrow = stateClient("2:" + PRIVATE_KEY); StateClient firm = stateClient("2:trader")) {
            assertThat(narrow.rows("session/12/instruments", "")).hasSize(4);
            assertThatThrownBy(() -> narrow.rows("session/13/instruments", "")).hasMessageContaining("no session 13");
            assertThatThrownBy(() -> firm.rows("session/1/orders", "30")).hasMessageContaining("no session 1 that");
            for (final String topic : List.of("session/0/orders", "session/4294967296/orders", "orders")) {
                assertThatThrownBy(() -> firm.rows(topic, "30")).hasMessageContaining("a key of the operator");
            }
            assertThatThrownBy(() -> firm.rows("session/12/book", "2 10")).hasMessageContaining("does not know");

            accept(operator, new RevokeKey().participant(2).name("narrow"));
            // A command's response can precede the publication of the new keys, but a page cannot.
            operator.instruments().join();
            assertThatThrownBy(() -> narrow.rows("session/12/instruments", "")).hasMessageContaining("no longer valid");
        }
    }

    private StateClient stateClient(final String credentials) {
        return new StateClient(SiteConfig.load(three.sites.writeConfig(0)).sites(),
            Credentials.of(credentials.getBytes(StandardCharsets.US_ASCII)), "127.0.0.1");
    }

    @Test
    void shouldDelayQueriesBeyondTheQuotaWithoutDelayingOthers() {
        accept(operator, new SetQuota().participant(2).questions(1));
        operator.instruments().join();
        final List<CompletableFuture<Queries.Depth>> limited =
            Stream.generate(() -> taker.depth(3, 1)).limit(40).toList();
        limited.get(0).join();
        Stream.generate(() -> operator.depth(3, 1)).limit(200).toList().forEach(CompletableFuture::join);
        assertThat(limited.get(39)).isNotDone();

        accept(operator, new SetQuota().participant(2));
        limited.forEach(CompletableFuture::join);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void shouldCompleteEveryCommandAndQueryOfManyThreadsAcrossAFailover() {
        final AtomicInteger rounds = new AtomicInteger();
        final AtomicInteger lastRound = new AtomicInteger(Integer.MAX_VALUE);
        final List<CompletableFuture<List<Long>>> threads = Stream.generate(() -> CompletableFuture.supplyAsync(() -> {
            final List<Long> ids = new ArrayList<>();
            while (rounds.incrementAndGet() < lastRound.get()) {
                ids.addAll(placeAndRead());
            }
            return ids;
        }, task -> new Thread(task).start())).limit(8).toList();
        three.sites.await(() -> "load", () -> rounds.get() > 50);
        three.sites.process(three.sites.awaitLeader()).kill();
        lastRound.set(rounds.get() + 50);

        final List<Long> ids = threads.stream().map(CompletableFuture::join).peek(own -> assertThat(own).isSorted())
            .flatMap(List::stream).sorted().toList();
        assertThat(maker.orders(BUSY_ACCOUNT).join().stream().map(Queries.Order::orderId).toList()).isEqualTo(ids);
        three.sites.succeeded();
    }

    private List<Long> placeAndRead() {
        final NewOrder reused = order(4, Side.BUY, 100, 1).account(BUSY_ACCOUNT);
        final List<Long> ids = Stream.generate(() -> maker.submit(reused)).limit(10).toList().stream()
            .map(outcome -> outcome.join().orderId()).toList();
        assertThat(maker.order(ids.get(9)).join()).isPresent();
        return ids;
    }

    private static CommandOutcome accept(final AsyncClient client, final Command<?> command) {
        final CommandOutcome outcome = client.submit(command).join();
        assertThat(outcome.reason()).as(command.getClass().getSimpleName()).isEqualTo(Reason.NONE);
        return outcome;
    }

    private static NewOrder order(final int instrument, final Side side, final long price, final long quantity) {
        return new NewOrder().instrument(instrument).account(ACCOUNT).side(side).limit(price).quantity(quantity);
    }

    private static NewSpecialOrder special(final long price, final long quantity) {
        return new NewSpecialOrder().instrument(2).account(ACCOUNT).side(Side.SELL).limit(price).quantity(quantity);
    }
}
