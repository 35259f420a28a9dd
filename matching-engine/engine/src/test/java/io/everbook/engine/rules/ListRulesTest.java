package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Orders that depend on each other.
 */
class ListRulesTest extends Scenario {
    private static final int OCO = 1;
    private static final int OTO = 2;
    private static final int OTOCO = 3;

    private static CommandBytes takeProfitOrStop() {
        return Special.list(OCO, sell(1, 40).at(120), sell(2, 40).stop(OrderType.STOP, 90));
    }

    private static CommandBytes bracket() {
        return Special.list(OTOCO, buy(1, 40).at(100), sell(2, 40).at(120), sell(3, 40).stop(OrderType.STOP, 90));
    }

    private static CancelOrder cancel(final int clientId) {
        return new CancelOrder().instrument(INSTRUMENT).clientOrderId(0, clientId);
    }

    @Test
    @Rule("OCO-1")
    void shouldCancelTheStopAtTheFirstTradeOfTheLimitOrder() {
        assertThat(send(21, takeProfitOrStop())).containsExactly(
            "21 accepted #0.1 SELL 40 at 120, LIMIT GTC", "21 with OCO #1.1",
            "21 accepted #1.1 SELL 40 at market, STOP GTC", "21 with stopPrice 90 OCO #0.1",
            "21 shows #0.1 SELL 40 at 120");
        assertThat(buys(31, 3, 20, 120)).containsExactly(
            "31 accepted #2.1 BUY 20 at 120, LIMIT GTC",
            "31 executed #2.1 BUY 20 at 120, leaves 0, done 20, TAKER, trade 1",
            "21 executed #0.1 SELL 20 at 120, leaves 20, done 20, MAKER, trade 1",
            "21 cancelled #1.1 SELL 40 at market, done 0, CONTINGENCY, by command 0");
    }

    @Test
    @Rule("OCO-1")
    void shouldCancelTheLimitOrderBeforeTheElectedStopTrades() {
        send(21, takeProfitOrStop());
        buys(22, 3, 40, 90);
        assertThat(sells(31, 4, 20, 90)).containsExactly(
            "31 accepted #3.1 SELL 20 at 90, LIMIT GTC",
            "31 executed #3.1 SELL 20 at 90, leaves 0, done 20, TAKER, trade 1",
            "22 executed #2.1 BUY 20 at 90, leaves 20, done 20, MAKER, trade 1",
            "21 triggered #1.1 by 90",
            "21 cancelled #0.1 SELL 40 at 120, done 0, CONTINGENCY, by command 0",
            "21 executed #1.1 SELL 20 at 90, leaves 20, done 20, TAKER, trade 2",
            "22 executed #2.1 BUY 20 at 90, leaves 0, done 40, MAKER, trade 2",
            "21 expired #1.1 SELL 20 at market, done 20, MARKET_REMAINDER");
    }

    @Test
    @Rule("OCO-1")
    void shouldCancelOneWithTheOther() {
        send(21, takeProfitOrStop());
        assertThat(send(21, cancel(2))).containsExactly(
            "21 cancelled #1.1 SELL 40 at market, done 0, REQUESTED, by command 2",
            "21 cancelled #0.1 SELL 40 at 120, done 0, CONTINGENCY, by command 2");
    }

