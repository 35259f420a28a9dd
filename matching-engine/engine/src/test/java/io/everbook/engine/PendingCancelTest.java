package io.everbook.engine;

import io.everbook.api.ChangeAccount;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.MassCancel;
import io.everbook.api.MassQuote;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.SetCancelCountdown;
import io.everbook.api.SetDeadMansSwitch;
import io.everbook.engine.reference.Snapshot;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.cancel;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.EngineRig.market;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/** Cancels that arrive while work is pending. The engine has a small budget, and is restored before each record. */
class PendingCancelTest {
    private static final int BUYER = 101;
    private static final int SELLER = 201;
    private static final int BUDGET = 20;
    private static final long FUNDS = 1_000_000;
    private static final long SITES = 900;

    private EngineConfig config;
    private LedgerRig ledger;
    private EngineRig rig;

    @BeforeEach
    void openAtTheNewestVersion() {
        open(MatchingEngine.LOGIC_VERSION);
    }

    /** The seller's orders 1 and 2 are icebergs of 1,000 at 100, and order 3 offers 1,000 at 200. */
    private void open(final int logicVersion) {
        config = EngineConfig.builder().spotRisk().logicVersion(logicVersion).conclude();
        ledger = new LedgerRig(config).deposit(5, QUOTE, FUNDS).deposit(6, BASE, FUNDS).deposit(6, QUOTE, FUNDS);
        rig = ledger.rig;
        for (int id = 1; id <= 2; id++) {
            send(SELLER, special(id).side(SELL).quantity(1_000).iceberg(10).limit(100));
        }
        send(SELLER, limit(3, SELL, 200, 1_000));
    }

    @Test
    @Rule("MMP-2")
    void shouldLetAPausedTakerFinishAndThenCancelProtectedOrdersOverSeveralRecords() {
        send(SELLER, new ProtectMarketMaker().instrument(7).quantityLimit(10).windowNs(1_000_000));
        for (int id = 4; id <= 3 * BUDGET; id++) {
            send(SELLER, limit(id, SELL, 95, 10));
        }
        assertThat(send(BUYER, limit(1, BUY, 95, 100))).endsWith("1 PAUSED 7");

        assertThat(finish()).filteredOn(event -> event.endsWith("MARKET_MAKER_PROTECTION")).hasSize(3 * BUDGET - 10);
        assertThat(rig.levels(SELL)).isEmpty();
        assertThat(send(SELLER, limit(1, SELL, 95, 10))).last().asString().endsWith("MARKET_MAKER_PROTECTION");
    }

    @Test
    @Rule("DMS-3")
    void shouldAcceptACountdownDuringPausedWorkAndCancelAfterThatWork() {
        assertThat(send(BUYER, limit(1, BUY, 100, 2_000))).endsWith("1 PAUSED 7");
        send(SELLER, new SetCancelCountdown().instrument(7).timeoutNs(1));
        rig.time(2_000);
        send(BUYER, new SetCancelCountdown().instrument(7));

        assertThat(finish()).filteredOn(event -> event.endsWith("DEAD_MANS_SWITCH")).singleElement().asString()
            .contains(" c3 ");
        assertThat(rig.levels(BUY)).isEmpty();
    }

    @Test
    @Rule("WRK-2")
    void shouldCancelAtOnceWhatALimitOrderHasNotReachedYet() {
        assertThat(send(BUYER, limit(1, BUY, 100, 2_000))).endsWith("1 PAUSED 7");

        assertThat(outline(send(SELLER, cancel(2)))).containsExactly("c2 REQUESTED");
        assertThat(outline(send(SELLER, new MassCancel().instrument(7))))
            .containsExactly("c1 MASS_CANCEL", "c3 MASS_CANCEL", "2 remaining 0");
        assertThat(finish()).noneMatch(event -> event.contains("EXECUTED"));
        assertThat(rig.levels(BUY)).hasSize(1);
    }

