package io.everbook.engine.rules;

import io.everbook.api.MassCancel;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Orders of one participant that would trade with each other; its sessions are 21 and 22.
 */
class SelfTradeRulesTest extends Scenario {
    private void standing() {
        sells(21, 1, 30, 100);
        sells(31, 2, 30, 100);
    }

    @Test
    @Rule("SMP-1")
    void shouldTradeWhereNothingIsPrevented() {
        standing();
        assertThat(send(22, buy(3, 20).at(100).preventing(SelfTradePrevention.NONE))).endsWith(
            "22 executed #2.1 BUY 20 at 100, leaves 0, done 20, TAKER, trade 1",
            "21 executed #0.1 SELL 20 at 100, leaves 10, done 20, MAKER, trade 1");
    }

    @Test
    @Rule("SMP-1")
    void shouldCancelTheNewest() {
        standing();
        assertThat(send(22, buy(3, 40).at(100).preventing(SelfTradePrevention.CANCEL_NEWEST))).containsExactly(
            "22 accepted #2.1 BUY 40 at 100, LIMIT GTC", "22 with CANCEL_NEWEST",
            "22 prevented #2.1 BUY 0 at 100, leaves 40, TAKER, CANCEL_NEWEST, match 1",
            "21 prevented #0.1 SELL 0 at 100, leaves 30, MAKER, CANCEL_NEWEST, match 1",
            "22 cancelled #2.1 BUY 40 at 100, done 0, SELF_TRADE, by command 1");
    }

    @Test
    @Rule("SMP-1")
    void shouldCancelTheOldestAndGoOn() {
        standing();
        assertThat(send(22, buy(3, 40).at(100).preventing(SelfTradePrevention.CANCEL_OLDEST))).containsExactly(
            "22 accepted #2.1 BUY 40 at 100, LIMIT GTC", "22 with CANCEL_OLDEST",
            "22 prevented #2.1 BUY 0 at 100, leaves 40, TAKER, CANCEL_OLDEST, match 1",
            "21 prevented #0.1 SELL 0 at 100, leaves 30, MAKER, CANCEL_OLDEST, match 1",
            "21 cancelled #0.1 SELL 30 at 100, done 0, SELF_TRADE, by command 0",
            "22 executed #2.1 BUY 30 at 100, leaves 10, done 30, TAKER, trade 1",
            "31 executed #1.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 1",
            "22 shows #2.1 BUY 10 at 100");
    }

    @Test
    @Rule("SMP-1")
    void shouldCancelBoth() {
        standing();
        assertThat(send(22, buy(3, 40).at(100).preventing(SelfTradePrevention.CANCEL_BOTH))).endsWith(
            "22 cancelled #2.1 BUY 40 at 100, done 0, SELF_TRADE, by command 1",
            "21 cancelled #0.1 SELL 30 at 100, done 0, SELF_TRADE, by command 0");
    }

    @Test
    @Rule({"SMP-1", "SMP-2"})
    void shouldDecrementBothAndRefreshTheTip() {
        send(21, sell(1, 50).at(100).showing(20));
        sells(31, 2, 30, 100);
        assertThat(send(22, buy(3, 60).at(100).preventing(SelfTradePrevention.DECREMENT))).containsExactly(
            "22 accepted #2.1 BUY 60 at 100, LIMIT GTC", "22 with DECREMENT",
            "22 prevented #2.1 BUY 20 at 100, leaves 40, TAKER, DECREMENT, match 1",
            "21 prevented #0.1 SELL 20 at 100, leaves 30, MAKER, DECREMENT, match 1",
            "21 shows #0.1 SELL 20 at 100 again",
            "22 executed #2.1 BUY 30 at 100, leaves 10, done 30, TAKER, trade 1",
            "31 executed #1.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 1",
            "22 prevented #2.1 BUY 10 at 100, leaves 0, TAKER, DECREMENT, match 2",
            "21 prevented #0.1 SELL 10 at 100, leaves 20, MAKER, DECREMENT, match 2");
    }

    @Test
    @Rule("SMP-3")
    void shouldKillFillOrKillThatMeetsItsOwnFirst() {
        standing();
        assertThat(send(22, buy(3, 30).at(100).time(TimeInForce.FOK).preventing(SelfTradePrevention.DECREMENT)))
            .endsWith("22 expired #2.1 BUY 30 at 100, done 0, FILL_OR_KILL");
        assertThat(send(22, buy(3, 40).at(100).time(TimeInForce.FOK).preventing(SelfTradePrevention.CANCEL_OLDEST)))
            .endsWith("22 expired #2.2 BUY 40 at 100, done 0, FILL_OR_KILL");
        assertThat(send(22, buy(3, 30).at(100).time(TimeInForce.FOK).preventing(SelfTradePrevention.CANCEL_OLDEST)))
            .endsWith("31 executed #1.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 1");
    }

