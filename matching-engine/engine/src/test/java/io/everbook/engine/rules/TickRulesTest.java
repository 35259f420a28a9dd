package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.NewSpecialOrder;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tick tables, and calls that consider every tick.
 */
class TickRulesTest extends Venue {
    /**
     * Bids and offers as quantity@price. Three of Euronext's examples, CME's for its rules 1 to 3, then prices that
     * only ticks between or beyond the limits give, and ASX's order of ties.
     */
    @ParameterizedTest
    @CsvSource({
        "50@ 90@1010 10@990, 40@ 100@1008 60@1015, 1000, TICKS, ALL, 140 at 1008",
        "40@, 40@998, 1000, TICKS, ALL, 40 at 1000",
        "40@, 41@998, 1000, TICKS, ALL, 40 at 998",
        "10@51 20@50 30@49 40@48 50@47 70@46 100@45, 25@48 1@47 100@46 90@45 4@44 6@43, , TICKS, ALL, 200 at 46",
        "10@51 20@50 30@49 40@48 50@47 30@46 100@45, 25@48 50@46 90@45 4@44 6@43, , TICKS, ALL, 150 at 47",
        "10@51 20@50 30@49 40@48 80@47 20@45, 25@48 50@46 90@45 4@44 6@43, , TICKS, ALL, 150 at 47",
        "40@, 40@998, 1000, LIMITS, ALL, 40 at 998",
        "40@1002, 40@, 1000, TICKS, ALL, 40 at 1000",
        "41@, 40@998, 999, TICKS, ALL, 40 at 999",
        "10@110 5@100, 10@100 3@110, 90, LIMITS, ALL, 10 at 110",
        "10@110 5@100, 10@100 3@110, 90, TICKS, ALL, 10 at 101",
        "10@110 5@100, 10@100 3@110, 120, TICKS, TURN, 10 at 109",
        "10@102 5@100, 10@100 3@102, , TICKS, ALL, 10 at 101",
        "10@900000000000000000 5@0, 10@0 3@900000000000000000, 77, TICKS, ALL, 10 at 77",
        "10@110 5@104, 10@100 5@105, 120, TICKS, ALL, 10 at 110",
        "10@110 5@104, 10@100 5@105, 120, TICKS, TURN, 10 at 105",
        "10@110 5@104, 10@100 5@105, 90, TICKS, TURN, 10 at 104",
        "10@110 5@104, 10@100 5@105, , TICKS, TURN, 10 at 104"})
    @Rule("AUC-4")
    void shouldUncross(
        final String bids,
        final String offers,
        final Long reference,
        final CallPrices prices,
        final CallTies ties,
        final String result) {
        operator(new ChangeInstrumentTerms().callPrices(prices).callTies(ties));
        operator(reference == null ? new ChangeInstrumentRules() : new ChangeInstrumentRules().staticPrice(reference));
        move(InstrumentState.OPENING_AUCTION);
        collect(Side.BUY, bids.split(" "));
        collect(Side.SELL, offers.split(" "));

        assertThat(move(InstrumentState.CONTINUOUS)).contains("Uncrossed " + result + ",");
    }

    @Test
    @Rule("AUC-3")
    void shouldIndicateNoPriceWhereOnlyBuyersWait() {
        operator(new ChangeInstrumentRules().staticPrice(100).indicativeIntervalNs(1_000));
        move(InstrumentState.OPENING_AUCTION);
        collect(Side.BUY, "10@");
        assertThat(time(2_000)).containsExactly("1 IndicativePrice 0 at no price, imbalance 0");
    }

    private void collect(final Side side, final String... orders) {
        for (int i = 0; i < orders.length; i++) {
            final String[] words = orders[i].split("@");
            final NewSpecialOrder order = bid(Long.parseLong(words[0])).side(side);
            mine(side.name() + i, words.length == 1 ? order.market() : order.limit(Long.parseLong(words[1])));
        }
    }