    @Test
    @Rule("WRK-2")
    void shouldGiveEachPendingCancelOneResultAndFillAFillOrKillOrderWhole() {
        send(SELLER, limit(4, SELL, 105, 20));
        send(SELLER, limit(5, SELL, 105, 20));
        send(BUYER, limit(1, BUY, 105, 2_030).timeInForce(TimeInForce.FOK));

        for (final int id : new int[] {5, 4, 5}) {
            assertThat(outline(send(SELLER, cancel(id)))).containsExactly("DONE");
        }
        assertThat(outline(send(BUYER, cancel(1)))).containsExactly("DONE");
        assertThat(outline(send(SELLER, cancel(3)))).as("beyond the limit").containsExactly("c3 REQUESTED");

        final List<String> rest = finish();
        assertThat(outline(rest)).containsExactly("201 NOT CANCELLED", "101 NOT CANCELLED", "c5 REQUESTED");
        assertThat(rest).anyMatch(event -> event.endsWith("x 10 executed 10 REQUESTED"));
        assertThat(ledger.funds(5, BASE)).isEqualTo("2030/0");
    }

    @Test
    void shouldKeepThePricesOnWhichTheCostOfAMarketOrderRests() {
        send(BUYER, market(1, BUY, 2_000));

        assertThat(outline(send(SELLER, cancel(2)))).containsExactly("DONE");
        assertThat(outline(finish())).containsExactly("201 NOT CANCELLED");
        assertThat(ledger.funds(5, QUOTE)).isEqualTo(FUNDS - 200_000 + "/0");
    }

    @Test
    void shouldEndTheOrdersOfAMassCancelAndOfAQuoteWithoutARepetition() {
        send(SELLER, new MassQuote().quoteId(7).quote(7, 50, 10, 150, 10));
        send(BUYER, market(1, BUY, 1_500));

        assertThat(outline(send(SELLER, new MassQuote().quoteId(8).quote(7, 0, 0, 0, 0)))).hasSize(1)
            .allMatch(event -> event.endsWith("REPLACED"));
        assertThat(outline(send(SELLER, new MassCancel()))).containsExactly("0 remaining 4");
        assertThat(outline(finish())).map(event -> event.split(" ")[1])
            .containsExactly("REPLACED", "MASS_CANCEL", "MASS_CANCEL", "MASS_CANCEL");
        assertThat(rig.levels(SELL)).isEmpty();
    }

    @Test
    @Rule("WRK-2")
    void shouldEndMoreThanTenThousandOrdersOfOneMassCancelAndReachAnotherInstrument() {
        final int many = 10_050;
        rig.send(OPERATOR, new DefineInstrument().instrument(8));
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(8).assets(BASE, QUOTE));
        for (int id = 4; id <= many; id++) {
            rig.send(SELLER, limit(id, SELL, 200, 10));
        }
        rig.send(SELLER, limit(many + 1, SELL, 200, 10).instrument(8));
        rig.send(SELLER, limit(many + 2, BUY, 50, 10));
        send(BUYER, market(1, BUY, 1_500));

        assertThat(outline(send(SELLER, new MassCancel().side(SELL))))
            .containsExactly("c" + (many + 1) + " MASS_CANCEL", "1 remaining " + many);

