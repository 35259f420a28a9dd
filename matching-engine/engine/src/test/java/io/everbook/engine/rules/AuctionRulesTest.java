package io.everbook.engine.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.ScheduleInstrumentState;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.engine.reference.Exchange;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static io.everbook.engine.reference.Exchange.INSTRUMENT;
import static io.everbook.engine.reference.Exchange.OPERATOR;
import static io.everbook.engine.rules.Special.buy;
import static io.everbook.engine.rules.Special.sell;
import static io.everbook.protocol.InstrumentState.CLOSED;
import static io.everbook.protocol.InstrumentState.CLOSING_AUCTION;
import static io.everbook.protocol.InstrumentState.CONTINUOUS;
import static io.everbook.protocol.InstrumentState.OPENING_AUCTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Calls and their uncross, one step of the price's choice after the other.
 */
class AuctionRulesTest extends Scenario {
    private static final long SECOND = 1_000_000_000L;

    private String uncross() {
        return state(CONTINUOUS).get(1);
    }

    @Test
    @Rule("AUC-1")
    void shouldTradeTheMost() {
        state(OPENING_AUCTION);
        buys(21, 1, 100, 110);
        buys(21, 2, 100, 105);
        sells(31, 3, 150, 105);
        sells(31, 4, 100, 110);
        assertThat(uncross()).isEqualTo("1 Uncrossed 150 at 105, imbalance 50");
    }

    @Test
    @Rule("AUC-1")
    void shouldLeaveTheLeastWhereAsMuchTrades() {
        state(OPENING_AUCTION);
        buys(21, 1, 100, 110);
        buys(21, 2, 20, 105);
        sells(31, 3, 100, 105);
        sells(31, 4, 50, 110);
        assertThat(uncross()).isEqualTo("1 Uncrossed 100 at 105, imbalance 20");
        cancelAll();
        state(OPENING_AUCTION);
        buys(21, 5, 100, 110);
        buys(21, 6, 60, 105);
        sells(31, 7, 100, 105);
        sells(31, 8, 20, 110);
        assertThat(uncross()).isEqualTo("1 Uncrossed 100 at 110, imbalance -20");
    }

    private void cancelAll() {
        send(21, new MassCancel());
        send(31, new MassCancel());
    }

    @Test
    @Rule("AUC-1")
    void shouldGiveTheHighestPriceToBuyersWhoAreLeftAndTheLowestToSellers() {
        state(OPENING_AUCTION);
        buys(21, 1, 100, 120);
        sells(31, 2, 40, 100);
        assertThat(uncross()).isEqualTo("1 Uncrossed 40 at 120, imbalance 60");
        state(OPENING_AUCTION);
        sells(31, 3, 100, 110);
        assertThat(uncross()).isEqualTo("1 Uncrossed 60 at 110, imbalance -40");
    }

    @Test
    @Rule("AUC-1")
    void shouldChooseWhatIsNearestToTheReference() {
        rules(new Market().staticPrice(112));
        state(OPENING_AUCTION);
        buys(21, 1, 40, 120);
        sells(31, 2, 40, 100);
        assertThat(uncross()).isEqualTo("1 Uncrossed 40 at 110, imbalance 0");
        state(OPENING_AUCTION);
        buys(21, 3, 40, 105);
        sells(31, 4, 40, 90);
        assertThat(uncross()).isEqualTo("1 Uncrossed 40 at 105, imbalance 0");
    }

    @Test
    @Rule("AUC-1")
    void shouldTakeTheLowestWithoutAReference() {
        state(OPENING_AUCTION);
        buys(21, 1, 40, 120);
        sells(31, 2, 40, 100);
        assertThat(uncross()).isEqualTo("1 Uncrossed 40 at 100, imbalance 0");
    }

    @Test
    @Rule("AUC-1")
    void shouldTradeMarketOrdersAloneAtTheReferenceOrNotAtAll() {
        state(OPENING_AUCTION);
        send(21, buy(1, 40));
        send(31, sell(2, 30));
        assertThat(state(CONTINUOUS)).containsExactly(
            "1 CONTINUOUS by OPERATOR", "1 Uncrossed 0 at no price, imbalance 0",
            "21 expired #0.1 BUY 40 at market, done 0, AUCTION_REMAINDER",
            "31 expired #1.1 SELL 30 at market, done 0, AUCTION_REMAINDER");
        rules(new Market().staticPrice(100));
        state(OPENING_AUCTION);
        send(21, buy(1, 40));
        send(31, sell(2, 30));
        assertThat(uncross()).isEqualTo("1 Uncrossed 30 at 100, imbalance 10");
    }

