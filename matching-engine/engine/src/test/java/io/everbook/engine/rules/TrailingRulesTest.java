package io.everbook.engine.rules;

import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Trailing stops as Binance publishes them, and stops with protection as CME does.
 */
class TrailingRulesTest extends Venue {
    /** The first five are Binance's scenarios A to E, the fourth times 10. The last price alone elects. */
    @ParameterizedTest
    @CsvSource({
        "BUY, 500, 44000, 40000 37000 40000 44000 46000 42000 44099 44100",
        "SELL, 1000, 39000, 40000 45000 40000 39000 37000 41000 36901 36900",
        "BUY, 850, 38000, 40000 42000 38000 37000 39000 40144 40145",
        "SELL, 750, 420000, 400000 415000 380000 420000 465000 430126 430125",
        "SELL, 700, , 40000 42000 39500 45500 42316 42315",
        "SELL, 700, , 40000 37200",
        "BUY, 700, 40000, 40000 42800",
        "BUY, 100, 110, 100 110 112",
        "SELL, 100, 90, 100 90 89",
        "SELL, 500, , -1700 -1700 -1784 -1785",
        "BUY, 500, , -1700 -2000 -1901 -1900",
        "SELL, 500, , 0 0 -1"})
    @Rule("TRL-2")
    void shouldTrail(final Side side, final int basisPoints, final Long from, final String trades) {
        final List<Long> prices = Stream.of(trades.split(" ")).map(Long::valueOf).toList();
        final NewSpecialOrder stop = bid(10).side(side).trailing(basisPoints);
        print(prices.get(0));
        mine("T", from == null ? stop : stop.followFrom(from));

        assertThat(prices.stream().skip(1).filter(price -> print(price).contains("triggered T")))
            .containsExactly(prices.get(prices.size() - 1));
    }

    @Test
    @Rule("TRL-2")
    void shouldTellTheSideByTheStaticPriceBeforeAnyTrade() {
        operator(new ChangeInstrumentRules().staticPrice(100));
        mine("loss", ask(1).trailing(100).followFrom(90));
        mine("sale", ask(1).trailing(100).followFrom(100));
        mine("buy", bid(1).trailing(100).followFrom(100));
        print(110);

        assertThat(print(115)).isEqualTo("b+s 1@115");
        assertThat(print(105)).isEqualTo("b+s 1@105; triggered sale by 105; sale MARKET_REMAINDER");
    }

    @Test
    @Rule("STP-4")
    void shouldRestAtTheProtectionPriceAsInCmesExample() {
        print(132_900);
        mine("S", bid(10).stop(133_000).restAtProtection(300));
        other("c", ask(2).limit(133_025));
        other("d", ask(3).limit(133_200));
        other("e", ask(2).limit(133_225));
        other("f", ask(5).limit(133_375));

        assertThat(print(133_000))
            .endsWith("S now 10@133300; triggered S by 133000; S+c 2@133025; S+d 3@133200; S+e 2@133225");
        assertThat(other("g", ask(3).market())).isEqualTo("g+S 3@133300");
    }

    @Test
    @Rule({"STP-4", "MKT-2"})
    void shouldRestWithinTheRangeOfPrices() {
        filters(1, 1, 95, 110);
        mine("S", ask(10).stop(99).restAtProtection(20));

        assertThat(print(99)).isEqualTo("b+s 1@99; S now 10@95; triggered S by 99");
        assertThat(other("M", bid(11).market().restAtProtection(50))).isEqualTo("M+S 10@95");
        assertThat(mine("N", ask(1).market())).isEqualTo("N+M 1@110");
    }

    @Test
    @Rule("STP-4")
    void shouldJoinACallWithItsProtectionForALimit() {
        mine("S", bid(10).stop(100).restAtProtection(2));
        move(InstrumentState.OPENING_AUCTION);
        print(100);
        other("far", ask(10).limit(150));

        assertThat(move(InstrumentState.CONTINUOUS)).endsWith("Uncrossed 1 at 102, imbalance 9; S+s 1@102");
    }

    @Test
    @Rule({"STP-4", "PEG-2", "RED-1", "REP-1"})
    void shouldBeRefusedByTheRulesBefore() {
        exchange = exchange(Limits.ORDINARY);

        assertThat(mine("a", bid(20).stop(100).restAtProtection(5))).isEqualTo("INVALID_COMBINATION");
        assertThat(mine("a", bid(20).pegged(PegPrice.PRIMARY, 0).pegLimit(100))).isEqualTo("INVALID_COMBINATION");
        assertThat(mine("a", bid(20).pegged(PegPrice.PRIMARY, 0).following())).isEqualTo("INVALID_FIELD");
        assertThat(mine("a", bid(20).pegged(PegPrice.MID, 0))).isEqualTo("INVALID_FIELD");
        assertThat(mine("a", bid(20).limit(100).reduceOnly())).isEqualTo("INVALID_FIELD");
        assertThat(told(ME, new CancelReplace())).isEqualTo("UNKNOWN_TEMPLATE");
    }
}
