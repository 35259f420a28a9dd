package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.protocol.Allocation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The TOP order of CME's algorithm A.
 */
class TopRulesTest extends Venue {
    @BeforeEach
    void betterTheMarket() {
        operator(new ChangeInstrumentRules().allocation(Allocation.TOP_PRO_RATA, 2));
        mine("old", bid(5).limit(96));
        mine("top", bid(10).limit(97));
        mine("b2", bid(20).limit(97));
        mine("b3", bid(30).limit(97));
    }

    @Test
    @Rule("ALC-3")
    void shouldBeFirstUntilItHasFilledAndHaveNoHeir() {
        assertThat(other("s", ask(4).limit(97))).isEqualTo("s+top 4@97");
        assertThat(other("s", ask(6).limit(97))).isEqualTo("s+top 6@97");
        assertThat(other("s", ask(10).limit(97))).isEqualTo("s+b2 4@97; s+b3 6@97");
    }

    @Test
    @Rule("ALC-3")
    void shouldStayBetteredWhenTheBetterOneIsGone() {
        mine("better", bid(1).limit(98));
        cancel(ME, "better");

        assertThat(other("s", ask(12).limit(97))).isEqualTo("s+top 2@97; s+b2 4@97; s+b3 6@97");
    }

    @Test
    @Rule("ALC-3")
    void shouldNotBeBetteredByWhatDoesNotShow() {
        mine("hidden", bid(1).limit(99).hidden());
        assertThat(other("s", ask(7).limit(97))).isEqualTo("s+hidden 1@99; s+top 6@97");

        mine("hidden", bid(1).limit(99).hidden());
        mine("new", bid(10).limit(98));
        mine("late", bid(10).limit(98));
        assertThat(other("s", ask(7).limit(98))).isEqualTo("s+hidden 1@99; s+new 6@98");
    }

    @Test
    @Rule("ALC-3")
    void shouldEndWithItsPlace() {
        told(ME, new AmendOrder().clientOrderId("top").quantity(20));
        cancel(ME, "b2");
        told(ME, new AmendOrder().clientOrderId("b3").quantity(60));

        assertThat(other("s", ask(8).limit(97))).isEqualTo("s+top 2@97; s+b3 6@97");
    }

    @Test
    @Rule("ALC-3")
    void shouldEndWithAnIcebergsFirstTip() {
        mine("ice", ask(30).limit(100).iceberg(10));
        other("b", bid(10).limit(100));
        mine("late", ask(10).limit(100));

        assertThat(other("b", bid(8).limit(100))).isEqualTo("b+ice 4@100; b+late 4@100");
    }
}
