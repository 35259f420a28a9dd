package io.everbook.engine.rules;

import io.everbook.api.AmendSpecialOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.CancelReplace;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewOrderList;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.OrderLeg;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Take-profit and stop-loss orders that are tied to a position. */
class TieRulesTest extends Venue {
    @BeforeEach
    void openWithPositions() {
        openAt(8);
    }

    private void openAt(final int logicVersion) {
        openVenue(Limits.ORDINARY.withPositions());
        exchange.upgradeTo(logicVersion);
        operator(new ChangeInstrumentRules().assets(0, 2));
    }

    private String buy(final long quantity, final long price) {
        other("s", ask(quantity).limit(price));
        return mine("buy", bid(quantity).limit(price));
    }

    private String sell(final long quantity, final long price) {
        other("b", bid(quantity).limit(price));
        return mine("sell", ask(quantity).limit(price));
    }

    /** Trades at a price, and leaves a bid there. */
    private String reach(final long price, final long bid) {
        other("bid", bid(bid + 1).limit(price));
        return other("s", ask(1).limit(price));
    }

    private static NewSpecialOrder whole() {
        return ask(0).wholePosition();
    }

    private static OrderLeg leg(final String name, final Side side) {
        return new OrderLeg().clientOrderId(name).side(side);
    }

    private String bracket(final long quantity) {
        return told(ME, new NewOrderList().bracket(leg("entry", Side.BUY).quantity(quantity).limit(100),
            leg("profit", Side.SELL).marketIfTouched(110), leg("loss", Side.SELL).stop(90)), "entry", "profit", "loss");
    }

    /** The figures of Bybit's "How to partially close a position", in tenths. */
    @Test
    @Rule({"TPS-1", "TPS-3"})
    void shouldSellAPartAndKeepTheStopLoss() {
        buy(5, 525_526);
        mine("profit", ask(2).marketIfTouched(580_000).tiedToPosition());
        mine("loss", ask(2).stop(500_000).tiedToPosition());

        assertThat(reach(580_000, 2)).isEqualTo("s+bid 1@580000; triggered profit by 580000; profit+bid 2@580000");
        assertThat(sell(3, 570_000)).isEqualTo("sell+b 3@570000; loss POSITION_CLOSED");
    }

    /** As requested of Binance_Futures_python (100), in tenths. */
    @Test
    @Rule({"TPS-2", "TPS-4"})
    void shouldCancelTheTakeProfitWhenTheStopLossHasClosedThePosition() {
        buy(100, 23);
        mine("profit", whole().marketIfTouched(24));
        mine("loss", whole().stop(22));

        assertThat(reach(22, 500)).endsWith("triggered loss by 22; loss+bid 100@22; profit POSITION_CLOSED");
    }

    @Test
    @Rule("TPS-2")
    void shouldSellWhatThePositionHasGrownToWhateverTheSizeLimits() {
        buy(1, 50_000);
        operator(new ChangeInstrument().tickSize(1).lotSize(1).priceRange(1, 100_000).quantityRange(2, 2));
        assertThat(mine("loss", whole().stop(49_000))).isEmpty();
        buy(2, 50_000);
        IntStream.range(0, 3).forEach(i -> other("b" + i, bid(2).limit(49_000)));

        assertThat(other("s", ask(2).market()))
            .endsWith("loss now 3@market; triggered loss by 49000; loss+b1 2@49000; loss+b2 1@49000");
    }

    @Test
    @Rule("TPS-4")
    void shouldNotCloseTheNextPosition() {
        buy(1, 50_000);
        mine("loss", whole().stop(49_000));

        assertThat(sell(1, 50_000)).isEqualTo("sell+b 1@50000; loss POSITION_CLOSED");
        buy(2, 50_000);
        assertThat(reach(49_000, 5)).isEqualTo("s+bid 1@49000");
    }

    @Test
    @Rule("TPS-1")
    void shouldNeedAStopAndAPositionThatItsSideReduces() {
        assertThat(mine("x", whole().stop(90))).isEqualTo("WOULD_NOT_REDUCE");
        buy(5, 100);
        assertThat(mine("x", bid(1).stop(110).tiedToPosition())).isEqualTo("WOULD_NOT_REDUCE");
        assertThat(mine("x", ask(1).limit(110).tiedToPosition())).isEqualTo("INVALID_COMBINATION");
        assertThat(mine("x", whole().stop(90).quantity(5))).isEqualTo("INVALID_COMBINATION");
        assertThat(mine("x", whole().stop(90).protection(5))).isEqualTo("INVALID_COMBINATION");
        assertThat(mine("x", whole().stopLimit(90, 90).iceberg(1))).isEqualTo("INVALID_COMBINATION");
    }

