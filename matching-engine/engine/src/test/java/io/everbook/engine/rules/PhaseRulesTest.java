package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.reference.Exchange.OPERATOR;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static io.everbook.protocol.InstrumentState.CANCEL_ONLY;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.HALTED;
import static io.everbook.protocol.InstrumentState.LIMIT_ONLY;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static io.everbook.protocol.InstrumentState.POST_ONLY;
import static io.everbook.protocol.InstrumentState.PRE_OPEN;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The states of an instrument, what moves it between them, and what time does to orders.
 */
class PhaseRulesTest extends Scenario {
    private static CommandBytes schedule(final long atNs, final InstrumentState state) {
        return CommandBytes.of(CommandBytes.SCHEDULE_INSTRUMENT_STATE, 0, INSTRUMENT, 0)
            .putI64(48, atNs).putU8(56, state.value());
    }

    @Test
    @Rule("STA-2")
    void shouldLeaveAHaltThroughACallAlone() {
        assertThat(state(HALTED)).containsExactly("1 HALTED by OPERATOR");
        assertThat(state(CONTINUOUS)).hasSize(1).first().asString().endsWith("ILLEGAL_TRANSITION");
        assertThat(state(HALTED)).hasSize(1).first().asString().endsWith("ILLEGAL_TRANSITION");
        assertThat(state(OPENING_AUCTION)).containsExactly("1 OPENING_AUCTION by OPERATOR");
        assertThat(state(CONTINUOUS)).containsExactly(
            "1 CONTINUOUS by OPERATOR", "1 Uncrossed 0 at no price, imbalance 0");
    }

    @Test
    @Rule("STA-1")
    void shouldTakeWhatEachStateTakes() {
        state(CLOSED);
        assertThat(buys(21, 1, 20, 100)).containsExactly("21 rejected 1 WRONG_STATE");
        state(PRE_OPEN);
        assertThat(send(21, buy(1, 20))).containsExactly("21 accepted #0.1 BUY 20 at market, MARKET GTC", "21 with");
        assertThat(send(21, buy(2, 20).at(100).time(TimeInForce.IOC))).containsExactly("21 rejected 3 WRONG_STATE");
        assertThat(send(21, buy(2, 20).at(100).flags(Special.POST_ONLY))).containsExactly(
            "21 rejected 4 WRONG_STATE");
        assertThat(send(21, buy(2, 20).time(TimeInForce.AT_CLOSE))).containsExactly("21 rejected 5 WRONG_STATE");
        state(LIMIT_ONLY);
        assertThat(send(21, buy(2, 20))).containsExactly("21 rejected 6 WRONG_STATE");
        assertThat(send(21, buy(2, 20).stop(OrderType.STOP, 200))).containsExactly("21 rejected 7 WRONG_STATE");
        assertThat(sells(31, 3, 20, 100)).hasSize(1);
        assertThat(buys(21, 2, 20, 100)).hasSize(3);
        state(CANCEL_ONLY);
        assertThat(buys(21, 1, 20, 100)).containsExactly("21 rejected 9 WRONG_STATE");
    }

