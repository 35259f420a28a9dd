package io.everbook.engine.rules;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Stops, take-profits and trailing stops.
 */
class StopRulesTest extends Scenario {
    @Test
    @Rule("STP-1")
    void shouldRefuseAStopThatTheLastTradeWouldElect() {
        trade(100);
        assertThat(send(21, buy(1, 20).stop(OrderType.STOP, 100))).containsExactly("21 rejected 1 WOULD_TRIGGER");
        assertThat(send(21, sell(1, 20).stop(OrderType.STOP, 100))).containsExactly("21 rejected 2 WOULD_TRIGGER");
        assertThat(send(21, buy(1, 20).stop(OrderType.MARKET_IF_TOUCHED, 105)))
            .containsExactly("21 rejected 3 WOULD_TRIGGER");
        assertThat(send(21, buy(1, 20).stop(OrderType.STOP, 105))).containsExactly(
            "21 accepted #1.2 BUY 20 at market, STOP GTC", "21 with stopPrice 105");
        assertThat(send(21, buy(2, 20).stop(OrderType.MARKET_IF_TOUCHED, 95))).containsExactly(
            "21 accepted #0.2 BUY 20 at market, MARKET_IF_TOUCHED GTC", "21 with stopPrice 95");
    }

    @Test
    @Rule("STP-1")
    void shouldJudgeAStopByTheStaticPriceBeforeAnyTrade() {
        assertThat(send(21, buy(1, 20).stop(OrderType.STOP, 60))).hasSize(2);
        rules(new Market().staticPrice(100));
        assertThat(send(21, buy(2, 20).stop(OrderType.STOP, 60))).containsExactly("21 rejected 2 WOULD_TRIGGER");
    }

    @Test
    @Rule({"STP-1", "STP-2"})
    void shouldElectOnceTheAggressorHasFinished() {
        send(21, buy(1, 20).stop(OrderType.STOP, 105));
        sells(22, 2, 20, 105);
        sells(22, 3, 60, 110);
        assertThat(buys(31, 4, 40, 110)).containsExactly(
            "31 accepted #3.1 BUY 40 at 110, LIMIT GTC",
            "31 executed #3.1 BUY 20 at 105, leaves 20, done 20, TAKER, trade 1",
            "22 executed #1.1 SELL 20 at 105, leaves 0, done 20, MAKER, trade 1",
            "31 executed #3.1 BUY 20 at 110, leaves 0, done 40, TAKER, trade 2",
            "22 executed #2.1 SELL 20 at 110, leaves 40, done 20, MAKER, trade 2",
            "21 triggered #0.1 by 105",
            "21 executed #0.1 BUY 20 at 110, leaves 0, done 20, TAKER, trade 3",
            "22 executed #2.1 SELL 20 at 110, leaves 20, done 40, MAKER, trade 3");
    }

    @Test
    @Rule("STP-2")
    void shouldElectTheNearestToTheTradeBeforeFirstThenTheOldest() {
        trade(100);
        send(21, buy(1, 20).stop(OrderType.STOP_LIMIT, 110).at(60));
        send(21, buy(2, 20).stop(OrderType.STOP_LIMIT, 105).at(60));
        send(21, buy(3, 20).stop(OrderType.STOP_LIMIT, 105).at(65));
        sells(22, 4, 20, 110);
        assertThat(buys(31, 5, 20, 110)).endsWith(
            "21 triggered #0.2 by 110", "21 shows #0.2 BUY 20 at 60",
            "21 triggered #2.1 by 110", "21 shows #2.1 BUY 20 at 65",
            "21 triggered #1.2 by 110", "21 shows #1.2 BUY 20 at 60");
    }

