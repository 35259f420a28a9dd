package io.everbook.engine.rules;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.rules.Special.POST_ONLY;
import static io.everbook.engine.rules.Special.REST_AT_PROTECTION;
import static io.everbook.engine.rules.Special.SLIDE;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * How far new orders go into the book, and at which price some of them stand.
 */
class MarketRulesTest extends Scenario {
    @Test
    @Rule("MKT-2")
    void shouldExpireBehindItsProtection() {
        sells(21, 1, 20, 100);
        sells(21, 2, 20, 105);
        sells(21, 3, 20, 110);
        assertThat(send(31, buy(4, 60).protectedBy(5))).containsExactly(
            "31 accepted #3.1 BUY 60 at market, MARKET GTC", "31 with protection 5",
            "31 executed #3.1 BUY 20 at 100, leaves 40, done 20, TAKER, trade 1",
            "21 executed #0.1 SELL 20 at 100, leaves 0, done 20, MAKER, trade 1",
            "31 executed #3.1 BUY 20 at 105, leaves 20, done 40, TAKER, trade 2",
            "21 executed #1.1 SELL 20 at 105, leaves 0, done 20, MAKER, trade 2",
            "31 expired #3.1 BUY 20 at market, done 40, PROTECTION");
    }

    @Test
    @Rule("MKT-2")
    void shouldRestAtItsProtection() {
        buys(21, 1, 20, 100);
        buys(21, 2, 20, 90);
        assertThat(send(31, sell(3, 50).protectedBy(5).flags(REST_AT_PROTECTION))).containsExactly(
            "31 accepted #2.1 SELL 50 at market, MARKET GTC", "31 with protection 5",
            "31 executed #2.1 SELL 20 at 100, leaves 30, done 20, TAKER, trade 1",
            "21 executed #0.1 BUY 20 at 100, leaves 0, done 20, MAKER, trade 1",
            "31 shows #2.1 SELL 30 at 95");
    }

    @Test
    @Rule("MKT-3")
    void shouldSpendAnAmountInWholeLots() {
        sells(21, 1, 30, 100);
        sells(21, 2, 30, 105);
        assertThat(send(31, buy(3, 0).forAmount(4_100))).containsExactly(
            "31 accepted #2.1 BUY 40 at market, MARKET GTC", "31 with quoteAmount 4100",
            "31 executed #2.1 BUY 30 at 100, leaves 10, done 30, TAKER, trade 1",
            "21 executed #0.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 1",
            "31 executed #2.1 BUY 10 at 105, leaves 0, done 40, TAKER, trade 2",
            "21 executed #1.1 SELL 10 at 105, leaves 20, done 10, MAKER, trade 2");
        assertThat(send(31, buy(3, 0).forAmount(1_049))).containsExactly(
            "31 accepted #2.2 BUY 0 at market, MARKET GTC", "31 with quoteAmount 1049",
            "31 expired #2.2 BUY 0 at market, done 0, MARKET_REMAINDER");
    }

    @Test
    @Rule("MIN-1")
    void shouldExpireWholeBelowItsMinimum() {
        sells(21, 1, 30, 100);
        assertThat(send(31, buy(2, 60).at(100).atLeast(40))).containsExactly(
            "31 accepted #1.1 BUY 60 at 100, LIMIT GTC", "31 with minQuantity 40",
            "31 expired #1.1 BUY 60 at 100, done 0, MINIMUM_QUANTITY");
        assertThat(send(31, buy(2, 60).at(100).atLeast(30))).containsExactly(
            "31 accepted #1.2 BUY 60 at 100, LIMIT GTC", "31 with minQuantity 30",
            "31 executed #1.2 BUY 30 at 100, leaves 30, done 30, TAKER, trade 1",
            "21 executed #0.1 SELL 30 at 100, leaves 0, done 30, MAKER, trade 1",
            "31 shows #1.2 BUY 30 at 100");
    }

    @Test
    @Rule("BND-1")
    void shouldRejectPricesOutsideTheEntryBand() {
        rules(new Market().staticPrice(200).entryBand(500));
        assertThat(buys(21, 1, 20, 215)).containsExactly("21 rejected 1 PRICE_OUTSIDE_BAND");
        assertThat(buys(21, 1, 20, 185)).containsExactly("21 rejected 2 PRICE_OUTSIDE_BAND");
        assertThat(buys(21, 1, 20, 210)).containsExactly("21 accepted #0.1 BUY 20 at 210, LIMIT GTC");
        assertThat(buys(21, 2, 20, 190)).containsExactly("21 accepted #1.1 BUY 20 at 190, LIMIT GTC");
        sells(31, 3, 20, 210);
        assertThat(buys(21, 3, 20, 220)).containsExactly("21 accepted #2.2 BUY 20 at 220, LIMIT GTC");
    }

    @Test
    @Rule("BND-1")
    void shouldExpireWhatTheExecutionBandStops() {
        rules(new Market().staticPrice(100).executionBand(500));
        sells(21, 1, 20, 105);
        sells(21, 2, 20, 110);
        assertThat(buys(31, 3, 40, 110)).containsExactly(
            "31 accepted #2.1 BUY 40 at 110, LIMIT GTC",
            "31 executed #2.1 BUY 20 at 105, leaves 20, done 20, TAKER, trade 1",
            "21 executed #0.1 SELL 20 at 105, leaves 0, done 20, MAKER, trade 1",
            "31 expired #2.1 BUY 20 at 110, done 20, EXECUTION_BAND");
        assertThat(send(31, buy(3, 20))).endsWith(
            "21 executed #1.1 SELL 20 at 110, leaves 0, done 20, MAKER, trade 2");
    }

