package io.everbook.engine;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.Reopen;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.api.SteerReopening;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.IndicativePriceDecoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentStateChangedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.OrderExpiredDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static io.everbook.protocol.InstrumentState.CANCEL_ONLY;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.LIMIT_ONLY;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static io.everbook.protocol.InstrumentState.POST_ONLY;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Outages and plans. The engine is made anew from a snapshot after every command.
 */
class ReopeningTest {
    private static final EngineConfig CONFIG = EngineConfig.builder().logicVersion(4).maxOrders(64).maxSessions(8)
        .maxConnections(8).maxParticipants(8).maxInstruments(8).maxAccounts(8).conclude();
    private static final long SECOND = 1_000_000_000L;

    private EngineConfig config = CONFIG;
    private EngineRig rig = new EngineRig(config).readyToTrade();
    private InstrumentState state;
    private long orders;

    @Test
    @Rule("REO-1")
    void shouldHaltWhatTradesAndReopenNothingElse() {
        final List<InstrumentState> others = List.of(HALTED, CLOSED, CANCEL_ONLY, CLOSING_AUCTION, OPENING_AUCTION);
        for (int i = 0; i < others.size(); i++) {
            rig.instrument(10 + i);
            operator(new ChangeInstrumentState().instrument(10 + i).state(others.get(i)));
        }

        assertThat(told(rig.generation(0, 35, true))).isEqualTo("7 HALTED OUTAGE; 13 HALTED OUTAGE; 14 HALTED OUTAGE");
        assertThat(rig.engine().outage().reopening())
            .containsExactly(new OutageView.Stage(7, HALTED, 0, true), new OutageView.Stage(14, HALTED, 0, true));
        assertThat(steer(Steering.NEXT)).isEqualTo("ILLEGAL_TRANSITION");
        assertThat(operator(atOnce().instruments(8, 14))).isEqualTo("14 CONTINUOUS");
        assertThat(operator(atOnce())).isEqualTo("7 CONTINUOUS");
        assertThat(operator(atOnce())).as("the morning").isEqualTo("11 CONTINUOUS");
        assertThat(operator(atOnce())).isEqualTo("ILLEGAL_TRANSITION");
        assertThat(operator(atOnce().instrument(10))).isEqualTo("10 CONTINUOUS");
        assertThat(operator(atOnce().instruments(13, 13))).isEqualTo("13 CONTINUOUS");
        assertThat(operator(atOnce().instruments(15, 99))).isEqualTo("UNKNOWN_INSTRUMENT");
    }

