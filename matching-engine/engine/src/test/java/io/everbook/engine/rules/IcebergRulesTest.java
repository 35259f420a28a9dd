package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Orders that show a part of themselves, or nothing.
 */
class IcebergRulesTest extends Scenario {
    @Test
    @Rule("ICE-1")
    void shouldShowTheNextPartBehindOthersOfItsPrice() {
        assertThat(send(21, sell(1, 100).at(100).showing(20))).containsExactly(
            "21 accepted #0.1 SELL 100 at 100, LIMIT GTC", "21 with displayQuantity 20",
            "21 shows #0.1 SELL 20 at 100");
        sells(22, 2, 30, 100);
        assertThat(buys(31, 3, 70, 100)).containsExactly(
            "31 accepted #2.1 BUY 70 at 100, LIMIT GTC",
            "31 executed #2.1 BUY 20 at 100, leaves 50, done 20, TAKER, trade 1",
            "21 executed #0.1 SELL 20 at 100, leaves 80, done 20, MAKER, trade 1",
            "21 shows #0.1 SELL 20 at 100 again",
            "31 executed #2.1 BUY 30 at 100, leaves 20, done 50, TAKER, trade 2",
            "22 executed #1.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 2",
            "31 executed #2.1 BUY 20 at 100, leaves 0, done 70, TAKER, trade 3",
            "21 executed #0.1 SELL 20 at 100, leaves 60, done 40, MAKER, trade 3",
            "21 shows #0.1 SELL 20 at 100 again");
    }

    @Test
    @Rule("ICE-1")
    void shouldKeepItsPlaceWhileAPartOfTheTipIsLeft() {
        send(21, sell(1, 100).at(100).showing(40));
        sells(22, 2, 20, 100);
        buys(31, 3, 20, 100);
        assertThat(buys(31, 4, 30, 100)).containsExactly(
            "31 accepted #2.2 BUY 30 at 100, LIMIT GTC",
            "31 executed #2.2 BUY 20 at 100, leaves 10, done 20, TAKER, trade 2",
            "21 executed #0.1 SELL 20 at 100, leaves 60, done 40, MAKER, trade 2",
            "21 shows #0.1 SELL 40 at 100 again",
            "31 executed #2.2 BUY 10 at 100, leaves 0, done 30, TAKER, trade 3",
            "22 executed #1.1 SELL 10 at 100, leaves 10, done 10, MAKER, trade 3");
    }

    @Test
    @Rule("ICE-1")
    void shouldShowTheLastPartWholeAndThenEnd() {
        send(21, sell(1, 50).at(100).showing(40));
        assertThat(buys(31, 2, 60, 100)).containsExactly(
            "31 accepted #1.1 BUY 60 at 100, LIMIT GTC",
            "31 executed #1.1 BUY 40 at 100, leaves 20, done 40, TAKER, trade 1",
            "21 executed #0.1 SELL 40 at 100, leaves 10, done 40, MAKER, trade 1",
            "21 shows #0.1 SELL 10 at 100 again",
            "31 executed #1.1 BUY 10 at 100, leaves 10, done 50, TAKER, trade 2",
            "21 executed #0.1 SELL 10 at 100, leaves 0, done 50, MAKER, trade 2");
    }

    @Test
    @Rule("HID-1")
    void shouldTradeHiddenOrdersAfterEverythingThatShows() {
        assertThat(send(21, sell(1, 50).at(100).showing(0))).containsExactly(
            "21 accepted #0.1 SELL 50 at 100, LIMIT GTC", "21 with displayQuantity 0");
        send(22, sell(2, 40).at(100).showing(20));
        assertThat(buys(31, 3, 60, 100)).containsExactly(
            "31 accepted #2.1 BUY 60 at 100, LIMIT GTC",
            "31 executed #2.1 BUY 20 at 100, leaves 40, done 20, TAKER, trade 1",
            "22 executed #1.1 SELL 20 at 100, leaves 20, done 20, MAKER, trade 1",
            "22 shows #1.1 SELL 20 at 100 again",
            "31 executed #2.1 BUY 20 at 100, leaves 20, done 40, TAKER, trade 2",
            "22 executed #1.1 SELL 20 at 100, leaves 0, done 40, MAKER, trade 2",
            "31 executed #2.1 BUY 20 at 100, leaves 0, done 60, TAKER, trade 3",
            "21 executed #0.1 SELL 20 at 100, leaves 30, done 20, MAKER, trade 3");
    }

    @Test
    @Rule({"ICE-1", "AMD-1"})
    void shouldTakeADecreaseFromWhatIsHeldBack() {
        send(21, sell(1, 100).at(100).showing(40));
        sells(22, 2, 20, 100);
        assertThat(send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 1).quantity(50))).containsExactly(
            "21 amended #0.1 SELL 50 at 100, leaves 50, priority kept", "21 with displayQuantity 40");
        assertThat(buys(31, 3, 40, 100)).containsExactly(
            "31 accepted #2.1 BUY 40 at 100, LIMIT GTC",
            "31 executed #2.1 BUY 40 at 100, leaves 0, done 40, TAKER, trade 1",
            "21 executed #0.1 SELL 40 at 100, leaves 10, done 40, MAKER, trade 1",
            "21 shows #0.1 SELL 10 at 100 again");
    }

    @Test
    @Rule("FOK-1")
    void shouldCountReservesAndHiddenOrdersForFillOrKill() {
        send(21, sell(1, 40).at(100).showing(20));
        send(22, sell(2, 40).at(100).showing(0));
        assertThat(send(31, buy(3, 90).at(100).time(TimeInForce.FOK))).endsWith(
            "31 expired #2.1 BUY 90 at 100, done 0, FILL_OR_KILL");
        assertThat(send(31, buy(3, 80).at(100).time(TimeInForce.FOK))).endsWith(
            "31 executed #2.2 BUY 40 at 100, leaves 0, done 80, TAKER, trade 3",
            "22 executed #1.1 SELL 40 at 100, leaves 0, done 40, MAKER, trade 3");
    }

    @Test
    @Rule("ICE-1")
    void shouldCancelWhatIsHeldBackToo() {
        send(21, sell(1, 100).at(100).showing(20));
        assertThat(send(21, new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, 1)))
            .containsExactly("21 cancelled #0.1 SELL 100 at 100, done 0, REQUESTED, by command 2");
    }

    @Test
    @Rule("ICE-1")
    void shouldRefuseAReserveWhereNothingRests() {
        assertThat(send(21, sell(1, 100).at(100).showing(20).time(TimeInForce.IOC)))
            .containsExactly("21 rejected 1 INVALID_COMBINATION");
        assertThat(send(21, sell(1, 100).stop(OrderType.STOP, 90).showing(20)))
            .containsExactly("21 rejected 2 INVALID_COMBINATION");
        assertThat(send(21, sell(1, 100).at(100).showing(15))).containsExactly("21 rejected 3 QUANTITY_OFF_LOT");
        assertThat(send(21, sell(1, 100).at(100).showing(-10))).containsExactly("21 rejected 4 INVALID_FIELD");
        assertThat(send(21, sell(1, 10_010).at(100).showing(10))).containsExactly("21 rejected 5 INVALID_FIELD");
    }
}