        rig.engine(SnapshotCopy.of(rig.engine(), config));
        while (rig.engine().nextDueNs() <= rig.engine().timeNs()) {
            rig.timeAdvanced(rig.engine().timeNs());
        }
        assertThat(rig.levels(SELL)).isEmpty();
        assertThat(rig.levels(BUY)).hasSize(1);
    }

    @Test
    void shouldReportACancelAsRequestedAfterAKillSwitch() {
        send(BUYER, market(1, BUY, 2_000));
        send(OPERATOR, new ChangeAccount().account(6).enabled(false));

        assertThat(outline(send(SELLER, cancel(3)))).containsExactly("DONE");
        assertThat(outline(finish())).containsExactly("c3 REQUESTED");
    }

    @Test
    void shouldNotChangeTheBookOfAnAuctionThatIsEnding() {
        rig.state(InstrumentState.OPENING_AUCTION);
        for (int id = 1; id <= 100; id++) {
            send(BUYER, limit(id, BUY, 100, 10));
        }
        restore();
        assertThat(rig.state(InstrumentState.CONTINUOUS)).endsWith("1 PAUSED 7");

        assertThat(outline(send(SELLER, new MassCancel()))).containsExactly("0 remaining 3");
        assertThat(outline(finish())).containsExactly("c2 MASS_CANCEL", "c3 MASS_CANCEL");
        assertThat(ledger.funds(5, BASE)).isEqualTo("1000/0");
    }

    /** One of the runs cancels the second leg of a list while the sweep's position is its first leg. */
    @Test
    void shouldCancelTheLegsOfListsWhileASweepOfTheirSessionIsBehind() {
        for (int cancelled = 1; cancelled <= 30; cancelled++) {
            openAtTheNewestVersion();
            for (int list = 1; list <= 30; list++) {
                send(BUYER, new NewOrderList().instrument(7).oco(leg(2 * list - 1).limit(50), leg(2 * list).stop(300)));
            }
            send(BUYER, new SetDeadMansSwitch().timeoutNs(1));
            rig.time(rig.engine().timeNs() + 1);

            final List<String> events = new ArrayList<>(send(BUYER, cancel(2 * cancelled)));
            assertThat(events).noneMatch(event -> event.endsWith("BUSY"));
            events.addAll(finish());
            assertThat(events).filteredOn(event -> event.contains("CANCELLED")).hasSize(60);
        }
    }

    @Test
    void shouldAcceptCancelsForWorkThatWasPausedBeforeLogicVersionEight() {
        open(7);
        send(BUYER, market(1, BUY, 2_000));
        for (final Command<?> command
            : List.of(cancel(3), new MassCancel().instrument(7), new MassQuote().quoteId(5).quote(7, 0, 0, 0, 0))) {
            assertThat(send(SELLER, command)).singleElement().asString().endsWith("BUSY");
        }
        rig.open(SITES, Genesis.SITES);
        for (int member = 0; member < 3; member++) {
            rig.report(SITES, member, 8);
        }
        send(OPERATOR, new ChangeLogicVersion().logicVersion(8));

        assertThat(outline(send(SELLER, cancel(3)))).containsExactly("DONE");
        assertThat(outline(finish())).containsExactly("c3 REQUESTED");
    }

    private static NewSpecialOrder special(final int id) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, id);
    }

    private static OrderLeg leg(final int id) {
        return new OrderLeg().clientOrderId(0, id).side(BUY).quantity(10);
    }

    private List<String> send(final int session, final Command<?> command) {
        restore();
        return rig.send(session, command);
    }

    private void restore() {
        rig.engine(VersionedEngine.withBudget(config, BUDGET, Snapshot.of(rig.engine()).source()));
    }

    private List<String> finish() {
        final List<String> events = new ArrayList<>();
        while (rig.engine().nextDueNs() <= rig.engine().timeNs()) {
            restore();
            events.addAll(rig.timeAdvanced(rig.engine().timeNs()));
        }
        return events;
    }

    /** Keeps the responses and results of cancels, in short. */
    private static List<String> outline(final List<String> events) {
        return events.stream().filter(event -> event.matches(".* (\\w*CANCELLED|DONE|REJECTED) .*")).map(event -> event
            .replaceAll(".* DONE .*", "DONE").replaceAll("(NOT CANCELLED) #0", "$1")
            .replaceAll(".* MASS_CANCELLED #\\d+ ", "").replaceAll(".* CANCELLED #\\d+ \\S+ (\\S+) .* ", "$1 "))
            .toList();
    }

    /** The buyer could still cancel its stop, which would make the seller's pending cancel a free option. */
    @ParameterizedTest
    @CsvSource({"8, 2100", "9, 2000"})
    @Rule("WRK-2")
    void shouldCancelBeforeAStopOfTheSameWorkIsActivated(final int logicVersion, final long bought) {
        open(logicVersion);
        send(BUYER, special(1).side(BUY).quantity(100).stopLimit(100, 200));
        send(BUYER, market(2, BUY, 2_000));

        assertThat(outline(send(SELLER, cancel(3)))).containsExactly("DONE");

        assertThat(outline(finish())).containsExactly("c3 REQUESTED");
        assertThat(ledger.funds(5, BASE)).isEqualTo(bought + "/0");
    }

    @ParameterizedTest
    @CsvSource({"8, c1 REQUESTED", "9, DONE"})
    @Rule("WRK-2")
    void shouldBindATakerThatMakesACancelWait(final int logicVersion, final String response) {
        open(logicVersion);
        send(BUYER, market(1, BUY, 2_000));
        send(SELLER, cancel(2));

        assertThat(outline(send(BUYER, cancel(1)))).containsExactly(response);
    }
}