    @Test
    @Rule("REO-2")
    void shouldTakeEachStepInItsTime() {
        assertThat(begin(staged(0, 0))).isEqualTo("7 CANCEL_ONLY");
        assertThat(order(Side.BUY, 100)).isEqualTo("WRONG_STATE");
        assertThat(at(9)).isEmpty();
        assertThat(at(11)).isEqualTo("7 POST_ONLY");
        assertThat(order(Side.BUY, 100)).isEmpty();
        assertThat(order(Side.SELL, 100)).isEqualTo("POST_ONLY_WOULD_TRADE");
        assertThat(at(21)).isEqualTo("7 OPENING_AUCTION");
        assertThat(order(Side.SELL, 100)).isEmpty();
        assertThat(at(22)).isEqualTo("indicative 100");
        assertThat(rig.engine().outage().reopening())
            .containsExactly(new OutageView.Stage(7, OPENING_AUCTION, 3, false));
        assertThat(at(31)).isEqualTo("indicative 100; 7 CONTINUOUS; fill 100; fill 100");
        assertThat(rig.engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
        assertThat(rig.engine().outage().reopening()).isEmpty();
    }

    @Test
    @Rule("REO-2")
    void shouldJudgeTheBandByTheBookAsItIsWhenTheStepEnds() {
        cross(100);
        operator(new ChangeInstrumentRules().instrument(7).indicativeIntervalNs(100 * SECOND));
        begin(new Reopen().step(OPENING_AUCTION, 2 * SECOND, 0, 500).step(CONTINUOUS, 0));
        cross(110);

        assertThat(at(5)).as("no indicative price has told of these orders").isEmpty();
        order(Side.SELL, 105);
        assertThat(at(7)).endsWith("7 CONTINUOUS; fill 105; fill 105");
    }

    @Test
    @Rule("REO-2")
    void shouldWaitForParticipantsAndForAPriceNearTheLast() {
        cross(100);
        rig.close(201);
        begin(staged(2, 500));
        assertThat(at(11)).as("two sessions of one participant").isEmpty();
        rig.open(201, 20);
        rig.logon(201, 201);
        assertThat(at(12)).isEqualTo("7 POST_ONLY");
        at(22);
        cross(110);
        assertThat(at(40)).isEqualTo("indicative 110");
        order(Side.SELL, 105);
        assertThat(at(41)).endsWith("7 CONTINUOUS; fill 105; fill 105");
    }

    @Test
    @Rule("REO-2")
    void shouldKeepToTheInstrumentsOwnBandWhateverTheOperatorSays() {
        begin(new Reopen().step(OPENING_AUCTION, 0).step(LIMIT_ONLY, 0));
        cross(200);
        operator(new ChangeInstrumentRules().instrument(7).staticPrice(100).bands(500, 0));
        assertThat(steer(Steering.NEXT)).isEqualTo("7 OPENING_AUCTION BAND");
        operator(new ChangeInstrumentRules().instrument(7));
        assertThat(at(2)).endsWith("7 LIMIT_ONLY; fill 200; fill 200");
    }

    @Test
    @Rule({"REO-2", "AUC-5"})
    void shouldWaitForThePlansBandForThreeAuctionLengths() {
        useLogicVersion8();
        cross(100);
        operator(new ChangeInstrumentRules().instrument(7).callNs(10 * SECOND).indicativeIntervalNs(100 * SECOND));
        begin(new Reopen().step(OPENING_AUCTION, 2 * SECOND, 0, 500).step(CONTINUOUS, 0));
        cross(110);

        assertThat(at(5)).isEmpty();
        assertThat(at(34)).isEmpty();
        assertThat(at(35)).isEqualTo("101 OUTSIDE_BAND; 7 CONTINUOUS");
    }

    @Test
    @Rule({"REO-2", "AUC-5"})
    void shouldEndTheAuctionOfAPlanThatHasNoAuctionStep() {
        useLogicVersion8();
        operator(new ChangeInstrumentState().instrument(7).state(OPENING_AUCTION));
        cross(200);
        operator(new ChangeInstrumentRules().instrument(7).staticPrice(100).bands(500, 0));

        assertThat(begin(atOnce())).endsWith("7 OPENING_AUCTION BAND");
        assertThat(at(100)).endsWith("101 OUTSIDE_BAND; 7 CONTINUOUS");
    }

    @Test
    @Rule({"REO-2", "COD-1"})
    void shouldLetExpiredOrdersAndThoseOfTheAbsentLeaveFirst() {
        operator(new ChangeSession().targetSession(101).cancelOnDisconnect());
        operator(new ChangeSession().targetSession(201).cancelOnDisconnectAfter(5 * SECOND));
        order(Side.BUY, 100);
        order(Side.SELL, 105);
        rig.send(102,
            new NewSpecialOrder().instrument(7).clientOrderId(0, 1).quantity(10).limit(95).goodTill(SECOND));
        rig.generation(0, 35, true);
        rig.close(101, CloseReason.TIMEOUT);
        rig.close(201, CloseReason.TIMEOUT);

        rig.time(10 * SECOND);
        assertThat(operator(atOnce())).isEqualTo("102 GOOD_TILL_DATE; 101 DISCONNECTED; 7 CONTINUOUS");
        assertThat(at(14)).isEmpty();
        assertThat(at(15)).isEqualTo("201 DISCONNECTED");
        assertThat(rig.engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Rule("REO-3")
    void shouldHoldGoBackAndGoOn() {
        begin(staged(0, 0));
        steer(Steering.HOLD);
        assertThat(at(100)).isEmpty();
        assertThat(rig.engine().outage().reopening()).containsExactly(new OutageView.Stage(7, CANCEL_ONLY, 1, true));
        assertThat(steer(Steering.BACK)).isEqualTo("7 HALTED OUTAGE");
        assertThat(steer(Steering.BACK)).isEmpty();
        assertThat(steer(Steering.RESUME)).isEqualTo("7 CANCEL_ONLY");
        steer(Steering.NEXT);
        assertThat(steer(Steering.NEXT)).isEqualTo("7 OPENING_AUCTION");
        rig.send(101, EngineRig.limit(99, Side.BUY, 50, 10).timeInForce(TimeInForce.AT_OPEN));
        assertThat(steer(Steering.BACK)).isEqualTo("7 POST_ONLY; 101 AUCTION_REMAINDER");
        assertThat(at(200)).isEmpty();
        steer(Steering.RESUME);
        assertThat(at(209)).isEmpty();
        assertThat(steer(Steering.RESUME)).as("what isn't held keeps its time").isEmpty();
        assertThat(at(210)).isEqualTo("7 OPENING_AUCTION");
        cross(100);
        assertThat(steer(Steering.BACK)).as("a crossed book").isEqualTo("7 HALTED");
        assertThat(steer(Steering.OUTAGE)).isEqualTo("7 HALTED OUTAGE");
        assertThat(operator(staged(0, 0)) + "; " + steer(Steering.NEXT)).isEqualTo("7 HALTED; 7 HALTED");
        assertThat(operator(atOnce())).isEqualTo("7 OPENING_AUCTION; 7 CONTINUOUS; fill 100; fill 100");
    }

    @Test
    @Rule("REO-3")
    void shouldEndWithAnyOtherMoveAndKeepTheEndOfTheDay() {
        operator(new ScheduleInstrumentState().instrument(7).state(CLOSED).atNs(15 * SECOND));
        begin(staged(0, 0));
        at(11);
        assertThat(at(15)).isEqualTo("7 CLOSED SCHEDULED");
        assertThat(at(100)).isEmpty();
    }

    @Test
    void shouldRejectWhatIsNoPlanAndChangeNothing() {
        steer(Steering.OUTAGE);
        final long before = rig.engine().businessHash();
        for (final Reopen plan : List.of(new Reopen(), new Reopen().step(CANCEL_ONLY, 0),
            new Reopen().step(CONTINUOUS, 1), new Reopen().step(InstrumentState.NULL_VAL, 0), staged(-1, 0),
            staged(0, -1), staged(0, 10_001), new Reopen().step(CLOSED, 1).step(CONTINUOUS, 0),
            new Reopen().step(CONTINUOUS, 0, 1, 0), new Reopen().step(HALTED, -1).step(CONTINUOUS, 0),
            new Reopen().step(POST_ONLY, 1, 0, 1).step(CONTINUOUS, 0))) {
            assertThat(operator(plan)).isEqualTo("INVALID_FIELD");
        }
        assertThat(steer(Steering.NULL_VAL)).isEqualTo("INVALID_FIELD");
        assertThat(rig.engine().businessHash()).isEqualTo(before);
        assertThat(operator(staged(0, 10_000))).isEqualTo("7 CANCEL_ONLY");
    }

    /** Every sequence of five deeds, in a call. */
    @Test
    @Tag(Suite.MEDIUM)
    void shouldNeverLeaveACrossedBookWhereItCouldTradeWithoutAnUncross() {
        final List<Runnable> deeds = List.of(() -> cross(100), () -> steer(Steering.NEXT), () -> steer(Steering.BACK),
            () -> operator(new Reopen().instrument(7).step(POST_ONLY, 0).step(OPENING_AUCTION, 0)
                .step(CANCEL_ONLY, 0).step(CONTINUOUS, 0)));
        for (int digits = 0; digits < 1 << 10; digits++) {
            rig = new EngineRig(config).readyToTrade();
            told(rig.state(OPENING_AUCTION));
            for (int deed = 0; deed < 5; deed++) {
                deeds.get(digits >> 2 * deed & 3).run();
                if (!rig.levels(Side.BUY).isEmpty() && !rig.levels(Side.SELL).isEmpty()) {
                    assertThat(state).as("deed %d of %s", deed, Integer.toString(digits, 4))
                        .isIn(OPENING_AUCTION, HALTED);
                }
            }
        }
    }

    private static Reopen atOnce() {
        return new Reopen().step(CONTINUOUS, 0);
    }

    private static Reopen staged(final int participants, final int band) {
        return new Reopen().step(CANCEL_ONLY, 10 * SECOND, participants, 0).step(POST_ONLY, 10 * SECOND)
            .step(OPENING_AUCTION, 10 * SECOND, 0, band).step(CONTINUOUS, 0);
    }

    private String begin(final Reopen plan) {
        steer(Steering.OUTAGE);
        return operator(plan);
    }

    private String steer(final Steering how) {
        return operator(new SteerReopening().steering(how));
    }

    private String operator(final Command<?> command) {
        return told(rig.send(EngineRig.OPERATOR, command));
    }

    private void cross(final long price) {
        order(Side.BUY, price);
        order(Side.SELL, price);
    }

    private String order(final Side side, final long price) {
        return told(rig.send(side == Side.BUY ? 101 : 201, EngineRig.limit(++orders, side, price, 10)));
    }

    private String at(final long seconds) {
        return told(rig.timeAdvanced(seconds * SECOND));
    }

    /** The last record, shortly; REOPENING goes without saying. */
    private String told(final List<String> record) {
        final List<String> words = new ArrayList<>();
        new EventDispatcher().dispatchAll(rig.events.buffer(), rig.events.eventsOffset(), rig.events.eventsLength(),
            new EventListener() {
                @Override
                public void onInstrumentStateChanged(final InstrumentStateChangedDecoder event) {
                    state = event.state();
                    words.add((event.instrument() + " " + state + " " + event.reason()).replace(" REOPENING", ""));
                }

                @Override
                public void onCommandRejected(final CommandRejectedDecoder event) {
                    words.add(event.reason().name());
                }

                @Override
                public void onOrderExecuted(final OrderExecutedDecoder event) {
                    words.add("fill " + event.price());
                }

                @Override
                public void onIndicativePrice(final IndicativePriceDecoder event) {
                    words.add("indicative " + event.price());
                }

                @Override
                public void onOrderCancelled(final OrderCancelledDecoder event) {
                    words.add(event.header().session() + " " + event.reason());
                }

                @Override
                public void onOrderExpired(final OrderExpiredDecoder event) {
                    words.add(event.header().session() + " " + event.reason());
                }
            });
        assertThat(record).noneMatch(event -> event.contains("REFUSED"));
        rig.engine(SnapshotCopy.of(rig.engine(), config));
        return String.join("; ", words);
    }

    private void useLogicVersion8() {
        config = CONFIG.beginningWith(8);
        rig = new EngineRig(config).readyToTrade();
    }
}