    @Test
    @Rule({"AUC-1", "AMD-1"})
    void shouldCountMarketOrdersAsTheyWereAmended() {
        rules(new Market().staticPrice(100));
        state(OPENING_AUCTION);
        send(21, buy(1, 40));
        send(31, sell(2, 100));
        assertThat(send(21, amend(1, 60))).first().isEqualTo(
            "21 amended #0.1 BUY 60 at market, leaves 60, priority lost");
        assertThat(send(31, amend(2, 80))).first().isEqualTo(
            "31 amended #1.1 SELL 80 at market, leaves 80, priority kept");
        assertThat(uncross()).isEqualTo("1 Uncrossed 60 at 100, imbalance -20");
    }

    private static AmendOrder amend(final int clientId, final long quantity) {
        return new AmendOrder().instrument(Exchange.INSTRUMENT).clientOrderId(0, clientId).quantity(quantity);
    }

    @Test
    @Rule("AUC-1")
    void shouldExtendACallWhosePriceIsOutsideTheBand() {
        state(OPENING_AUCTION);
        buys(21, 1, 20, 200);
        sells(31, 2, 20, 200);
        rules(new Market().staticPrice(100).entryBand(500).callNs(2_000_000_000L));
        assertThat(state(CONTINUOUS)).containsExactly("1 OPENING_AUCTION by BAND");
        send(Exchange.OPERATOR, CommandBytes.of(CommandBytes.SCHEDULE_INSTRUMENT_STATE, 0, Exchange.INSTRUMENT, 0)
            .putI64(48, 2_000).putU8(56, CONTINUOUS.value()));
        assertThat(time(2_000)).containsExactly("1 OPENING_AUCTION by BAND");
        assertThat(time(2_000_001_999L)).isEmpty();
        assertThat(time(2_000_002_000L)).containsExactly("1 OPENING_AUCTION by BAND");
    }

    @Test
    @Rule("AUC-5")
    void shouldCancelTheOrdersThatKeepThePriceOutsideTheBandAfterThreeExtensions() {
        exchange.upgradeTo(8);
        state(OPENING_AUCTION);
        buys(21, 1, 100, 200);
        sells(21, 2, 100, 200);
        buys(22, 3, 20, 100);
        sells(31, 4, 20, 100);
        rules(new Market().staticPrice(100).entryBand(500).callNs(2 * SECOND));
        send(22, buy(5, 20).stop(OrderType.STOP, 150));
        assertThat(state(CONTINUOUS)).containsExactly("1 OPENING_AUCTION by BAND");
        assertThat(time(1_000 + 2 * SECOND)).containsExactly("1 OPENING_AUCTION by BAND");
        assertThat(time(1_000 + 4 * SECOND)).containsExactly("1 OPENING_AUCTION by BAND");

        assertThat(time(1_000 + 6 * SECOND)).containsExactly(
            "21 cancelled #0.1 BUY 100 at 200, done 0, OUTSIDE_BAND, by command 0",
            "1 CONTINUOUS by SCHEDULED", "1 Uncrossed 20 at 100, imbalance 0",
            "22 executed #0.3 BUY 20 at 100, leaves 0, done 20, AUCTION, trade 1",
            "31 executed #0.4 SELL 20 at 100, leaves 0, done 20, AUCTION, trade 1");
    }

    @Test
    @Rule("AUC-5")
    void shouldCancelMarketOrdersOnlyIfThePriceStaysOutsideTheBandWithoutTheLimitOrders() {
        exchange.upgradeTo(8);
        state(CLOSING_AUCTION);
        sells(21, 1, 20, 50);
        buys(22, 2, 40, 60);
        send(31, sell(3, 20));
        rules(new Market().staticPrice(100).entryBand(500));
        state(CLOSED);
        assertThat(time(999 + 90 * SECOND)).containsExactly("1 CLOSING_AUCTION by BAND");

        assertThat(time(999 + 91 * SECOND)).containsExactly(
            "21 cancelled #0.1 SELL 20 at 50, done 0, OUTSIDE_BAND, by command 0",
            "31 cancelled #0.3 SELL 20 at market, done 0, OUTSIDE_BAND, by command 0",
            "1 CLOSED by SCHEDULED", "1 Uncrossed 0 at no price, imbalance 0");
    }

