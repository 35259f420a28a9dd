package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.DefineInstrument;
import io.everbook.api.MassCancel;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.PegPrice;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pegged orders that follow the market.
 */
class PegRulesTest extends Venue {
    private static NewSpecialOrder follows(final NewSpecialOrder order, final PegPrice price, final long offset) {
        return order.pegged(price, offset).following();
    }

    private String reprice(final String name, final long price) {
        return told(OTHER, new AmendOrder().clientOrderId(name).price(price));
    }

    @Test
    @Rule("PEG-2")
    void shouldFollowTheBestBidAsInEuronextsExample() {
        other("A", bid(200).limit(1_050));
        mine("P1", follows(bid(150), PegPrice.PRIMARY, 0));
        mine("P2", follows(bid(70), PegPrice.PRIMARY, 0));
        assertThat(other("C", ask(130).limit(1_090))).isEmpty();

        assertThat(other("E", bid(200).limit(1_080))).isEqualTo("P1 now 150@1080; P2 now 70@1080");
        assertThat(other("G", ask(250).limit(1_080)))
            .isEqualTo("G+E 200@1080; G+P1 50@1080; P1 now 100@1050; P2 now 70@1050");
        assertThat(cancel(OTHER, "A")).isEqualTo("A REQUESTED; P1 NO_REFERENCE; P2 NO_REFERENCE");
    }

    @Test
    @Rule("PEG-2")
    void shouldFollowNeitherItselfNorWhatIsHiddenNorBeyondItsLimit() {
        other("A", ask(1).limit(110));
        mine("P", follows(ask(5), PegPrice.PRIMARY, -1).pegLimit(105));

        assertThat(other("H", ask(1).limit(107).hidden())).isEmpty();
        assertThat(reprice("A", 100)).isEqualTo("A now 1@100; P now 5@105");
        assertThat(reprice("A", 101)).isEqualTo("A now 1@101");
        assertThat(reprice("A", 120)).isEqualTo("A now 1@120; P now 5@119");
        assertThat(told(ME, new AmendOrder().clientOrderId("P").price(118))).isEqualTo("INVALID_COMBINATION");
    }

    @Test
    @Rule("PEG-2")
    void shouldMeetAtTheNewMiddleAndNotAtTheOld() {
        other("A", bid(1).limit(100));
        assertThat(mine("B", follows(bid(5), PegPrice.MID, 0))).isEqualTo("NO_REFERENCE");
        other("Z", ask(1).limit(105));
        mine("B", follows(bid(5), PegPrice.MID, 0));
        assertThat(other("S", follows(ask(5), PegPrice.MID, 0))).isEmpty();

        assertThat(reprice("Z", 111)).isEqualTo("Z now 1@111; S now 5@106; B now 5@105");
        assertThat(reprice("Z", 120)).isEqualTo("Z now 1@120; S now 5@110; B now 5@110; B+S 5@110");
    }

    @Test
    @Rule("PEG-2")
    void shouldStopBeforeTheOppositeSideWhereItMayNotTrade() {
        other("A", bid(1).limit(100));
        other("Z", ask(1).limit(110));
        mine("P", follows(bid(5), PegPrice.PRIMARY, 5).postOnly());

        assertThat(reprice("A", 108)).isEqualTo("A now 1@108; P now 5@109");
    }

    @Test
    @Rule("PEG-2")
    void shouldChaseAMarketThatItMovesItselfForEightRounds() {
        IntStream.range(0, 12).forEach(i -> other("a" + i, ask(1).limit(100 + 10 * i)));

        assertThat(mine("P", follows(bid(20), PegPrice.MARKET, 0))).endsWith("P+a7 1@170; P now 12@179");
        assertThat(time(2_000)).isEmpty();
    }

    @Test
    @Rule("PEG-2")
    void shouldAllTradeInOneRoundWhileTheMarketStands() {
        other("A", bid(1).limit(100));
        other("Z", ask(99).limit(110));
        IntStream.range(0, 10).forEach(i -> mine("P" + i, follows(bid(1), PegPrice.PRIMARY, 5)));
        assertThat(reprice("A", 105)).endsWith("P9+Z 1@110");
    }