    @Test
    @Rule("TPS-2")
    void shouldReplaceTheWholeOrderOfItsKindFromAnySessionOfTheAccount() {
        buy(5, 100);
        operator(new ChangeInstrumentRules().assets(0, 2).maxOpenOrders(2));
        operator(new ChangeSession().targetSession(22).account(ME));
        mine("profit", whole().marketIfTouched(110));
        told(22, whole().stop(90).clientOrderId("first"), "first");

        assertThat(mine("refused", whole().stop(100))).isEqualTo("WOULD_TRIGGER");
        assertThat(mine("second", whole().trailing(500))).isEqualTo("first REPLACED");
        assertThat(told(ME, new AmendSpecialOrder().clientOrderId("profit").quantity(3)))
            .isEqualTo("INVALID_COMBINATION");
        assertThat(told(ME, new CancelReplace().origClientOrderId("profit")
            .with(whole().stop(80).clientOrderId("third")), "third")).isEqualTo("profit REPLACED; second REPLACED");
    }

    @Test
    @Rule("TPS-3")
    void shouldBeTrimmedWhenItTriggersAndBeTwentyAtMost() {
        buy(5, 100);
        mine("large", ask(9).stop(95).tiedToPosition());
        IntStream.range(0, 18).forEach(i -> mine("x" + i, ask(1).stop(50).tiedToPosition()));

        assertThat(bracket(1)).isEqualTo("TOO_MANY_OPEN_ORDERS");
        assertThat(mine("last", ask(1).stop(50).tiedToPosition())).isEmpty();
        assertThat(mine("more", ask(1).stop(50).tiedToPosition())).isEqualTo("TOO_MANY_OPEN_ORDERS");
        assertThat(mine("whole", whole().stop(50))).isEmpty();
        assertThat(reach(95, 9)).contains("triggered large by 95; large now 5@market; large+bid 5@95; x0 POSITION_C");
    }

    @Test
    @Rule("TPS-4")
    void shouldEndBeforeItIsActivatedByTheTradeThatReversesThePosition() {
        buy(5, 100);
        mine("loss", whole().stop(95));
        mine("plain", ask(5).stop(50).reduceOnly());

        assertThat(sell(8, 95)).isEqualTo("sell+b 8@95; loss POSITION_CLOSED");
    }

    @Test
    @Rule("TPS-4")
    void shouldEndIfAnAuctionClosesThePositionAndOpensItAgain() {
        operator(new DefineAccount().account(32).participant(3));
        buy(5, 100);
        mine("loss", whole().stop(90));
        move(InstrumentState.OPENING_AUCTION);
        mine("out", ask(5).limit(99));
        other("first", bid(5).limit(101));
        mine("in", bid(5).limit(100));
        other("second", ask(5).limit(100).account(32));

        assertThat(move(InstrumentState.CONTINUOUS)).endsWith("first+out 5@100; in+second 5@100; loss POSITION_CLOSED");
    }

    @Test
    @Rule({"TPS-4", "BST-1"})
    void shouldEndWithABustAndNotReturnWithAnother() {
        buy(5, 100);
        mine("first", whole().stop(90));
        sell(5, 100);
        assertThat(operator(new BustTrade().bust(2))).doesNotContain("first");
        assertThat(reach(90, 0)).isEqualTo("s+bid 1@90");
        mine("second", whole().stop(80));

        assertThat(operator(new BustTrade().bust(1))).endsWith("second POSITION_CLOSED");
    }

    @Test
    @Rule("TPS-4")
    void shouldSurviveASelfTrade() {
        buy(5, 100);
        mine("loss", whole().stop(90));
        mine("own", bid(9).limit(100));

        assertThat(mine("sell", ask(9).limit(100))).isEqualTo("sell+own 9@100");
    }

    @Test
    @Rule("TPS-5")
    void shouldProtectTheFilledQuantityOfItsOrder() {
        assertThat(bracket(10)).isEmpty();

        assertThat(other("s", ask(3).market())).isEqualTo("s+entry 3@100; profit now 3@market; "
            + "triggered profit by a fill; loss now 3@market; triggered loss by a fill");
        assertThat(other("s", ask(4).market())).isEqualTo("s+entry 4@100; profit now 7@market; loss now 7@market");
        assertThat(cancel(ME, "entry")).isEqualTo("entry REQUESTED");
        buy(1, 100);
        assertThat(reach(110, 20)).endsWith("triggered profit by 110; loss CONTINGENCY; profit+bid 7@110");
    }

    @Test
    @Rule("TPS-5")
    void shouldEndWithAnOrderThatEndsUnfilled() {
        bracket(10);

        assertThat(cancel(ME, "entry")).isEqualTo("entry REQUESTED; profit CONTINGENCY; loss CONTINGENCY");
    }

    @Test
    @Rule({"TPS-4", "TPS-5"})
    void shouldKeepTheOtherExitAfterACancelUntilThePositionEnds() {
        bracket(10);
        assertThat(cancel(ME, "profit")).isEqualTo("profit REQUESTED");
        other("s", ask(10).market());

        assertThat(sell(10, 100)).isEqualTo("sell+b 10@100; loss POSITION_CLOSED");
    }

    @Test
    @Rule("TPS-5")
    void shouldWaitWhileItsOrderOnlyReducesTheOppositePosition() {
        sell(5, 100);
        bracket(2);
        assertThat(other("s", ask(2).market())).isEqualTo("s+entry 2@100; profit CONTINGENCY; loss CONTINGENCY");
        bracket(5);

        assertThat(other("s", ask(3).market())).isEqualTo("s+entry 3@100");
        assertThat(other("s", ask(2).market()))
            .isEqualTo("s+entry 2@100; triggered profit by a fill; triggered loss by a fill");
    }