    @Test
    @Rule("OCO-1")
    void shouldAmendTheQuantityOfBoth() {
        send(21, takeProfitOrStop());
        assertThat(send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 2).quantity(60))).containsExactly(
            "21 amended #1.1 SELL 60 at market, leaves 60, priority kept", "21 with stopPrice 90 #0.1",
            "21 amended #0.1 SELL 60 at 120, leaves 60, priority lost", "21 with #1.1",
            "21 shows #0.1 SELL 60 at 120");
        assertThat(send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 1).price(130))).containsExactly(
            "21 amended #0.1 SELL 60 at 130, leaves 60, priority lost", "21 with #1.1",
            "21 shows #0.1 SELL 60 at 130");
    }

    @Test
    @Rule({"OCO-1", "AMD-1"})
    void shouldLeaveALegItsPlaceWhenTheOtherIsAmendedToItsQuantity() {
        exchange.changeToNewestRules();
        assertThat(amendTheStopToWhatDecrementLeftOfTheLimitOrder())
            .contains("21 amended #0.1 SELL 20 at 120, leaves 20, priority kept");
    }

    @Test
    @Rule({"OCO-1", "AMD-1"})
    void shouldSendThatLegToTheTailUnderEarlierRules() {
        assertThat(amendTheStopToWhatDecrementLeftOfTheLimitOrder())
            .contains("21 amended #0.1 SELL 20 at 120, leaves 20, priority lost");
    }

    private List<String> amendTheStopToWhatDecrementLeftOfTheLimitOrder() {
        send(21, takeProfitOrStop());
        send(22, buy(3, 20).at(120).preventing(SelfTradePrevention.DECREMENT));
        return send(21, new AmendOrder().instrument(INSTRUMENT).clientOrderId(0, 2).quantity(20));
    }

    @Test
    @Rule("OTO-1")
    void shouldReleaseThePendingOrderOnceTheWorkingOneHasFilled() {
        assertThat(send(21, Special.list(OTO, buy(1, 40).at(100), sell(2, 60).at(110)))).containsExactly(
            "21 accepted #0.1 BUY 40 at 100, LIMIT GTC", "21 with OTO #1.1",
            "21 accepted #1.1 SELL 60 at 110, LIMIT GTC", "21 with OTO #0.1",
            "21 shows #0.1 BUY 40 at 100");
        assertThat(sells(31, 3, 20, 100)).hasSize(3);
        assertThat(sells(31, 4, 20, 100)).containsExactly(
            "31 accepted #2.2 SELL 20 at 100, LIMIT GTC",
            "31 executed #2.2 SELL 20 at 100, leaves 0, done 20, TAKER, trade 2",
            "21 executed #0.1 BUY 20 at 100, leaves 0, done 40, MAKER, trade 2",
            "21 triggered #1.1 by a fill", "21 shows #1.1 SELL 60 at 110");
    }

    @Test
    @Rule("OTO-1")
    void shouldCancelThePendingOrderOfAWorkingOneThatEndsEarly() {
        send(21, Special.list(OTO, buy(1, 40).at(100), sell(2, 60).at(110)));
        sells(31, 3, 20, 100);
        assertThat(send(21, cancel(1))).containsExactly(
            "21 cancelled #0.1 BUY 20 at 100, done 20, REQUESTED, by command 2",
            "21 cancelled #1.1 SELL 60 at 110, done 0, CONTINGENCY, by command 2");
    }

    @Test
    @Rule({"OTO-1", "OCO-1"})
    void shouldReleaseBothLegsOfABracketAsOneCancelsTheOther() {
        assertThat(send(21, bracket())).containsExactly(
            "21 accepted #0.1 BUY 40 at 100, LIMIT GTC", "21 with OTOCO #1.1",
            "21 accepted #1.1 SELL 40 at 120, LIMIT GTC", "21 with OTOCO #2.1",
            "21 accepted #2.1 SELL 40 at market, STOP GTC", "21 with stopPrice 90 OTOCO #0.1",
            "21 shows #0.1 BUY 40 at 100");
        assertThat(sells(31, 4, 40, 100)).endsWith(
            "21 triggered #1.1 by a fill", "21 shows #1.1 SELL 40 at 120", "21 triggered #2.1 by a fill");
        assertThat(buys(31, 5, 20, 120)).endsWith(
            "21 executed #1.1 SELL 20 at 120, leaves 20, done 20, MAKER, trade 2",
            "21 cancelled #2.1 SELL 40 at market, done 0, CONTINGENCY, by command 0");
    }

    @Test
    @Rule("OTO-1")
    void shouldReleaseLegsThatAnUncrossFilledInTheNewState() {
        state(InstrumentState.OPENING_AUCTION);
        send(21, bracket());
        sells(31, 4, 40, 100);
        assertThat(state(InstrumentState.CONTINUOUS)).containsExactly(
            "1 CONTINUOUS by OPERATOR", "1 Uncrossed 40 at 100, imbalance 0",
            "21 executed #0.1 BUY 40 at 100, leaves 0, done 40, AUCTION, trade 1",
            "31 executed #3.1 SELL 40 at 100, leaves 0, done 40, AUCTION, trade 1",
            "21 triggered #1.1 by a fill", "21 shows #1.1 SELL 40 at 120", "21 triggered #2.1 by a fill");
    }

    @Test
    @Rule({"OCO-1", "OTO-1"})
    void shouldRefuseListsThatDontFit() {
        assertThat(send(21, Special.list(OCO, sell(1, 40).at(120), sell(2, 50).stop(OrderType.STOP, 90))))
            .containsExactly("21 rejected 1 INVALID_COMBINATION");
        assertThat(send(21, Special.list(OCO, sell(1, 40).at(120), buy(2, 40).stop(OrderType.STOP, 130))))
            .containsExactly("21 rejected 2 INVALID_COMBINATION");
        assertThat(send(21, Special.list(OTO, buy(1, 40).at(100).time(TimeInForce.IOC), sell(2, 40).at(110))))
            .containsExactly("21 rejected 3 INVALID_COMBINATION");
        assertThat(send(21, Special.list(OTO, buy(1, 40).at(100), sell(1, 40).at(110))))
            .containsExactly("21 rejected 4 DUPLICATE_CLIENT_ORDER_ID");
        assertThat(send(21, Special.list(OTO, buy(1, 40).at(100), sell(2, 40).at(111))))
            .containsExactly("21 rejected 5 PRICE_OFF_TICK");
        assertThat(send(21, Special.list(OTO, buy(1, 40).at(100), sell(2, 40).stop(OrderType.STOP, 91))))
            .containsExactly("21 rejected 6 PRICE_OFF_TICK");
    }
}