    /** ASX's price steps in tenths of a cent: half a cent from 10 cents on, a cent from 2 dollars on. */
    private static ChangeInstrumentTerms asx() {
        return new ChangeInstrumentTerms().tickFrom(100, 5).tickFrom(2_000, 10);
    }

    @Test
    @Rule("TCK-1")
    void shouldHoldPricesToTheTickOfTheirRow() {
        mine("off", bid(1).limit(101));
        assertThat(operator(asx())).isEqualTo("InstrumentTermsChanged; off INSTRUMENT_CHANGED");

        assertThat(Stream.of(99, 100, 101, 105, 1_995, 2_000, 2_005, 2_010)
            .filter(price -> mine("at" + price, bid(1).limit(price)).equals("PRICE_OFF_TICK")))
            .containsExactly(101, 2_005);
        assertThat(mine("stop", bid(1).stop(2_005))).isEqualTo("PRICE_OFF_TICK");
        assertThat(told(ME, new AmendOrder().clientOrderId("at99").price(102))).isEqualTo("PRICE_OFF_TICK");
    }

    @Test
    @Rule("TCK-1")
    void shouldPutDerivedPricesOnTheTable() {
        operator(asx());
        other("a", ask(1).limit(2_000));
        mine("slid", bid(1).limit(2_100).postOnlySliding());
        mine("peg", bid(1).pegged(PegPrice.MARKET, -7));
        mine("rests", bid(2).market().restAtProtection(107));

        assertThat(other("s", ask(3).market())).isEqualTo("s+rests 1@2100; s+slid 1@1995; s+peg 1@1990");
    }

    @Test
    @Rule("MKT-2")
    void shouldKeepAProtectionThatReachesTheLargestPrice() {
        filters(1, 1, 1, 1_000);
        other("a", ask(1).limit(100));
        assertThat(mine("ends", bid(2).market().protection(Long.MAX_VALUE))).endsWith("ends PROTECTION");
        other("a", ask(1).limit(100));
        mine("rests", bid(2).market().restAtProtection(Long.MAX_VALUE));
        assertThat(other("s", ask(1).market())).isEqualTo("s+rests 1@1000");
    }

    @Test
    @Rule({"TCK-1", "AUC-4"})
    void shouldCallTheTicksOfTheTable() {
        operator(asx().callPrices(CallPrices.TICKS));
        move(InstrumentState.OPENING_AUCTION);
        collect(Side.BUY, "10@2030", "5@2000");
        collect(Side.SELL, "10@2000", "3@2030");

        assertThat(move(InstrumentState.CONTINUOUS)).contains("Uncrossed 10 at 2010,");
    }

    @Test
    @Rule("TCK-1")
    void shouldRefuseATableThatLeavesItsOwnTicks() {
        assertThat(operator(asx().tickFrom(2_000, 20))).isEqualTo("INVALID_FIELD");
        assertThat(operator(asx().tickFrom(3_010, 20))).isEqualTo("INVALID_FIELD");
        assertThat(operator(asx().tickFrom(3_025, 25))).isEqualTo("INVALID_FIELD");
        assertThat(operator(asx().tickFrom(3_000, 0))).isEqualTo("INVALID_FIELD");
        assertThat(operator(new ChangeInstrumentTerms().tickFrom(0, -1))).isEqualTo("INVALID_FIELD");
        assertThat(operator(asx().clearTicks().tickFrom(0, 3))).isEqualTo("InstrumentTermsChanged");
        assertThat(filters(2, 1, 0, 9_000)).isEqualTo("INVALID_COMBINATION");
    }

    @Test
    @Rule("TCK-1")
    void shouldTakeTwentyRows() {
        final ChangeInstrumentTerms terms = new ChangeInstrumentTerms();
        IntStream.rangeClosed(1, 20).forEach(row -> terms.tickFrom(10L << row, 1L << row));
        operator(terms);

        assertThat(mine("a", bid(1).limit(21L << 19))).isEqualTo("PRICE_OFF_TICK");
        assertThatThrownBy(() -> terms.tickFrom(10L << 21, 1)).hasMessage("a tick table can have at most 20 rows");
    }
}
