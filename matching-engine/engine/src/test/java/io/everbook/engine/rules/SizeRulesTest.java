package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.api.SetFees;
import io.everbook.api.SetOrderLimits;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Order limits for every order type. Quantities go from 5 to 100, and the minimum notional is 1,000.
 */
class SizeRulesTest extends AmountVenue {
    private static final String TOO_CHEAP = "NOTIONAL_BELOW_MINIMUM";
    private static final String TOO_FEW = "QUANTITY_BELOW_MINIMUM";

    @BeforeEach
    void openWithLimits() {
        openWith(Limits.ORDINARY.withPositions());
        operator(new ChangeInstrument().tickSize(1).lotSize(1).priceRange(1, 10_000).quantityRange(5, 100));
        operator(assets().minNotional(1_000));
    }

    private static NewSpecialOrder spend(final long amount) {
        return new NewSpecialOrder().side(Side.BUY).market().quoteAmount(amount);
    }

    private static OrderLeg leg(final String name) {
        return new OrderLeg().clientOrderId(name).side(Side.SELL).quantity(20);
    }

    private String resize(final String name, final long quantity) {
        return told(ME, new AmendOrder().clientOrderId(name).quantity(quantity));
    }

    @Test
    @Rule("SIZ-1")
    void shouldApplyTheMaximumQuantityToAnOrderByAmount() {
        other("a", ask(100).limit(100));
        other("b", ask(100).limit(100));
        mine("old", bid(20).limit(50));

        assertThat(mine("m", spend(10_100))).isEqualTo("QUANTITY_ABOVE_MAXIMUM");
        assertThat(told(ME, new CancelReplace().origClientOrderId("old").with(spend(10_100).clientOrderId("new"))))
            .isEqualTo("QUANTITY_ABOVE_MAXIMUM");
        assertThat(mine("m", spend(10_099))).isEqualTo("m+a 100@100");
    }

    @Test
    @Rule("SIZ-2")
    void shouldValueAMarketOrderAtTheLastPriceAndAStopAtItsStopPrice() {
        other("a", ask(100).limit(100));
        assertThat(mine("m", bid(9).market())).isEqualTo("m+a 9@100");
        assertThat(operator(new SetOrderLimits().minimumsOnMarket(true))).isEqualTo(DONE);

        assertThat(mine("m", bid(9).market())).isEqualTo(TOO_CHEAP);
        assertThat(mine("m", spend(999))).isEqualTo(TOO_CHEAP);
        assertThat(mine("m", bid(10).market())).isEqualTo("m+a 10@100");
        assertThat(told(ME, new NewOrderList().oco(leg("l").limit(200), leg("s").stop(49)))).isEqualTo(TOO_CHEAP);
        assertThat(mine("stop", ask(20).stop(50))).isEmpty();

        other("low", bid(100).limit(40));
        assertThat(other("s", ask(25).limit(40))).as("not checked again when triggered").endsWith("stop+low 20@40");
    }

    @Test
    @Rule("SIZ-2")
    void shouldApplyTheMinimumQuantityToAnOrderByAmount() {
        operator(new SetOrderLimits().minimumsOnMarket(true));
        other("a", ask(100).limit(1_000));

        assertThat(mine("m", spend(4_999))).isEqualTo(TOO_FEW);
        assertThat(mine("m", spend(5_000))).isEqualTo("m+a 5@1000");
    }

    @Test
    @Rule("SIZ-3")
    void shouldApplyTheMinimumNotionalToAnAmendAndItsOtherLeg() {
        mine("b", bid(20).limit(100));
        assertThat(resize("b", 9)).isEqualTo("b now 9@100");
        operator(new SetOrderLimits().minNotionalOnAmend(true));

        assertThat(resize("b", 8)).isEqualTo(TOO_CHEAP);
        assertThat(resize("b", 10)).isEqualTo("b now 10@100");
        assertThat(told(ME, new AmendOrder().clientOrderId("b").price(99))).isEqualTo(TOO_CHEAP);
        told(ME, new NewOrderList().oco(leg("l").limit(200), leg("s").stopLimit(50, 50)), "l", "s");
        assertThat(resize("l", 19)).isEqualTo(TOO_CHEAP);
    }

    @Test
    @Rule("SIZ-4")
    void shouldExemptOnlyAnOrderThatClosesTheWholePosition() {
        buy(13, 100);
        other("bid", bid(100).limit(100));
        mine("most", ask(10).limit(100));
        assertThat(mine("rest", ask(3).limit(100).reduceOnly())).isEqualTo(TOO_FEW);
        operator(new SetOrderLimits().closeBelowMinimums(true));

        assertThat(mine("part", ask(2).limit(100).reduceOnly())).isEqualTo(TOO_FEW);
        assertThat(mine("plain", ask(3).limit(100))).isEqualTo(TOO_FEW);
        assertThat(mine("rest", ask(3).limit(100).reduceOnly())).isEqualTo("rest+bid 3@100");
    }

    @Test
    @Rule("SIZ-5")
    void shouldLetABuyForTheWholeBalancePayItsFee() {
        openWith(Limits.ORDINARY.withBalances());
        operator(new SetFees().account(ME).rates(0, 10_000));
        adjust(OTHER, COIN, 1_000);
        adjust(ME, CASH, 10_100);
        other("a", ask(1_000).limit(100));
        assertThat(mine("m", spend(10_100))).isEqualTo("INSUFFICIENT_BALANCE");
        operator(new SetOrderLimits().feeWithinAmount(true));

        assertThat(mine("m", spend(10_100))).isEqualTo("m+a 100@100; pays 100 of 2 for trade 1");
        assertThat(adjust(ME, CASH, 1)).isEqualTo("balance 1, reserved 0");
    }
}
