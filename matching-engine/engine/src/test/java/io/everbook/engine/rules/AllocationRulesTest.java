package io.everbook.engine.rules;

import io.everbook.protocol.Allocation;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;

import java.util.List;

import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a price is shared out among those who stand there (CME's algorithms A and C).
 */
class AllocationRulesTest extends Scenario {
    private static final int MANY = 40;

    private void standing() {
        sells(21, 1, 100, 100);
        sells(22, 2, 200, 100);
        sells(22, 3, 300, 100);
    }

    /** What each maker traded, in order. */
    private static List<String> makers(final List<String> events) {
        return events.stream().filter(event -> event.contains("MAKER"))
            .map(event -> event.replaceAll(".*executed (#\\S+) SELL (\\d+) .*", "$1 $2")).toList();
    }

    @Test
    @Rule({"ALC-1", "ALC-2"})
    void shouldShareProRata() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        standing();
        assertThat(makers(buys(31, 4, 300, 100))).containsExactly("#0.1 50", "#1.1 100", "#2.1 150");
    }

    @Test
    @Rule("ALC-2")
    void shouldRoundDownToLotsAndGiveTheLeftoverToTheOldest() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        standing();
        assertThat(makers(buys(31, 4, 100, 100))).containsExactly("#0.1 10", "#1.1 30", "#2.1 50", "#0.1 10");
    }

    @Test
    @Rule("ALC-2")
    void shouldLeaveOutWhomAnEarlierSharingTook() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        standing();
        buys(31, 4, 30, 100);
        sells(21, 5, 50, 95);
        sells(22, 6, 50, 95);
        assertThat(makers(buys(31, 7, 30, 95))).containsExactly("#3.2 10", "#4.1 10", "#3.2 10");
    }

    @Test
    @Rule("ALC-2")
    void shouldGiveNothingBelowTheLeastAllocation() {
        rules(new Market().allocation(Allocation.PRO_RATA, 35));
        standing();
        assertThat(makers(buys(31, 4, 100, 100))).containsExactly("#2.1 50", "#0.1 50");
    }

    @Test
    @Rule("ALC-2")
    void shouldGiveSharesAsLargeAsTheLeast() {
        rules(new Market().allocation(Allocation.PRO_RATA, 50));
        standing();
        assertThat(makers(buys(31, 4, 300, 100))).containsExactly("#0.1 50", "#1.1 100", "#2.1 150");
    }

    @Test
    @Rule("ALC-1")
    void shouldFillTheOldestFirstThenShare() {
        rules(new Market().allocation(Allocation.TOP_PRO_RATA, 0));
        standing();
        assertThat(makers(buys(31, 4, 200, 100))).containsExactly("#0.1 100", "#1.1 40", "#2.1 60");
    }

    @Test
    @Rule("ALC-1")
    void shouldGoByTimeWhereAllThatShowsIsTaken() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        send(21, sell(1, 60).at(100).showing(20));
        sells(22, 2, 40, 100);
        assertThat(makers(buys(31, 3, 60, 100))).containsExactly("#0.1 20", "#1.1 40");
        assertThat(makers(buys(31, 4, 40, 100))).containsExactly("#0.1 20", "#0.1 20");
    }

    @Test
    @Rule({"ALC-2", "ICE-1", "HID-1"})
    void shouldRefreshTipsAfterThePassAndLeaveHiddenOrdersLast() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        send(21, sell(1, 50).at(100).showing(0));
        send(22, sell(2, 60).at(100).showing(20));
        sells(22, 3, 20, 100);
        assertThat(buys(31, 4, 30, 100)).containsExactly(
            "31 accepted #3.1 BUY 30 at 100, LIMIT GTC",
            "31 executed #3.1 BUY 10 at 100, leaves 20, done 10, TAKER, trade 1",
            "22 executed #1.1 SELL 10 at 100, leaves 50, done 10, MAKER, trade 1",
            "31 executed #3.1 BUY 10 at 100, leaves 10, done 20, TAKER, trade 2",
            "22 executed #2.1 SELL 10 at 100, leaves 10, done 10, MAKER, trade 2",
            "31 executed #3.1 BUY 10 at 100, leaves 0, done 30, TAKER, trade 3",
            "22 executed #1.1 SELL 10 at 100, leaves 40, done 20, MAKER, trade 3",
            "22 shows #1.1 SELL 20 at 100 again");
    }

    @Test
    @Rule({"ALC-2", "SMP-1"})
    void shouldTreatOwnOrdersBeforeSharing() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        sells(31, 1, 100, 100);
        standing();
        assertThat(send(31, buy(4, 300).at(100).preventing(SelfTradePrevention.CANCEL_OLDEST))).containsExactly(
            "31 accepted #4.1 BUY 300 at 100, LIMIT GTC", "31 with CANCEL_OLDEST",
            "31 prevented #4.1 BUY 0 at 100, leaves 300, TAKER, CANCEL_OLDEST, match 1",
            "31 prevented #0.1 SELL 0 at 100, leaves 100, MAKER, CANCEL_OLDEST, match 1",
            "31 cancelled #0.1 SELL 100 at 100, done 0, SELF_TRADE, by command 2",
            "31 executed #4.1 BUY 50 at 100, leaves 250, done 50, TAKER, trade 1",
            "21 executed #1.1 SELL 50 at 100, leaves 50, done 50, MAKER, trade 1",
            "31 executed #4.1 BUY 100 at 100, leaves 150, done 150, TAKER, trade 2",
            "22 executed #2.1 SELL 100 at 100, leaves 100, done 100, MAKER, trade 2",
            "31 executed #4.1 BUY 150 at 100, leaves 0, done 300, TAKER, trade 3",
            "22 executed #3.1 SELL 150 at 100, leaves 150, done 150, MAKER, trade 3");
    }

    @Test
    @Rule({"ALC-1", "SMP-1"})
    void shouldTreatEveryOwnOrderBeforeItJudgesThePriceAnew() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        sells(31, 1, 50, 100);
        sells(21, 2, 20, 100);
        sells(31, 3, 50, 100);
        assertThat(send(31, buy(4, 80).at(100).preventing(SelfTradePrevention.CANCEL_OLDEST)).stream()
            .map(event -> event.split(" ")[1]).toList()).containsExactly("accepted", "with", "prevented", "prevented",
            "cancelled", "prevented", "prevented", "cancelled", "executed", "executed", "shows");
    }

    @Test
    @Rule({"ALC-2", "MMP-1"})
    void shouldShareNoFurtherOnceTheAggressorHasEnded() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        standing();
        send(31, Policies.protection(1_600, 50));
        assertThat(send(31, Policies.quote(1, 100, 300, 0, 0))).containsExactly(
            "31 accepted #3.1 BUY 300 at 100, LIMIT GTC",
            "31 executed #3.1 BUY 50 at 100, leaves 250, done 50, TAKER, trade 1",
            "21 executed #0.1 SELL 50 at 100, leaves 50, done 50, MAKER, trade 1",
            "31 protection triggered by 50",
            "31 cancelled #3.1 BUY 250 at 100, done 50, MARKET_MAKER_PROTECTION, by command 2",
            "31 quoted 1, left out 0");
    }

    @Test
    @Rule("ALC-2")
    void shouldShareAmongMany() {
        rules(new Market().allocation(Allocation.PRO_RATA, 0));
        for (int order = 1; order <= MANY; order++) {
            sells(21, order, 20, 100);
        }
        assertThat(makers(buys(31, 1, 10 * MANY, 100))).hasSize(MANY).allMatch(maker -> maker.endsWith(" 10"));
    }
}