    @Test
    @Rule("BND-1")
    void shouldNotRestAMarketOrderThatTheExecutionBandStops() {
        rules(new Market().staticPrice(100).executionBand(500));
        sells(21, 1, 20, 105);
        sells(21, 2, 20, 110);
        assertThat(send(31, buy(3, 40).protectedBy(20).flags(REST_AT_PROTECTION))).endsWith(
            "31 expired #2.1 BUY 20 at market, done 20, EXECUTION_BAND");
        assertThat(send(31, buy(3, 40).protectedBy(0))).endsWith(
            "31 expired #2.2 BUY 20 at market, done 20, PROTECTION");
    }

    @Test
    @Rule("PEG-1")
    void shouldFixAPeggedPriceAtEntry() {
        assertThat(send(31, buy(3, 20).pegged(PegPrice.PRIMARY, 0))).containsExactly("31 rejected 1 NO_REFERENCE");
        buys(21, 1, 20, 100);
        sells(21, 2, 20, 120);
        assertThat(send(31, buy(3, 20).pegged(PegPrice.PRIMARY, 5))).containsExactly(
            "31 accepted #2.1 BUY 20 at 105, PEGGED GTC", "31 with", "31 shows #2.1 BUY 20 at 105");
        assertThat(send(31, buy(4, 20).pegged(PegPrice.MARKET, -10))).containsExactly(
            "31 accepted #3.1 BUY 20 at 110, PEGGED GTC", "31 with", "31 shows #3.1 BUY 20 at 110");
        assertThat(send(31, buy(5, 20).pegged(PegPrice.MARKET, -9))).containsExactly("31 rejected 4 PRICE_OFF_TICK");
    }

    @Test
    @Rule("PST-1")
    void shouldSlideInFrontOfHiddenOrdersToo() {
        sells(21, 1, 20, 120);
        send(21, sell(2, 20).at(110).showing(0));
        assertThat(send(31, buy(3, 20).at(115).flags(POST_ONLY)))
            .containsExactly("31 rejected 1 POST_ONLY_WOULD_TRADE");
        assertThat(send(31, buy(3, 20).at(115).flags(POST_ONLY | SLIDE))).containsExactly(
            "31 accepted #2.1 BUY 20 at 105, LIMIT GTC post-only", "31 with", "31 shows #2.1 BUY 20 at 105");
    }

    @Test
    @Rule("SEQ-2")
    void shouldNameTheFirstOfSeveralFaults() {
        sells(21, 9, 20, 100);
        assertThat(send(31, buy(0, 25).at(100).flags(POST_ONLY).atLeast(10)))
            .containsExactly("31 rejected 1 MISSING_CLIENT_ORDER_ID");
        assertThat(send(31, buy(1, 25).at(101).flags(POST_ONLY).atLeast(30)))
            .containsExactly("31 rejected 2 INVALID_FIELD");
        assertThat(send(31, buy(1, 25).at(101).flags(POST_ONLY).atLeast(10)))
            .containsExactly("31 rejected 3 INVALID_COMBINATION");
        assertThat(send(31, buy(1, 25).at(101).flags(POST_ONLY))).containsExactly("31 rejected 4 PRICE_OFF_TICK");
        assertThat(send(31, buy(1, 25).at(100).flags(POST_ONLY))).containsExactly("31 rejected 5 QUANTITY_OFF_LOT");
        assertThat(send(31, buy(1, 10).at(1_100).flags(POST_ONLY)))
            .containsExactly("31 rejected 6 PRICE_ABOVE_MAXIMUM");
        assertThat(send(31, buy(1, 10).at(100).flags(POST_ONLY)))
            .containsExactly("31 rejected 7 QUANTITY_BELOW_MINIMUM");
        assertThat(send(31, buy(1, 20).at(100).flags(POST_ONLY)))
            .containsExactly("31 rejected 8 POST_ONLY_WOULD_TRADE");
    }

    @Test
    @Rule("TIF-1")
    void shouldRefuseWhatExcludesEachOther() {
        assertThat(send(21, buy(1, 20).at(100).type(OrderType.MARKET))).containsExactly(
            "21 rejected 1 INVALID_COMBINATION");
        assertThat(send(21, buy(1, 20).until(5_000))).containsExactly("21 rejected 2 INVALID_COMBINATION");
        assertThat(send(21, buy(1, 20).at(100).until(999))).containsExactly("21 rejected 3 INVALID_FIELD");
        assertThat(send(21, buy(1, 20).at(100).until(5_000).time(TimeInForce.GTC)))
            .containsExactly("21 rejected 4 INVALID_COMBINATION");
        assertThat(send(21, buy(1, 20).stop(OrderType.STOP, 110).time(TimeInForce.IOC)))
            .containsExactly("21 rejected 5 INVALID_COMBINATION");
        assertThat(send(21, buy(1, 20).stop(OrderType.STOP_LIMIT, 110))).containsExactly("21 rejected 6 INVALID_FIELD");
        assertThat(send(21, buy(1, 20).flags(REST_AT_PROTECTION))).containsExactly("21 rejected 7 INVALID_COMBINATION");
    }
}
