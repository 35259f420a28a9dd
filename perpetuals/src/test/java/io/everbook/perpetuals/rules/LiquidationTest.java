package io.everbook.perpetuals.rules;

import io.everbook.api.BustTrade;
import io.everbook.api.CloseAccount;
import io.everbook.api.RemoveInstrument;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.Deleveraged;
import io.everbook.perpetuals.PerpetualEvent.FinallySettled;
import io.everbook.perpetuals.PerpetualEvent.InsuranceSettled;
import io.everbook.perpetuals.PerpetualEvent.LiquidationTraded;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class LiquidationTest extends Venue {
    @Test
    @Rule({"LIQ-1", "LIQ-2", "LIQ-3"})
    void shouldCancelAllOrdersAndRetryEachSecondWhileTheBookIsEmpty() {
        list(ETH);
        open(ALICE, 1_000, 10);
        rest(ALICE, -1, 2_000);
        trader(exchange.order(ALICE, ETH, 1, 0).stop(2_000).triggerOn(StopTrigger.MARK));
        assertThat(position(ALICE).liquidationPrice()).isEqualTo(947);
        assertThat(ends(mark(948))).isEmpty();

        assertThat(ends(mark(947))).startsWith(EndReason.LIQUIDATION, EndReason.LIQUIDATION).hasSize(3);

        rest(MAKER, 10, 947);
        assertThat(exchange.advanceMs(999)).isEmpty();
        assertThat(all(LiquidationTraded.class, exchange.advanceMs(1)))
            .containsExactly(new LiquidationTraded(BTC, 2, 947, -10, false));
    }

    @Test
    @Rule({"LIQ-3", "LIQ-4"})
    void shouldStopAfterASliceThatMakesTheUnitSafe() {
        change(settings().sliceAbove(5_000).slice(250_000));
        open(ALICE, 1_000, 10);
        rest(MAKER, 10, 940);

        assertThat(all(InsuranceSettled.class, mark(940)))
            .containsExactly(new InsuranceSettled(ALICE, BTC, 43, 777, 2));

        assertThat(exchange.advanceMs(1_000)).isEmpty();
        assertThat(position(ALICE).size()).isEqualTo(7);
    }

    @Test
    @Rule("LIQ-2")
    void shouldSpreadALiquidationOfManyFillsOverRecords() {
        open(ALICE, 250_000, 2_500);
        IntStream.range(0, 2_500).forEach(i -> rest(MAKER, 1, 900));
        report(0, BTC, 900, 0);

        assertThat(Stream.generate(exchange::tick).limit(3).map(events -> all(LiquidationTraded.class, events).size()))
            .containsExactly(1_000, 1_000, 500);
    }

    @Test
    @Rule("LIQ-3")
    void shouldEndALiquidationWhenTheMarkRecoversBetweenTwoRecords() {
        open(ALICE, 250_000, 2_500);
        IntStream.range(0, 2_500).forEach(i -> rest(MAKER, 1, 900));
        report(0, BTC, 900, 0);

        mark(1_000);

        assertThat(position(ALICE).size()).isEqualTo(1_500);
    }

    @Test
    @Rule({"LIQ-5", "ADL-1", "ADL-4"})
    void shouldDeleverageWhatTheFundsHourlyLimitLeavesAndSpareTheCrossUnit() {
        change(settings().fundLimit(305));
        exchange.fund(10_000);
        account(ALICE, 5_000);
        isolate(ALICE);
        exchange.trade(ALICE, MAKER, BTC, 10, 1_000);

        final List<Event> events = mark(800);

        assertThat(all(InsuranceSettled.class, events)).map(InsuranceSettled::toFund).containsExactly(-305L, 5L);
        assertThat(all(Deleveraged.class, events)).containsExactly(
            new Deleveraged(MAKER, BTC, 2, 870, 10, false), new Deleveraged(ALICE, BTC, 2, 870, -10, true));
        assertThat(balance(ALICE)).isEqualTo(4_000);
    }

    @Test
    @Rule({"FIN-1", "ADL-4"})
    void shouldSettleAllPositionsAndLeaveNoMoneyBehind() {
        IntStream.range(100, 400).forEach(account -> open(account, 1_000, account % 2 == 0 ? 3 : -2));
        account(ALICE, 1_000);
        account(BOB, 1_000);
        isolate(ALICE);
        isolate(BOB);
        exchange.trade(ALICE, MAKER, BTC, 10, 1_000);
        rest(BOB, 1, 500);
        assertThat(tryOperator(PerpetualCommands.settleFinally(BTC, 800))).isEqualTo(Reason.WRONG_STATE);
        state(InstrumentState.CLOSED);

        operator(PerpetualCommands.settleFinally(BTC, 800));
        assertThat(tryOperator(new RemoveInstrument().instrument(BTC))).isEqualTo(Reason.OPEN_POSITIONS);
        exchange.restart();
        assertThat(all(FinallySettled.class, exchange.advanceMs(0))).containsExactly(new FinallySettled(BTC, 800));
        assertThat(tryOperator(new BustTrade().instrument(BTC).bust(1))).isEqualTo(Reason.WRONG_STATE);
        state(InstrumentState.OPENING_AUCTION);
        state(InstrumentState.CONTINUOUS);
        assertThat(exchange.engine().venue().instrument(BTC).state()).isEqualTo(InstrumentState.OPENING_AUCTION);
        operator(new RemoveInstrument().instrument(BTC));
        assertThat(tryOperator(new CloseAccount().account(ALICE))).isEqualTo(Reason.ACCOUNT_NOT_EMPTY);
        exchange.fund(1_001);
        exchange.advanceMs(1_000);

        assertThat(Stream.of(100, 101, BOB, -100, -101, -102, -103).map(this::balance))
            .containsExactly(400L, 1_400L, 1_000L, 1L, 0L, 0L, 0L);
        assertThat(withdraw(BOB, 1_000)).isEqualTo(Reason.NONE);
        assertThat(view().markets()).isEmpty();
        assertThat(exchange.advanceMs(2 * HOUR_MS)).isEmpty();
    }
}