    @Test
    @Rule({"AUC-6", "BRK-1"})
    void shouldTradeForOneAuctionLengthAfterThreeAuctionsInARow() {
        exchange.upgradeTo(8);
        rules(new Market().breaker(500, 1, 3_600 * SECOND));
        trade(100);
        for (int auction = 1; auction <= 3; auction++) {
            assertThat(cross(100 + 100 * auction)).endsWith("1 OPENING_AUCTION by CIRCUIT_BREAKER");
            assertThat(time(999 + auction * 30 * SECOND)).isEmpty();
            assertThat(time(1_000 + auction * 30 * SECOND)).startsWith("1 CONTINUOUS by SCHEDULED");
        }

        time(999 + 120 * SECOND);
        sells(22, 1, 20, 500);
        assertThat(send(31, buy(2, 20).at(500).time(TimeInForce.FOK))).anyMatch(event -> event.contains("executed"));
        time(1_000 + 120 * SECOND);
        assertThat(cross(600)).endsWith("1 OPENING_AUCTION by CIRCUIT_BREAKER");
    }

    @ParameterizedTest
    @CsvSource({"breaker, true", "cascade, true", "operator, false", "halt, false"})
    @Rule("AUC-6")
    void shouldEndOnlyTheEnginesOwnAuctionsWhenLogicVersion8Begins(final String cause, final boolean ends) {
        exchange.upgradeTo(7);
        rules("breaker".equals(cause) ? new Market().breaker(500, 1, SECOND) : new Market().maxElections(1));
        trade(100);
        if ("operator".equals(cause)) {
            state(OPENING_AUCTION);
        } else {
            send(21, buy(1, 20).stop(OrderType.STOP_LIMIT, 105).at(60));
            send(21, buy(2, 20).stop(OrderType.STOP_LIMIT, 105).at(65));
            assertThat(cross(110)).anyMatch(event -> event.startsWith("1 OPENING_AUCTION"));
        }
        if ("halt".equals(cause)) {
            state(InstrumentState.HALTED);
        }
        assertThat(time(100 * SECOND)).isEmpty();

        exchange.upgradeTo(8);
        assertThat(time(130 * SECOND).contains("1 CONTINUOUS by SCHEDULED")).isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource({"8, CONTINUOUS, 5, true", "8, CONTINUOUS, 0, false", "8, HALTED, 5, false", "7, CONTINUOUS, 5, false"})
    @Rule("AUC-6")
    void shouldEndAnOperatorsInterruptionAfterTheAuctionLengthIfThatIsSet(
        final int version, final InstrumentState from, final long seconds, final boolean ends) {
        exchange.upgradeTo(version);
        rules(new Market().callNs(seconds * SECOND));
        state(from);
        state(OPENING_AUCTION);

        assertThat(time(999 + 5 * SECOND)).isEmpty();
        assertThat(time(1_000 + 60 * SECOND).contains("1 CONTINUOUS by SCHEDULED")).isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource({"8, 10, true", "8, 100, true", "8, 10, false", "8, 100, false", "7, 100, true"})
    @Rule("AUC-6")
    void shouldCloseOnScheduleDespiteTheCircuitBreaker(final int version, final long seconds, final boolean isEarlier) {
        exchange.upgradeTo(version);
        rules(new Market().breaker(500, 1, 3_600 * SECOND).callNs(30 * SECOND));
        trade(100);
        final Runnable schedule = () -> schedule(CLOSING_AUCTION, seconds);
        final Runnable trip = () -> assertThat(cross(200)).endsWith("1 OPENING_AUCTION by CIRCUIT_BREAKER");
        (isEarlier ? List.of(schedule, trip) : List.of(trip, schedule)).forEach(Runnable::run);

        assertThat(time(seconds * SECOND - 1).contains("1 CONTINUOUS by SCHEDULED")).isEqualTo(seconds > 30);
        assertThat(time(seconds * SECOND).contains("1 CLOSING_AUCTION by SCHEDULED")).isEqualTo(version == 8);
    }

    @ParameterizedTest
    @CsvSource({"CONTINUOUS, 1 CLOSING_AUCTION by SCHEDULED", "HALTED, ''"})
    @Rule("AUC-6")
    void shouldKeepAScheduledCloseOnlyIfTheOperatorJustMovesTheEnd(final InstrumentState next, final String later) {
        exchange.upgradeTo(8);
        rules(new Market().breaker(500, 1, 3_600 * SECOND));
        trade(100);
        schedule(CLOSING_AUCTION, 100);
        cross(200);
        schedule(next, 20);
        state(CONTINUOUS);

        assertThat(String.join("; ", time(100 * SECOND))).isEqualTo(later);
    }

    @Test
    @Rule("AUC-5")
    void shouldExtendAgainAfterAnOperatorsScheduleAndThenKeepAnOrderAtTheEdge() {
        exchange.upgradeTo(8);
        state(OPENING_AUCTION);
        cross(200);
        buys(21, 1, 20, 105);
        rules(new Market().staticPrice(100).entryBand(500).callNs(2 * SECOND));
        state(CONTINUOUS);
        schedule(CONTINUOUS, 100);

        assertThat(time(100 * SECOND)).containsExactly("1 OPENING_AUCTION by BAND");
        assertThat(time(106 * SECOND)).filteredOn(event -> event.contains("OUTSIDE_BAND"))
            .singleElement().asString().contains("BUY 20 at 200");
    }

    private void schedule(final InstrumentState next, final long seconds) {
        send(OPERATOR, new ScheduleInstrumentState().instrument(INSTRUMENT).state(next).atNs(seconds * SECOND));
    }

    private List<String> cross(final long price) {
        sells(22, 9_001, 20, price);
        return buys(31, 9_002, 20, price);
    }

    @Test
    @Rule("AUC-2")
    void shouldPairMarketOrdersFirstThenPricesThenTimeWithHiddenOrdersLast() {
        state(OPENING_AUCTION);
        send(21, buy(1, 20).at(100).showing(0));
        buys(21, 2, 20, 100);
        buys(21, 3, 20, 105);
        send(22, buy(4, 20).time(TimeInForce.AT_OPEN));
        sells(31, 5, 70, 100);
        assertThat(state(CONTINUOUS)).containsExactly(
            "1 CONTINUOUS by OPERATOR", "1 Uncrossed 70 at 100, imbalance 10",
            "22 executed #3.1 BUY 20 at 100, leaves 0, done 20, AUCTION, trade 1",
            "31 executed #4.1 SELL 20 at 100, leaves 50, done 20, AUCTION, trade 1",
            "21 executed #2.1 BUY 20 at 100, leaves 0, done 20, AUCTION, trade 2",
            "31 executed #4.1 SELL 20 at 100, leaves 30, done 40, AUCTION, trade 2",
            "21 executed #1.1 BUY 20 at 100, leaves 0, done 20, AUCTION, trade 3",
            "31 executed #4.1 SELL 20 at 100, leaves 10, done 60, AUCTION, trade 3",
            "21 executed #0.1 BUY 10 at 100, leaves 10, done 10, AUCTION, trade 4",
            "31 executed #4.1 SELL 10 at 100, leaves 0, done 70, AUCTION, trade 4");
    }

    @Test
    @Rule({"AUC-2", "TIF-1"})
    void shouldExpireWhatWasMeantForTheAuction() {
        state(CLOSING_AUCTION);
        send(21, sell(1, 20).at(90).time(TimeInForce.AT_CLOSE));
        send(21, sell(2, 20).at(95));
        send(21, sell(3, 20));
        send(21, buy(4, 20).at(80).time(TimeInForce.AT_CLOSE));
        assertThat(state(CLOSED)).containsExactly(
            "1 CLOSED by OPERATOR", "1 Uncrossed 20 at 80, imbalance 0",
            "21 executed #3.1 BUY 20 at 80, leaves 0, done 20, AUCTION, trade 1",
            "21 executed #2.1 SELL 20 at 80, leaves 0, done 20, AUCTION, trade 1",
            "21 expired #0.1 SELL 20 at 90, done 0, AUCTION_REMAINDER");
    }

    @Test
    @Rule({"AUC-2", "ICE-1"})
    void shouldFillAnIcebergByItsWholeQuantityInItsPlace() {
        state(OPENING_AUCTION);
        send(21, sell(1, 100).at(100).showing(20));
        sells(22, 2, 20, 100);
        buys(31, 3, 70, 100);
        assertThat(state(CONTINUOUS)).endsWith(
            "31 executed #2.1 BUY 70 at 100, leaves 0, done 70, AUCTION, trade 1",
            "21 executed #0.1 SELL 70 at 100, leaves 30, done 70, AUCTION, trade 1");
        assertThat(buys(31, 4, 40, 100)).endsWith(
            "21 executed #0.1 SELL 20 at 100, leaves 10, done 90, MAKER, trade 2",
            "21 shows #0.1 SELL 10 at 100 again",
            "31 executed #2.2 BUY 20 at 100, leaves 0, done 40, TAKER, trade 3",
            "22 executed #1.1 SELL 20 at 100, leaves 0, done 20, MAKER, trade 3");
    }

    @Test
    @Rule({"AUC-2", "ICE-1"})
    void shouldShowNoMoreOfAnIcebergThanTheAuctionLeaves() {
        state(OPENING_AUCTION);
        send(21, sell(1, 100).at(100).showing(40));
        buys(31, 2, 80, 100);
        state(CONTINUOUS);
        sells(22, 3, 20, 100);
        assertThat(buys(31, 4, 40, 100)).endsWith(
            "31 executed #2.1 BUY 20 at 100, leaves 20, done 20, TAKER, trade 2",
            "21 executed #0.1 SELL 20 at 100, leaves 0, done 100, MAKER, trade 2",
            "31 executed #2.1 BUY 20 at 100, leaves 0, done 40, TAKER, trade 3",
            "22 executed #1.2 SELL 20 at 100, leaves 0, done 20, MAKER, trade 3");
    }

    @Test
    @Rule({"AUC-3", "STP-1"})
    void shouldElectManyStopsInTheOrderOfTheirEntry() {
        final int stops = 20;
        for (int i = 0; i < stops; i++) {
            send(22, buy(i + 1, 20).stop(OrderType.STOP, 100 - 5 * (i % 3)));
        }
        rules(new Market().staticPrice(105));
        state(OPENING_AUCTION);
        buys(21, 31, 20, 105);
        sells(31, 32, 20, 100);
        assertThat(state(CONTINUOUS)).startsWith(IntStream.range(0, stops)
            .mapToObj(i -> "22 triggered #" + i + ".1 by 105").toArray(String[]::new));
    }

    @Test
    @Rule({"AUC-3", "STP-1"})
    void shouldElectStopsUntilThePriceFiresNone() {
        send(22, buy(1, 80).stop(OrderType.STOP, 105));
        send(22, buy(2, 20).stop(OrderType.STOP_LIMIT, 110).at(110));
        rules(new Market().staticPrice(105));
        state(OPENING_AUCTION);
        buys(21, 3, 20, 105);
        sells(31, 4, 20, 100);
        sells(31, 5, 40, 110);
        buys(21, 6, 20, 100);
        sells(31, 7, 20, 105);
        assertThat(state(CONTINUOUS)).containsExactly(
            "22 triggered #0.1 by 105", "22 triggered #1.1 by 110", "22 shows #1.1 BUY 20 at 110",
            "1 CONTINUOUS by OPERATOR", "1 Uncrossed 80 at 110, imbalance 20",
            "22 executed #0.1 BUY 20 at 110, leaves 60, done 20, AUCTION, trade 1",
            "31 executed #3.1 SELL 20 at 110, leaves 0, done 20, AUCTION, trade 1",
            "22 executed #0.1 BUY 20 at 110, leaves 40, done 40, AUCTION, trade 2",
            "31 executed #6.1 SELL 20 at 110, leaves 0, done 20, AUCTION, trade 2",
            "22 executed #0.1 BUY 40 at 110, leaves 0, done 80, AUCTION, trade 3",
            "31 executed #4.1 SELL 40 at 110, leaves 0, done 40, AUCTION, trade 3");
    }

    @Test
    @Rule("AUC-3")
    void shouldTellTheIndicativePriceAtItsInterval() {
        rules(new Market().indicativeIntervalNs(1_000));
        state(OPENING_AUCTION);
        buys(21, 1, 40, 105);
        assertThat(time(1_999)).isEmpty();
        assertThat(time(2_000)).containsExactly("1 IndicativePrice 0 at no price, imbalance 0");
        sells(31, 2, 20, 100);
        assertThat(time(3_500)).containsExactly("1 IndicativePrice 20 at 105, imbalance 20");
        assertThat(time(4_499)).isEmpty();
        state(CONTINUOUS);
        assertThat(time(9_000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"130, 105, 110", "90, 105, 105", "90, 110, 110", "115, 120, 115"})
    @Rule("AUC-1")
    void shouldTradeTheMostBeyond63Bits(final long reference, final long secondOffer, final long price) {
        exchange.changeToNewestRules();
        collectBeyond63Bits(reference, secondOffer);

        assertThat(uncross()).isEqualTo("1 Uncrossed " + Long.MAX_VALUE + " at " + price + ", imbalance 0");
    }

    @RepeatedTest(value = 40, name = "seed {currentRepetition}")
    @Rule("AUC-1")
    void shouldTradeTheMostOfAnyBookBeyond63Bits(final RepetitionInfo repetition) {
        final SplittableRandom random = new SplittableRandom(repetition.getCurrentRepetition());
        final int[] bids = random.ints(random.nextInt(5), 19, 26).map(ticks -> ticks * 5).toArray();
        final int[] offers = random.ints(random.nextInt(5), 19, 26).map(ticks -> ticks * 5).toArray();
        final int reference = random.nextInt(18, 27) * 5;
        exchange.changeToNewestRules();
        collectMarketOrdersBeyond63Bits(reference);
        IntStream.range(0, bids.length).forEach(i -> buys(21, 10 + i, 10, bids[i]));
        IntStream.range(0, offers.length).forEach(i -> sells(31, 10 + i, 15, offers[i]));
        final Comparator<Integer> byVolume = Comparator.comparingLong(price -> Math.min(
            10 * IntStream.of(bids).filter(bid -> bid >= price).count(),
            15 * IntStream.of(offers).filter(offer -> offer <= price).count()));
        final int best = IntStream.rangeClosed(90, 130).boxed()
            .max(byVolume.thenComparingInt(price -> -Math.abs(price - reference))).orElseThrow();

        assertThat(uncross()).as("bids %s, offers %s", Arrays.toString(bids), Arrays.toString(offers))
            .contains(" at " + best + ",");
    }

    /** Journals of older rules must replay as they were written. */
    @Test
    @Rule("AUC-1")
    void shouldLeaveSuchACallCrossedBeforeLogicVersion3() {
        collectBeyond63Bits(130, 105);

        assertThatThrownBy(this::uncross).hasMessageContaining("crossed or locked");
    }

    private void collectBeyond63Bits(final long reference, final long secondOffer) {
        collectMarketOrdersBeyond63Bits(reference);
        buys(21, 1, 10, 120);
        buys(21, 2, 10, 120);
        buys(21, 3, 20, 110);
        sells(31, 5, 20, 100);
        sells(31, 6, 20, secondOffer);
    }

    /** And two orders that never trade, between which the price is looked for. */
    private void collectMarketOrdersBeyond63Bits(final long reference) {
        send(OPERATOR, new ChangeInstrument().instrument(INSTRUMENT).tickSize(5).lotSize(1)
            .priceRange(5, 1_000).quantityRange(1, Long.MAX_VALUE));
        rules(new Market().staticPrice(reference));
        state(OPENING_AUCTION);
        for (int i = 0; i < 4; i++) {
            send(22, new NewOrder().instrument(INSTRUMENT).clientOrderId(9, i).market().timeInForce(TimeInForce.GTC)
                .side(i < 2 ? Side.BUY : Side.SELL).quantity(Long.MAX_VALUE / 2 + 1));
        }
        buys(21, 4, 20, 90);
        sells(31, 7, 20, 130);
    }

    @Test
    @Rule("AUC-1")
    void shouldSumUpAnyNumberOfPrices() {
        for (final int prices : new int[] {63, 64, 65, 130}) {
            state(OPENING_AUCTION);
            for (int price = 1; price <= prices; price++) {
                buys(21, price, 20, 45 + 5 * price);
            }
            sells(31, 1, 20 * prices, 50);
            assertThat(uncross()).isEqualTo("1 Uncrossed " + 20 * prices + " at 50, imbalance 0");
        }
    }

    @Test
    @Rule({"AUC-2", "BND-1"})
    void shouldMakeItsPriceTheReference() {
        rules(new Market().staticPrice(100).entryBand(1_000));
        state(OPENING_AUCTION);
        buys(21, 1, 20, 110);
        sells(31, 2, 20, 110);
        assertThat(uncross()).isEqualTo("1 Uncrossed 20 at 110, imbalance 0");
        assertThat(buys(21, 3, 20, 120)).hasSize(1).first().asString().contains("accepted");
        assertThat(buys(21, 4, 20, 125)).hasSize(1).first().asString().endsWith("PRICE_OUTSIDE_BAND");
    }
}