    @Test
    @Rule("STA-1")
    void shouldTakeWhatDoesNotCrossWhenPostOnly() {
        sells(31, 1, 20, 100);
        state(POST_ONLY);
        assertThat(buys(21, 2, 20, 100)).containsExactly("21 rejected 1 POST_ONLY_WOULD_TRADE");
        assertThat(buys(21, 2, 20, 95)).containsExactly("21 accepted #1.1 BUY 20 at 95, LIMIT GTC");
        assertThat(send(21, buy(3, 20).at(90).time(TimeInForce.FOK))).containsExactly("21 rejected 3 WRONG_STATE");
        assertThat(send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 2).price(100)))
            .containsExactly("21 rejected 4 POST_ONLY_WOULD_TRADE");
    }

    @Test
    @Rule({"TIF-1", "SEQ-1"})
    void shouldExpireWhatIsPastItsTimeBeforeTheCommand() {
        send(21, buy(1, 20).at(100).until(2_000));
        send(22, buy(2, 20).at(100).until(1_999));
        assertThat(time(1_999)).isEmpty();
        exchange.at(2_000);
        assertThat(sells(31, 3, 20, 100)).containsExactly(
            "22 expired #1.1 BUY 20 at 100, done 0, GOOD_TILL_DATE",
            "31 accepted #1.2 SELL 20 at 100, LIMIT GTC",
            "31 executed #1.2 SELL 20 at 100, leaves 0, done 20, TAKER, trade 1",
            "21 executed #0.1 BUY 20 at 100, leaves 0, done 20, MAKER, trade 1");
    }

    @Test
    @Rule("SEQ-1")
    void shouldDoWhatIsDueBeforeAMalformedCommandToo() {
        send(21, buy(1, 20).at(100).until(2_000));
        assertThat(exchange.at(2_001).raw(3, new byte[3])).containsExactly(
            "21 expired #0.1 BUY 20 at 100, done 0, GOOD_TILL_DATE", "0 refused 0 MESSAGE_TOO_SHORT, expected 0");
    }

    @Test
    @Rule("TIF-1")
    void shouldExpireDayOrdersAtTheClose() {
        send(21, buy(1, 20).at(100).time(TimeInForce.DAY));
        send(21, buy(2, 20).at(95));
        send(21, buy(3, 20).at(105).time(TimeInForce.DAY));
        send(22, sell(4, 20).stop(OrderType.STOP, 60).time(TimeInForce.DAY));
        assertThat(state(CLOSED)).containsExactly(
            "1 CLOSED by OPERATOR",
            "21 expired #2.1 BUY 20 at 105, done 0, DAY_END", "21 expired #0.1 BUY 20 at 100, done 0, DAY_END",
            "22 expired #3.1 SELL 20 at market, done 0, DAY_END");
        assertThat(send(21, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, 2))).hasSize(1);
    }

    @Test
    @Rule("STA-2")
    void shouldMoveOnSchedule() {
        assertThat(send(OPERATOR, schedule(1_000, CLOSED))).hasSize(1).first().asString().endsWith("INVALID_FIELD");
        assertThat(send(OPERATOR, schedule(3_000, CLOSED))).containsExactly("1 scheduled CLOSED at 3000");
        assertThat(time(2_999)).isEmpty();
        assertThat(time(3_000)).containsExactly("1 CLOSED by SCHEDULED");
        send(OPERATOR, schedule(4_000, CONTINUOUS));
        assertThat(time(4_000)).isEmpty();
        send(OPERATOR, schedule(5_000, PRE_OPEN));
        state(OPENING_AUCTION);
        assertThat(time(5_000)).isEmpty();
    }

    @Test
    @Rule("STA-2")
    void shouldForgetTheScheduleWhenMovedByHand() {
        send(OPERATOR, schedule(3_000, CLOSED));
        state(POST_ONLY);
        assertThat(time(3_000)).isEmpty();
    }

    @Test
    @Rule("BRK-1")
    void shouldOpenACallInsteadOfABreachingTrade() {
        rules(new Market().breaker(500, 2, 1_000).callNs(500));
        trade(100);
        sells(22, 1, 20, 105);
        sells(22, 2, 20, 110);
        assertThat(buys(31, 3, 60, 110)).containsExactly(
            "31 accepted #2.1 BUY 60 at 110, LIMIT GTC",
            "31 executed #2.1 BUY 20 at 105, leaves 40, done 20, TAKER, trade 2",
            "22 executed #1.2 SELL 20 at 105, leaves 0, done 20, MAKER, trade 2",
            "1 OPENING_AUCTION by CIRCUIT_BREAKER");
        assertThat(time(1_500)).containsExactly(
            "1 CONTINUOUS by SCHEDULED", "1 Uncrossed 20 at 110, imbalance 20",
            "31 executed #2.1 BUY 20 at 110, leaves 20, done 40, AUCTION, trade 3",
            "22 executed #0.2 SELL 20 at 110, leaves 0, done 20, AUCTION, trade 3");
    }

    @Test
    @Rule("BRK-1")
    void shouldForgetTradesOfEarlierBuckets() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        sells(22, 1, 40, 110);
        exchange.at(2_999);
        assertThat(send(31, buy(2, 20))).endsWith(
            "1 OPENING_AUCTION by CIRCUIT_BREAKER", "31 expired #0.2 BUY 20 at market, done 0, CIRCUIT_BREAKER");
        state(CONTINUOUS);
        trade(100);
        exchange.at(4_000);
        assertThat(send(31, buy(2, 20))).endsWith(
            "22 executed #1.2 SELL 20 at 110, leaves 20, done 20, MAKER, trade 3");
    }

    @Test
    @Rule({"BRK-1", "AUC-2"})
    void shouldForgetTradesBeforeAnAuction() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        state(OPENING_AUCTION);
        buys(21, 1, 20, 200);
        sells(31, 2, 20, 200);
        state(CONTINUOUS);
        sells(22, 3, 20, 200);
        assertThat(buys(31, 4, 20, 200)).endsWith(
            "31 executed #1.3 BUY 20 at 200, leaves 0, done 20, TAKER, trade 3",
            "22 executed #0.3 SELL 20 at 200, leaves 0, done 20, MAKER, trade 3");
    }

    @Test
    @Rule("STA-1")
    void shouldRefuseNoCancelInAnyState() {
        final List<InstrumentState> states = List.of(
            HALTED, OPENING_AUCTION, LIMIT_ONLY, POST_ONLY, CANCEL_ONLY, CLOSING_AUCTION, CLOSED, PRE_OPEN);
        for (int i = 0; i < states.size(); i++) {
            buys(21, i + 1, 20, 100);
        }
        for (int i = 0; i < states.size(); i++) {
            assertThat(state(states.get(i)).get(0)).isEqualTo("1 " + states.get(i) + " by OPERATOR");
            assertThat(send(21, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, i + 1)))
                .as(states.get(i).name()).hasSize(1).first().asString().startsWith("21 cancelled");
        }
    }

    @Test
    @Rule("BRK-1")
    void shouldLeaveACallOpenThatHasNoEnd() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        sells(22, 1, 20, 110);
        assertThat(buys(31, 2, 20, 110)).endsWith("1 OPENING_AUCTION by CIRCUIT_BREAKER");
        assertThat(time(1_000_000)).isEmpty();
        assertThat(state(CONTINUOUS)).hasSize(4);
    }
}