    @Test
    @Rule("TPS-5")
    void shouldIgnoreTheTradesBeforeItsFill() {
        other("high", bid(1).limit(115));
        bracket(10);

        assertThat(other("s", ask(11).market())).endsWith("triggered profit by a fill; triggered loss by a fill");
    }

    @Test
    @Rule("TPS-5")
    void shouldRefuseExitsThatDoNotFit() {
        final OrderLeg entry = leg("entry", Side.BUY).quantity(5).limit(100);
        for (final OrderLeg exit : new OrderLeg[] {leg("x", Side.BUY).stop(110), leg("x", Side.SELL).limit(110),
            leg("x", Side.SELL).stop(90).quantity(4)}) {
            assertThat(told(ME, new NewOrderList().bracket(entry, exit))).isEqualTo("INVALID_COMBINATION");
        }
        assertThat(told(ME, new NewOrderList().bracket(entry, leg("x", Side.SELL).stop(95),
            leg("y", Side.SELL).stop(90)))).isEqualTo("INVALID_COMBINATION");
    }

    @Test
    @Rule("TPS-6")
    void shouldParkItsRemainderAgainUntilTheNextPrice() {
        buy(5, 100);
        mine("loss", whole().stop(90));

        assertThat(reach(90, 2)).endsWith("triggered loss by 90; loss+bid 2@90; loss now 3@market");
        assertThat(reach(91, 0)).isEqualTo("s+bid 1@91");
        buy(1, 95);
        assertThat(reach(89, 9)).endsWith("loss now 4@market; triggered loss by 89; loss+bid 4@89");
    }

    @Test
    @Rule("TPS-6")
    void shouldNotWalkThroughTheExecutionBandOnItsOwnTrades() {
        buy(5, 100);
        operator(new ChangeInstrumentRules().assets(0, 2).bands(0, 500));
        mine("loss", whole().stop(99));
        other("near", bid(1).limit(96));
        other("far", bid(9).limit(92));

        assertThat(reach(99, 0)).endsWith("triggered loss by 99; loss+near 1@96; loss now 4@market");
    }

    @Test
    @Rule("TPS-6")
    void shouldParkAgainWhatAnAuctionOrAStateDoesNotLetItFill() {
        buy(5, 100);
        mine("loss", whole().stop(95));
        move(InstrumentState.OPENING_AUCTION);
        other("b", bid(2).limit(95));
        other("s", ask(1).limit(95));
        assertThat(move(InstrumentState.CONTINUOUS)).endsWith("b+loss 2@95; loss now 3@market");
        cancel(OTHER, "s");
        move(InstrumentState.LIMIT_ONLY);

        assertThat(reach(95, 9)).endsWith("triggered loss by 95; loss now 3@market");
        move(InstrumentState.CONTINUOUS);
        assertThat(other("s", ask(1).market())).endsWith("triggered loss by 95; loss+bid 3@95");
    }

    @Test
    @Rule("TPS-1")
    void shouldRejectATieBeforeVersion8AndTieToAnOlderPositionAfterwards() {
        openAt(7);
        buy(5, 100);
        assertThat(mine("x", whole().stop(90))).isEqualTo("INVALID_FIELD");
        assertThat(bracket(1)).isEqualTo("INVALID_FIELD");
        assertThat(mine("x", ask(5).stop(90).tiedToPosition())).isEqualTo("INVALID_FIELD");
        mine("old", ask(5).stop(90).reduceOnly());
        exchange.upgradeTo(8);
        mine("new", ask(5).stop(90).tiedToPosition());

        assertThat(sell(5, 100)).isEqualTo("sell+b 5@100; new POSITION_CLOSED");
    }

    @Test
    @Rule({"TPS-6", "TPS-7"})
    void shouldLetAnyReduceOnlyStopWaitForBidsInItsTurn() {
        openAt(9);
        buy(5, 100);
        mine("second", ask(2).stop(80).reduceOnly());
        mine("first", ask(2).stop(90).reduceOnly());
        mine("late", ask(1).stop(70).reduceOnly());
        assertThat(reach(80, 0)).endsWith("first now 2@market; triggered second by 80; second now 2@market");

        assertThat(reach(79, 0)).as("nothing to trade with").isEqualTo("s+bid 1@79");
        assertThat(reach(70, 4)).isEqualTo("s+bid 1@70; triggered first by 70; first+bid 2@70;"
            + " triggered second by 70; second+bid 2@70; triggered late by 70; late now 1@market");
    }

    @Test
    @Rule("TPS-7")
    void shouldLetAWaitingStopRestIfThePriceHasRecovered() {
        openAt(9);
        buy(5, 100);
        mine("loss", ask(5).stop(90).reduceOnly());
        reach(90, 0);

        assertThat(reach(91, 9)).isEqualTo("s+bid 1@91");
        cancel(OTHER, "bid");
        assertThat(reach(90, 5)).endsWith("triggered loss by 90; loss+bid 5@90");
    }
}
