package io.everbook.testkit.verify.gateway;

import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSetting;
import io.everbook.api.Command;
import io.everbook.api.ExchangeListener;
import io.everbook.api.NewOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RaiseLimits;
import io.everbook.api.Remark;
import io.everbook.api.SetOrderLimits;
import io.everbook.client.ExchangeClient;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.JsonClient;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.Side;
import io.everbook.site.Journals;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import io.everbook.testkit.process.RunComponents;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.process.Workspace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.assertThat;

/** Three sites with the default timers go through work that takes many records. */
@Tag(Suite.SYSTEM)
class SweepOnSitesTest {
    private static final int ICEBERGS = Suite.size(100, 600);
    private static final int SWEPT_LOTS = ICEBERGS * 1_000;
    private static final int AUCTION_ORDERS = Suite.size(80_000, 650_000);
    private static final int BUSY_INSTRUMENT = 1;
    private static final int OTHER_INSTRUMENT = 2;
    private static final int MAKER = 2;
    private static final int BYSTANDER = 3;
    private static final int TAKER = 4;
    private static final long PRICE = 10_000;

    private final List<Trader> traders = new ArrayList<>();
    private Workspace workspace;
    private Providers providers;
    private Trader operator;
    private Trader maker;
    private long ids;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path directory) {
        workspace = new Workspace("continued-work", directory);
        providers = new Providers(workspace, RunComponents.siteJava().flag("-Xms1g").flag("-Xmx1g"));
        providers.start(3, 0);
        operator = new Trader(SandboxMarket.OPERATOR, "operator");
        operator.decide(new RaiseLimits().maxOrders(1 << 20));
        operator.decide(new ChangeSetting().key(SettingKey.MAX_LIVE_ORDERS).value(1 << 20));
        operator.decide(new SetOrderLimits().instrument(BUSY_INSTRUMENT).maxIcebergParts(1_000));
        maker = logOn(MAKER);
        for (int i = 0; i < ICEBERGS; i++) {
            maker.send(new NewSpecialOrder().instrument(BUSY_INSTRUMENT).clientOrderId(1, ++ids).side(Side.SELL)
                .limit(PRICE).quantity(1_000 * SandboxMarket.LOT).iceberg(SandboxMarket.LOT));
        }
        maker.decide(new Remark());
    }

    @AfterEach
    void stop() {
        traders.forEach(trader -> trader.client.close());
        providers.close();
        workspace.removeMemory();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldSweepAndUncrossWithoutAnElectionAndAnswerCancelsInOtherInstruments() {
        final Trader bystander = logOn(BYSTANDER);
        final long epoch = operator.client.epoch();

        cancelDuring("sweep", bystander, () -> maker.send(order(Side.BUY, SWEPT_LOTS)), 2L * SWEPT_LOTS);

        operator.decide(state(InstrumentState.OPENING_AUCTION));
        for (int i = 0; i < AUCTION_ORDERS; i++) {
            maker.send(order(i % 2 == 0 ? Side.BUY : Side.SELL, i == 1 ? 1 : 2));
        }
        maker.decide(order(Side.SELL, 1));
        cancelDuring("uncross", bystander, () -> operator.send(state(InstrumentState.CONTINUOUS)), 2L * AUCTION_ORDERS);

        operator.decide(state(InstrumentState.HALTED));
        assertThat(operator.client.epoch()).as("the epoch, which an election raises").isEqualTo(epoch);
        assertSitesAgree();
    }

    @Test
    void shouldFinishTheSweepUnderANewLeaderWhenTheLeaderIsKilledInTheMiddle() {
        final SiteProcess leader = providers.rig().leader();

        maker.send(order(Side.BUY, SWEPT_LOTS));
        await("the first fill", () -> maker.fills > 0);
        leader.kill();
        await("all fills", () -> maker.fills == 2L * SWEPT_LOTS);

        assertThat(Journals.lastSequence(workspace.site(leader.name()))).isLessThan(maker.lastFillSequence);
        leader.start();
        providers.rig().awaitCaughtUp(leader);
        assertSitesAgree();
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldServeBothProtocolsOfAGatewayDuringASweep() {
        traders.forEach(trader -> trader.client.close());
        traders.clear();
        providers.startGateway(0);
        providers.awaitGateway(0);
        try (JsonClient json = JsonClient.loggedOn(providers.jsonPort(0), TAKER, providers.signer(TAKER));
            FixClient fix = new FixClient(SocketClient.connect(providers.fixPort(0)), BYSTANDER, "EVERBOOK")) {
            assertThat(fix.logOn(providers.signer(BYSTANDER), "|9013=2000").receive()).contains("|35=A|");
            assertThat(fix.send("D", FixClient.order("rests", 1, "1")).receive()).contains("|150=0|");
            assertThat(fix.send("D", FixClient.order("offer", 2, "200")).receive()).contains("|150=0|");

            json.send(JsonClient.order("big", 1, "100").replace("0.001", Integer.toString(ICEBERGS / 100)), false);
            json.send(JsonClient.order("late", 1, "1"), true);
            assertThat(json.receive()).contains("\"id\":\"late\"", "\"status\":503", "-1008", "BUSY");
            fix.send("q", "11=offers|530=1|54=2|55=BTC/USDT|60=" + FixClient.now());
            assertThat(afterTheSweep(fix)).contains("|11=offer|", "|150=4|", "|58=MASS_CANCEL|");
            assertThat(afterTheSweep(fix)).contains("|35=r|", "|531=1|", "|533=1|");

            assertThat(json.receive().substring(0, 600)).contains("\"id\":\"big\"", "\"FILLED\"");
            json.send(JsonClient.order("late", 1, "1"), true);
            assertThat(json.receive()).contains("\"status\":200");
            assertThat(afterTheSweep(fix.send("H", "11=rests|55=BTC/USDT|54=1"))).as("not cancelled on disconnect")
                .contains("|150=I|39=0|");
        }
    }

    /**
     * Returns the next application message. The sweep can outlast the socket's timeout and the heartbeat interval.
     * Heartbeats and TestRequests go through the log, so one that was due during the sweep can follow its reports.
     */
    private String afterTheSweep(final FixClient fix) {
        final AtomicReference<String> report = new AtomicReference<>("");
        await("a report after the sweep", () -> {
            try {
                report.set(fix.receive());
            } catch (final UncheckedIOException ex) {
                assertThat(ex).hasCauseInstanceOf(SocketTimeoutException.class);
                fix.send("0", "112=waiting");
            }
            return !report.get().isEmpty() && !List.of("0", "1").contains(FixClient.field(report.get(), 35));
        });
        return report.get();
    }

    /** Enters and cancels orders in the other instrument until the maker has received all its fills. */
    private void cancelDuring(final String name, final Trader bystander, final Runnable work, final long fills) {
        final List<Long> cancelSequences = new ArrayList<>();
        final long startNs = System.nanoTime();
        final Timing timing = Timing.start();
        long longestNs = 0;
        maker.fills = 0;
        work.run();
        while (maker.fills < fills && System.nanoTime() - startNs < TimeUnit.MINUTES.toNanos(2)) {
            final long sentNs = System.nanoTime();
            bystander.send(order(Side.BUY, 1).instrument(OTHER_INSTRUMENT));
            bystander.decide(new CancelOrder().instrument(OTHER_INSTRUMENT).clientOrderId(1, ids));
            longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
            cancelSequences.add(bystander.decidedSequence);
        }
        assertThat(maker.fills).isEqualTo(fills);
        cancelSequences.removeIf(sequence -> sequence < maker.firstFillSequence || sequence > maker.lastFillSequence);
        System.out.printf("%s: %d ms of matching, all fills received after %d ms, %d cancels meanwhile%n", name,
            TimeUnit.NANOSECONDS.toMillis(maker.lastFillNs - maker.firstFillNs),
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), cancelSequences.size());
        // Each cancel is sent after the response to the one before, so the responses also came during the work.
        assertThat(cancelSequences).as("cancels during the " + name).hasSizeGreaterThanOrEqualTo(3);
        timing.atMost("the slowest cancel during the " + name, TimeUnit.NANOSECONDS.toMillis(longestNs), 1_000);
    }

    private void assertSitesAgree() {
        Journals.assertEqual(Providers.NAMES.stream().map(workspace::site).toList(), maker.lastFillSequence);
        Providers.NAMES.forEach(site -> assertThat(SiteLogs.unexplained(site, workspace.logs())).isEmpty());
    }

    private NewOrder order(final Side side, final long lots) {
        return new NewOrder().instrument(BUSY_INSTRUMENT).clientOrderId(1, ++ids).side(side).limit(PRICE)
            .quantity(lots * SandboxMarket.LOT);
    }

    private static Command<?> state(final InstrumentState state) {
        return new ChangeInstrumentState().instrument(BUSY_INSTRUMENT).state(state);
    }

    private Trader logOn(final int id) {
        final NewKey key = NewKey.pair();
        operator.decide(SandboxMarket.key(id, "native", key));
        final Trader trader = new Trader(id, key.own());
        trader.decide(new Remark());
        return trader;
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("not within 2 minutes: " + what + "; see " + workspace.logs());
            }
            if (traders.stream().mapToInt(trader -> trader.client.poll()).sum() == 0) {
                LockSupport.parkNanos(200_000);
            }
        }
    }

    private final class Trader implements ExchangeListener {
        private final Set<Reason> outcomes = EnumSet.noneOf(Reason.class);
        private final ExchangeClient client;
        private long decidedSequence;
        private long fills;
        private long firstFillSequence;
        private long firstFillNs;
        private long lastFillSequence;
        private long lastFillNs;

        Trader(final int id, final String secret) {
            client = providers.client(id, id, secret, this);
            traders.add(this);
        }

        void send(final Command<?> command) {
            await("room for a command", () -> client.submit(command) > 0);
        }

        void decide(final Command<?> command) {
            send(command);
            await("a response", () -> client.unanswered() == 0);
            assertThat(outcomes).containsExactly(Reason.NONE);
        }

        @Override
        public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
            outcomes.add(reason);
            decidedSequence = sequence;
        }

        @Override
        public void onOrderExecuted(final OrderExecutedDecoder event) {
            lastFillSequence = event.header().sequence();
            lastFillNs = event.header().timeNs();
            if (fills++ == 0) {
                firstFillSequence = lastFillSequence;
                firstFillNs = lastFillNs;
            }
        }
    }
}