    @Test
    @Rule("PEG-2")
    void shouldNotFollowAMarketThatAnotherHasMovedMeanwhile() {
        other("A", bid(1).limit(100));
        other("Z", ask(1).limit(110));
        other("Y", ask(1).limit(130));
        mine("P", follows(bid(1), PegPrice.PRIMARY, 5));
        mine("Q", follows(bid(1), PegPrice.MID, 0));
        assertThat(reprice("A", 106)).endsWith("P+Z 1@110; Q now 1@118");
    }

    /** Twice, so that once no snapshot falls into the call. */
    @Test
    @Rule("PEG-2")
    void shouldLookAgainAfterACallThatLeftTheMarketAsItWas() {
        other("A", bid(1).limit(100));
        mine("P", follows(bid(5), PegPrice.PRIMARY, 5).postOnly());
        for (final long best : List.of(110L, 120L)) {
            other("H", ask(1).limit(best + 2).hidden());
            assertThat(reprice("A", best)).endsWith("P now 5@" + (best + 1));
            assertThat(cancel(OTHER, "H")).isEqualTo("H REQUESTED");
            move(InstrumentState.OPENING_AUCTION);
            assertThat(move(InstrumentState.CONTINUOUS)).endsWith("P now 5@" + (best + 5));
        }
    }

    @Test
    @Rule("PEG-2")
    void shouldWaitForTheEndOfACall() {
        other("A", bid(1).limit(100));
        mine("P", follows(bid(5), PegPrice.PRIMARY, 0));
        move(InstrumentState.OPENING_AUCTION);

        assertThat(reprice("A", 101)).isEqualTo("A now 1@101");
        assertThat(move(InstrumentState.CONTINUOUS)).endsWith("P now 5@101");
    }

    @Test
    @Rule("PEG-2")
    void shouldFollowAnExpiryBeforeTheCommandThatBringsIt() {
        other("A", bid(1).limit(90));
        other("G", bid(1).limit(100).goodTill(1_500));
        mine("P", follows(bid(5), PegPrice.PRIMARY, 0));
        exchange.at(2_000);

        assertThat(other("s", ask(1).limit(100))).isEqualTo("G GOOD_TILL_DATE; P now 5@90");
    }

    @Test
    @Rule("PEG-2")
    void shouldMoveInTheOrderOfPriority() {
        other("A", bid(1).limit(100));
        Stream.of("P", "Q", "R").forEach(name -> mine(name, follows(bid(5), PegPrice.PRIMARY, 0)));
        told(ME, new AmendOrder().clientOrderId("Q").quantity(6));

        assertThat(reprice("A", 99)).isEqualTo("A now 1@99; P now 5@99; R now 5@99; Q now 6@99");
    }

    @Test
    @Rule("PEG-2")
    void shouldFollowAMassCancelInstrumentByInstrument() {
        for (final int id : List.of(9, 8, 10)) {
            send(Exchange.OPERATOR, new DefineInstrument().instrument(id).tickSize(1).lotSize(1));
            send(ME, bid(1).instrument(id).clientOrderId("stays" + id).limit(id));
            send(OTHER, bid(1).instrument(id).clientOrderId("goes" + id).limit(100));
            send(ME, follows(bid(5), PegPrice.PRIMARY, 0).instrument(id).clientOrderId("P" + id));
        }
        assertThat(shortly(send(OTHER, new MassCancel()))).containsSubsequence("now 5@8", "now 5@9", "now 5@10");
    }

    @Test
    @Rule("PEG-2")
    void shouldEndWhereItsPriceLeavesTheRange() {
        filters(5, 1, 50, 500);
        other("A", bid(1).limit(100));
        mine("P", follows(bid(5), PegPrice.PRIMARY, -7));

        assertThat(reprice("A", 60)).isEqualTo("A now 1@60; P now 5@50");
        assertThat(reprice("A", 55)).isEqualTo("A now 1@55; P NO_REFERENCE");
    }

    @Test
    @Rule("PEG-2")
    @Tag(Suite.MEDIUM)
    void shouldBeAThousandAtMost() {
        other("A", bid(1).limit(100));
        IntStream.range(0, 1_000).forEach(i -> mine("P" + i, follows(bid(1), PegPrice.PRIMARY, 0)));

        assertThat(mine("more", follows(bid(1), PegPrice.PRIMARY, 0))).isEqualTo("TOO_MANY");
        assertThat(reprice("A", 101)).endsWith("P999 now 1@101");
    }
}
