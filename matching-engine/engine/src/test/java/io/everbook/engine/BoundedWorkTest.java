package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSession;
import io.everbook.api.ChangeSetting;
import io.everbook.api.Command;
import io.everbook.api.Epoch;
import io.everbook.api.MassQuote;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.Remark;
import io.everbook.api.Reopen;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.SetClientIdWindow;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.SteerReopening;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;
import java.util.ArrayList;
import java.util.List;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.cancel;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.market;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.engine.MatchingEngine.LOGIC_VERSION;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/** Work beyond the real budget of a record. The engine is restored from its snapshot in the middle of that work. */
class BoundedWorkTest {
    private static final int BUYER = 101;
    private static final int SELLER = 201;
    private static final int MAX_RECORD_BYTES = 4 << 20;
    private static final int MANY = 40_000;
    private static final long FUNDS = 1L << 50;

    private LedgerRig ledger;
    private EngineRig rig;
    private long ids;

    @BeforeEach
    void openSpotMarket() {
        open(EngineConfig.builder().logicVersion(LOGIC_VERSION).spotRisk());
    }

    private void open(final EngineConfig.Builder config) {
        ledger = new LedgerRig(config.maxInstruments(2 * MANY).logicVersion(MatchingEngine.LOGIC_VERSION).conclude())
            .deposit(5, QUOTE, FUNDS).deposit(6, BASE, FUNDS);
        rig = ledger.rig;
        rig.send(OPERATOR, new SetOrderLimits().instrument(7).maxIcebergParts(1_000).maxParkedOrders(MANY));
        rig.instrument(8);
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(8).assets(BASE, QUOTE));
    }

    @Test
    @Rule("WRK-1")
    void shouldSweepIcebergsOverSeveralRecordsInPriceTimeOrder() {
        icebergs(40);

        final List<String> makers = having(finish(rig.send(BUYER, limit(1, BUY, 100, 400_010))), " MAKER ");

        assertThat(makers).hasSize(MANY);
        for (int trade = 0; trade < MANY; trade++) {
            assertThat(makers.get(trade)).contains(" c" + (1 + trade % 40) + " ");
        }
        assertThat(rig.levels(BUY)).containsExactly("100 x 10 in 1");
        assertThat(ledger.funds(5, BASE)).isEqualTo("400000/0");
    }

    @Test
    @Rule("WRK-2")
    void shouldRejectCommandsForTheFrozenInstrumentAndServeTheOthers() {
        icebergs(10);
        assertThat(rig.send(BUYER, limit(1, BUY, 100, 100_000))).endsWith("1 PAUSED 7");

        for (final Command<?> command : List.of(limit(99, SELL, 95, 10), EngineRig.amend(1).quantity(9_000),
            new MassQuote().quoteId(5).quote(7, 0, 0, 200, 10))) {
            assertBusy(rig.send(SELLER, command));
        }
        assertBusy(rig.state(InstrumentState.HALTED));
        assertThat(rig.send(SELLER, limit(98, SELL, 100, 20).instrument(8))).singleElement().asString()
            .contains("ACCEPTED");
        assertThat(having(rig.send(BUYER, limit(2, BUY, 100, 10).instrument(8)), "EXECUTED")).hasSize(2);
        assertThat(rig.send(SELLER, cancel(98).instrument(8))).singleElement().asString().endsWith("REQUESTED");
    }

    @Test
    void shouldContinueBesideOtherCommandsOnceASecond() {
        icebergs(10);
        rig.send(BUYER, limit(1, BUY, 100, 100_000));
        final long pausedNs = rig.engine().timeNs();

        assertThat(rig.time(pausedNs + 999_999_999).send(BUYER, new Remark())).hasSize(1);
        assertThat(rig.time(pausedNs + 1_000_000_000).send(BUYER, new Remark())).contains("1 RESUMED 7", "1 PAUSED 7");
    }

    @Test
    void shouldRecogniseARetryOfTheInterruptedOrder() {
        icebergs(10);
        rig.send(BUYER, new SetClientIdWindow().orders(8));
        rig.send(BUYER, limit(1, BUY, 100, 100_000));

        assertThat(rig.send(BUYER, limit(1, BUY, 100, 100_000))).last().asString()
            .endsWith("DUPLICATE_CLIENT_ORDER_ID");
    }

    @Test
    void shouldLetTheKillSwitchStopAnInterruptedTaker() {
        icebergs(10);
        rig.send(BUYER, market(1, BUY, 100_000));

        final List<String> rest = finish(rig.send(OPERATOR, new ChangeAccount().account(5).enabled(false)));

        assertThat(having(rest, "KILL_SWITCH")).hasSize(1);
        assertThat(having(rest, "EXECUTED")).isEmpty();
        assertThat(rig.engine().reserved(5, QUOTE)).isZero();
    }

    @Test
    void shouldFillAFillOrKillOrderWholeWhateverArrivesMeanwhile() {
        icebergs(11);
        rig.send(BUYER, market(1, BUY, 100_000).timeInForce(TimeInForce.FOK));

        assertThat(rig.send(BUYER, cancel(1))).singleElement().asString().contains("DONE");
        rig.send(OPERATOR, new ChangeAccount().account(5).enabled(false));
        rig.send(OPERATOR, new ChangeAccount().account(6).enabled(false));
        final List<String> rest = finish(rig.generation(0, Epoch.generationAfter(1, 1), true));

        assertThat(ledger.funds(5, BASE)).isEqualTo("100000/0");
        assertThat(having(rest, "KILL_SWITCH")).hasSize(11);
        assertThat(rig.engine().venue().instrument(7).state()).isEqualTo(InstrumentState.HALTED);
    }

    @Test
    void shouldKeepTheFundsOfAnInterruptedMarketOrderFromBeingSpentElsewhere() {
        icebergs(10);
        rig.send(OPERATOR, new AdjustBalance().account(5).asset(QUOTE).withdraw(FUNDS - 100 * 100_000 - 1_000));
        rig.send(BUYER, market(1, BUY, 100_000));

        assertThat(rig.send(BUYER, limit(2, BUY, 105, 10).instrument(8)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        finish(rig.send(BUYER, limit(3, BUY, 100, 10).instrument(8)));

        assertThat(ledger.funds(5, QUOTE)).isEqualTo("1000/1000");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldOpenBelowManyStopsAndLetThemJoinInOrderOfEntry() {
        for (int i = 0; i < MANY; i++) {
            rig.send(SELLER, sale(10).stop(500 + i % 97 * 5));
        }
        rig.state(InstrumentState.OPENING_AUCTION);
        rig.send(BUYER, limit(1, BUY, 100, 1_000_000));
        rig.send(SELLER, limit(++ids, SELL, 100, 10));

        final List<String> sales = having(finish(rig.state(InstrumentState.CONTINUOUS)), "SELL AUCTION 100 x 10");

        assertThat(sales).hasSize(MANY + 1);
        for (int trade = 0; trade <= MANY; trade++) {
            assertThat(sales.get(trade)).contains(" c" + (trade + 1) + " ");
        }
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldTradeNothingUntilAllExpiredOrdersHaveLeftTheBook() {
        for (int i = 0; i < MANY; i++) {
            rig.send(SELLER, sale(10).limit(100).goodTill(2_000));
        }
        rig.send(BUYER, limit(1, BUY, 5, 10));

        assertBusy(rig.time(3_000).send(BUYER, limit(2, BUY, 100, 10)));
        final List<String> cancelled = rig.send(BUYER, cancel(1));

        assertThat(cancelled).singleElement().asString().endsWith("REQUESTED");
        assertThat(having(finish(cancelled), "GOOD_TILL_DATE")).hasSize(MANY);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldHaltAndReopenManyInstrumentsOverSeveralRecords() {
        for (int id = 10; id < 10 + MANY; id++) {
            rig.instrument(id);
        }

        assertThat(having(finish(rig.send(OPERATOR, new SteerReopening().steering(Steering.OUTAGE))), "HALTED"))
            .hasSize(MANY + 2);
        assertThat(having(finish(rig.send(OPERATOR, new Reopen().step(InstrumentState.CONTINUOUS, 0))), "CONTINUOUS"))
            .hasSize(MANY + 2);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldComputeReservesAnewOverSeveralRecordsAfterAChangeOfPolicy() {
        open(EngineConfig.builder().logicVersion(LOGIC_VERSION).risk("FIRST", SpotRisk::new)
            .laterRisk("FREE", balances -> new FreeRisk()));
        for (int i = 0; i < MANY; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 10));
        }

        rig.send(OPERATOR, new ChangePolicy().risk("FREE"));
        final List<String> withdrawal = rig.send(OPERATOR, new AdjustBalance().account(6).asset(BASE).withdraw(1));
        finish(withdrawal);

        assertBusy(withdrawal);
        assertThat(rig.engine().reserved(6, BASE)).isZero();
    }

    @Test
    @Rule("WRK-3")
    @Tag(Suite.MEDIUM)
    void shouldRefuseAnOrderWhoseCheckWouldReadTooMuchOfTheBook() {
        rig.send(OPERATOR, new ChangeSetting().key(SettingKey.MAX_LIVE_ORDERS).value(100_000));
        for (int level = 1; level <= 65_537; level++) {
            rig.send(SELLER, limit(++ids, SELL, 5L * level, 10));
        }

        for (final Command<?> order : List.of(market(1, BUY, 655_370),
            limit(2, BUY, 1_000_000, 655_370).timeInForce(TimeInForce.FOK),
            new NewSpecialOrder().instrument(7).clientOrderId(0, 3).market().quoteAmount(FUNDS))) {
            assertThat(rig.send(BUYER, order)).last().asString().endsWith("WORK_LIMIT");
        }
        assertThat(ledger.funds(5, BASE)).isEqualTo("0/0");
        assertThat(having(finish(rig.send(BUYER, market(4, BUY, 655_360))), " MAKER ")).hasSize(65_536);
    }

    @Test
    void shouldReadOnlyAsMuchOfALevelAsAnOrderNeeds() {
        for (int i = 0; i < 70_000; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 10));
        }
        rig.send(OPERATOR,
            new ChangeSession().targetSession(BUYER).account(5).selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST));

        assertThat(having(rig.send(BUYER, market(1, BUY, 20).timeInForce(TimeInForce.FOK)), " MAKER ")).hasSize(2);
    }

    @Test
    void shouldShareAPriceAmongItsOldestThousandOrders() {
        ledger.rules(new ChangeInstrumentRules().allocation(Allocation.PRO_RATA, 0));
        for (int i = 0; i < 2_000; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 100));
        }

        assertThat(having(rig.send(BUYER, market(1, BUY, 20_000)), " MAKER "))
            .hasSize(1_000).allMatch(trade -> trade.contains("100 x 20 "));
    }

    @Test
    void shouldNotReuseTheSharesOfAnEarlierTaker() {
        open(EngineConfig.builder().logicVersion(LOGIC_VERSION)
            .allocation("LAST_IF_SMALL", (quantity, lot, least, shown, count, shares) -> {
                if (quantity == lot) {
                    shares[count - 1] = lot;
                }
            }));
        ledger.rules(new ChangeInstrumentRules().allocation(Allocation.PRO_RATA, 0));
        rig.send(SELLER, limit(1, SELL, 100, 100));
        rig.send(SELLER, limit(2, SELL, 100, 100));
        rig.send(BUYER, market(3, BUY, 10));

        assertThat(having(rig.send(BUYER, market(4, BUY, 20)), " MAKER ")).singleElement().asString().contains(" c1 ");
    }

    @Test
    void shouldLimitTheOrdersBesideOneThatMayOnlyReduce() {
        open(EngineConfig.builder().logicVersion(LOGIC_VERSION).positionRisk());
        for (int i = 0; i < 9_999; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 10));
        }

        assertThat(rig.send(SELLER, sale(10).stop(50).reduceOnly()).get(0)).contains("ACCEPTED");
        assertThat(rig.send(SELLER, limit(++ids, SELL, 100, 10)).get(0)).endsWith("TOO_MANY_OPEN_ORDERS");
    }

    @Test
    void shouldLimitOnlyReduceOnlyOrdersWhileAPositionHasNone() {
        open(EngineConfig.builder().logicVersion(LOGIC_VERSION).positionRisk());
        for (int i = 0; i < 10_000; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 10));
        }

        assertThat(rig.send(SELLER, sale(10).stop(50).reduceOnly()).get(0)).endsWith("TOO_MANY_OPEN_ORDERS");
        assertThat(rig.send(SELLER, limit(++ids, SELL, 100, 10)).get(0)).contains("ACCEPTED");
    }

    @Test
    void shouldPreventASelfTradeOnlyAmongTheOrdersThatShareAPrice() {
        ledger.deposit(5, BASE, 10).rules(new ChangeInstrumentRules().allocation(Allocation.PRO_RATA, 0));
        for (int i = 0; i < 1_000; i++) {
            rig.send(SELLER, limit(++ids, SELL, 100, 10));
        }
        assertThat(rig.send(BUYER, limit(1, SELL, 100, 10)).get(0)).contains("ACCEPTED");

        rig.send(BUYER, sale(10).side(BUY).limit(100).selfTradePrevention(SelfTradePrevention.CANCEL_NEWEST));

        assertThat(ledger.funds(5, BASE)).isEqualTo("20/10");
    }

    private NewSpecialOrder sale(final long quantity) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, ++ids).side(SELL).quantity(quantity);
    }

    /** Each takes 1,000 trades. */
    private void icebergs(final int count) {
        for (int i = 0; i < count; i++) {
            rig.send(SELLER, sale(10_000).iceberg(10).limit(100));
        }
    }

    /** Returns the events of the last record and of all that continue its work, of which there must be some. */
    private List<String> finish(final List<String> first) {
        final List<String> all = new ArrayList<>(first);
        assertThat(isDue()).as("work is left for later records").isTrue();
        ledger.copy();
        while (isDue()) {
            assertThat(rig.events.eventsLength()).isLessThan(MAX_RECORD_BYTES);
            all.addAll(rig.timeAdvanced(rig.engine().timeNs()));
        }
        return all;
    }

    private boolean isDue() {
        return rig.engine().nextDueNs() <= rig.engine().timeNs();
    }

    private static List<String> having(final List<String> events, final String text) {
        return events.stream().filter(event -> event.contains(text)).toList();
    }

    private static void assertBusy(final List<String> events) {
        assertThat(events).singleElement().asString().contains("REJECTED").endsWith("BUSY");
    }

    /** Reserves nothing. */
    private static final class FreeRisk implements RiskPolicy {
        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return BASE;
        }

        @Override
        public long reserve(final RiskOrder order) {
            return 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
        }
    }
}
