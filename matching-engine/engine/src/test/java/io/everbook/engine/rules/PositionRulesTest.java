package io.everbook.engine.rules;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.NewOrderList;
import io.everbook.api.OrderLeg;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Positions, and orders that may only reduce them.
 */
class PositionRulesTest extends Venue {
    @BeforeEach
    void buy134() {
        openVenue(Limits.ORDINARY.withPositions());
        assertThat(mine("b", bid(134).limit(100))).isEqualTo("RISK_REFUSED");
        operator(new ChangeInstrumentRules().assets(0, 2));
        assertThat(mine("s", ask(1).limit(100).reduceOnly())).isEqualTo("WOULD_NOT_REDUCE");
        other("s", ask(134).limit(100));
        mine("b", bid(134).limit(100));
    }

    /** As reported against BYTEX (26) and NautilusTrader (4264). */
    @Test
    @Rule({"RED-1", "RSK-5"})
    void shouldShrinkWithAPositionThatAnotherOrderReduces() {
        mine("exit", ask(134).limit(110).reduceOnly());
        other("b", bid(67).limit(100));

        assertThat(mine("part", ask(67).limit(100))).isEqualTo("part+b 67@100; exit now 67@110");
        assertThat(other("b", bid(134).limit(110))).isEqualTo("b+exit 67@110");
        assertThat(operator(new AdjustBalance().account(ME).asset(2).deposit(1))).isEqualTo("balance 671, reserved 0");
    }

    @Test
    @Rule("RED-1")
    void shouldBeCutBeforeItRuns() {
        other("b", bid(500).limit(100));

        assertThat(mine("up", bid(1).limit(90).reduceOnly())).isEqualTo("WOULD_NOT_REDUCE");
        assertThat(mine("all", ask(135).limit(100).timeInForce(TimeInForce.FOK).reduceOnly()))
            .isEqualTo("WOULD_NOT_REDUCE");
        assertThat(mine("x", ask(200).market().minQuantity(134).reduceOnly()))
            .isEqualTo("x now 134@market; x+b 134@100");
    }

    @Test
    @Rule("RED-1")
    void shouldMakeWayForWhatTradesSooner() {
        mine("far", ask(34).limit(120).reduceOnly());
        assertThat(mine("behind", ask(500).limit(121))).isEmpty();
        assertThat(mine("first", ask(100).limit(110).reduceOnly().iceberg(95))).isEmpty();

        assertThat(mine("second", ask(100).limit(110).reduceOnly()))
            .isEqualTo("second now 34@110; far WOULD_NOT_REDUCE");
        assertThat(mine("plain", ask(44).limit(110))).isEqualTo("first now 90@110; second WOULD_NOT_REDUCE");
        assertThat(other("b", bid(135).limit(120).timeInForce(TimeInForce.FOK))).isEqualTo("b FILL_OR_KILL");
        assertThat(other("b", bid(134).market())).isEqualTo("b+first 90@110; b+plain 44@110");
    }

    @Test
    @Rule("RED-1")
    void shouldKeepToItsPositionInACall() {
        move(InstrumentState.OPENING_AUCTION);
        other("low", bid(100).limit(100).reduceOnly());
        assertThat(other("high", bid(50).limit(101).reduceOnly())).isEqualTo("low now 84@100");
        assertThat(other("any", bid(90).market())).isEqualTo("high now 44@101; low WOULD_NOT_REDUCE");
        mine("s", ask(500).limit(100));

        assertThat(move(InstrumentState.CONTINUOUS)).endsWith("any+s 90@100; high+s 44@100");
    }

    @Test
    @Rule("RED-1")
    void shouldJudgeAStopWhenItIsElected() {
        assertThat(mine("wrong", bid(5).stop(101).reduceOnly())).isEmpty();
        told(ME, new NewOrderList().oco(leg("profit").limit(120), leg("loss").stopLimit(90, 95)), "profit", "loss");

        assertThat(print(101)).endsWith("triggered wrong by 101; wrong WOULD_NOT_REDUCE");
        assertThat(print(90)).endsWith("triggered loss by 90; profit CONTINGENCY; loss now 134@95");
    }

    private static OrderLeg leg(final String name) {
        return new OrderLeg().clientOrderId(name).side(Side.SELL).quantity(200).reduceOnly(true);
    }

    @Test
    @Rule({"RED-1", "BST-1"})
    void shouldEndWithABustedPositionAccountByAccount() {
        other("short", bid(5).limit(90).reduceOnly());
        mine("long", ask(5).limit(110).reduceOnly());

        assertThat(operator(new BustTrade().bust(1))).endsWith("long WOULD_NOT_REDUCE; short WOULD_NOT_REDUCE");
    }

    @Test
    @Rule("RED-1")
    void shouldKeepToWholeLots() {
        filters(1, 10, 1, 1_000);

        assertThat(mine("x", ask(200).limit(110).reduceOnly())).isEqualTo("x now 130@110");
    }

    @Test
    @Rule("RED-1")
    void shouldBeAHundredAtMost() {
        IntStream.range(0, 100).forEach(i -> assertThat(mine("x" + i, ask(1).limit(110).reduceOnly())).isEmpty());

        assertThat(mine("more", ask(1).limit(110).reduceOnly())).isEqualTo("TOO_MANY_OPEN_ORDERS");
        cancel(ME, "x7");
        assertThat(mine("more", ask(1).limit(110).reduceOnly())).isEmpty();
    }

    @Test
    @Rule("RED-1")
    void shouldBeRefusedWithoutPositions() {
        openVenue();

        assertThat(mine("x", ask(1).stop(90).reduceOnly())).isEqualTo("WOULD_NOT_REDUCE");
    }
}