    @Test
    @Rule("STP-2")
    void shouldAppendWhatAnElectedOrderElects() {
        send(21, buy(1, 20).stop(OrderType.STOP, 105));
        send(21, buy(2, 20).stop(OrderType.STOP, 110));
        sells(22, 3, 20, 105);
        sells(22, 4, 20, 110);
        assertThat(buys(31, 5, 20, 105)).endsWith(
            "21 triggered #0.1 by 105",
            "21 executed #0.1 BUY 20 at 110, leaves 0, done 20, TAKER, trade 2",
            "22 executed #3.1 SELL 20 at 110, leaves 0, done 20, MAKER, trade 2",
            "21 triggered #1.1 by 110",
            "21 expired #1.1 BUY 20 at market, done 0, MARKET_REMAINDER");
    }

    @Test
    @Rule("STP-2")
    void shouldOpenACallWhereTooManyAreElected() {
        rules(new Market().maxElections(1).callNs(500));
        send(21, buy(1, 20).stop(OrderType.STOP_LIMIT, 105).at(60));
        send(21, buy(2, 20).stop(OrderType.STOP_LIMIT, 105).at(65));
        sells(22, 3, 20, 105);
        assertThat(buys(31, 4, 20, 105)).endsWith(
            "21 triggered #0.1 by 105", "21 shows #0.1 BUY 20 at 60", "1 OPENING_AUCTION by STOP_CASCADE");
        assertThat(time(1_500)).containsExactly(
            "1 CONTINUOUS by SCHEDULED", "1 Uncrossed 0 at no price, imbalance 0");
        trade(110);
        assertThat(sells(22, 5, 20, 65)).endsWith(
            "21 executed #1.1 BUY 20 at 65, leaves 0, done 20, MAKER, trade 3");
    }

    @Test
    @Rule("STP-3")
    void shouldMeasureProtectionFromTheTrigger() {
        send(21, buy(1, 40).stop(OrderType.STOP, 105).protectedBy(10));
        sells(22, 2, 20, 110);
        sells(22, 3, 20, 115);
        sells(22, 4, 20, 120);
        assertThat(buys(31, 5, 20, 110)).endsWith(
            "21 triggered #0.1 by 110",
            "21 executed #0.1 BUY 20 at 115, leaves 20, done 20, TAKER, trade 2",
            "22 executed #2.1 SELL 20 at 115, leaves 0, done 20, MAKER, trade 2",
            "21 expired #0.1 BUY 20 at market, done 20, PROTECTION");
    }

    @Test
    @Rule("STP-3")
    void shouldCancelAnElectedOrderWhoseTypeTheStateRefuses() {
        send(21, buy(1, 20).stop(OrderType.STOP, 105));
        state(InstrumentState.LIMIT_ONLY);
        sells(22, 2, 20, 105);
        assertThat(buys(31, 3, 20, 105)).endsWith("21 triggered #0.1 by 105",
            "21 cancelled #0.1 BUY 20 at market, done 0, WRONG_STATE, by command 0");
    }

    @Test
    @Rule("TRL-1")
    void shouldFollowThePriceAndTurnWithIt() {
        send(21, sell(1, 20).trailing(OrderType.TRAILING_STOP, 500));
        trade(100);
        trade(110);
        trade(105);
        buys(22, 2, 20, 60);
        sells(31, 3, 20, 100);
        assertThat(buys(31, 4, 20, 100)).endsWith("21 triggered #0.1 by 100",
            "21 executed #0.1 SELL 20 at 60, leaves 0, done 20, TAKER, trade 5",
            "22 executed #2.4 BUY 20 at 60, leaves 0, done 20, MAKER, trade 5");
    }

    @Test
    @Rule("TRL-1")
    void shouldFollowFromItsStopPriceOn() {
        send(21, buy(1, 20).trailing(OrderType.TRAILING_STOP_LIMIT, 1_000).at(60).following(100));
        trade(110);
        trade(200);
        trade(100);
        trade(105);
        sells(22, 2, 20, 110);
        assertThat(buys(31, 3, 20, 110)).endsWith("21 triggered #0.1 by 110", "21 shows #0.1 BUY 20 at 60");
    }
}