    @Test
    @Rule("SMP-2")
    void shouldSpendAnAmountOnWhatIsDecrementedToo() {
        standing();
        assertThat(send(22, buy(3, 0).forAmount(4_000).preventing(SelfTradePrevention.DECREMENT))).containsExactly(
            "22 accepted #2.1 BUY 40 at market, MARKET GTC", "22 with quoteAmount 4000 DECREMENT",
            "22 prevented #2.1 BUY 30 at 100, leaves 10, TAKER, DECREMENT, match 1",
            "21 prevented #0.1 SELL 30 at 100, leaves 0, MAKER, DECREMENT, match 1",
            "22 executed #2.1 BUY 10 at 100, leaves 0, done 10, TAKER, trade 1",
            "31 executed #1.1 SELL 10 at 100, leaves 20, done 10, MAKER, trade 1");
    }

    @Test
    @Rule("SMP-4")
    void shouldPreventNothingInAnAuction() {
        state(InstrumentState.OPENING_AUCTION);
        sells(21, 1, 30, 100);
        send(22, buy(2, 30).at(100).preventing(SelfTradePrevention.CANCEL_BOTH));
        assertThat(state(InstrumentState.CONTINUOUS)).endsWith(
            "22 executed #1.1 BUY 30 at 100, leaves 0, done 30, AUCTION, trade 1",
            "21 executed #0.1 SELL 30 at 100, leaves 0, done 30, AUCTION, trade 1");
    }

    @Test
    @Rule({"SMP-3", "BRK-1"})
    void shouldLookPastOwnOrdersWhereTheBreakerWouldStopATrade() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        buys(31, 1, 20, 105);
        buys(22, 2, 20, 110);
        assertThat(send(21, sell(3, 20).at(100).time(TimeInForce.FOK)
            .preventing(SelfTradePrevention.CANCEL_OLDEST))).endsWith(
            "31 executed #1.2 BUY 20 at 105, leaves 0, done 20, MAKER, trade 2");
    }

    @Test
    @Rule({"TIF-1", "BRK-1"})
    void shouldKillFillOrKillThatTheBreakerWouldStop() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        sells(21, 1, 20, 105);
        sells(21, 2, 20, 110);
        assertThat(send(31, buy(3, 40).at(110).time(TimeInForce.FOK)))
            .endsWith("31 expired #2.1 BUY 40 at 110, done 0, FILL_OR_KILL");
        assertThat(send(31, buy(3, 20).at(110).time(TimeInForce.FOK)))
            .endsWith("21 executed #1.2 SELL 20 at 105, leaves 0, done 20, MAKER, trade 2");
    }

    @Test
    @Rule({"SMP-2", "BRK-1"})
    void shouldBreakNoCircuitByDecrementingAlone() {
        rules(new Market().breaker(500, 2, 1_000));
        trade(100);
        sells(21, 1, 20, 110);
        sells(21, 2, 20, 110);
        sells(31, 3, 20, 110);
        final Special order = buy(4, 0).forAmount(4_400).preventing(SelfTradePrevention.DECREMENT);
        assertThat(send(22, order)).containsExactly(
            "22 accepted #3.1 BUY 0 at market, MARKET GTC", "22 with quoteAmount 4400 DECREMENT",
            "22 expired #3.1 BUY 0 at market, done 0, MARKET_REMAINDER");
        send(31, new MassCancel());
        assertThat(send(22, order)).containsExactly(
            "22 accepted #2.2 BUY 40 at market, MARKET GTC", "22 with quoteAmount 4400 DECREMENT",
            "22 prevented #2.2 BUY 20 at 110, leaves 20, TAKER, DECREMENT, match 1",
            "21 prevented #1.2 SELL 20 at 110, leaves 0, MAKER, DECREMENT, match 1",
            "22 prevented #2.2 BUY 20 at 110, leaves 0, TAKER, DECREMENT, match 2",
            "21 prevented #0.2 SELL 20 at 110, leaves 0, MAKER, DECREMENT, match 2");
    }

    @Test
    @Rule({"SMP-3", "ICE-1"})
    void shouldCountNoMoreThanTheTipsBeforeAnOwnOrderThatEndsIt() {
        send(31, sell(1, 60).at(100).showing(20));
        sells(21, 2, 20, 100);
        assertThat(send(22, buy(3, 40).at(100).time(TimeInForce.FOK).preventing(SelfTradePrevention.CANCEL_NEWEST)))
            .endsWith("22 expired #2.1 BUY 40 at 100, done 0, FILL_OR_KILL");
        assertThat(send(22, buy(3, 20).at(100).time(TimeInForce.FOK).preventing(SelfTradePrevention.CANCEL_NEWEST)))
            .contains("31 executed #0.1 SELL 20 at 100, leaves 40, done 20, MAKER, trade 1");
    }
}
