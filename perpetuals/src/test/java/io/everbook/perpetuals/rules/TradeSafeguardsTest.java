package io.everbook.perpetuals.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.MassCancel;
import io.everbook.api.RaiseLimits;
import io.everbook.api.SetFees;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What logic version 8 changes for orders, trades and prices. The first column is the version. */
class TradeSafeguardsTest extends UpgradedVenue {
    @ParameterizedTest
    @CsvSource({"7, 0, 8990", "8, 10, 0"})
    @Rule("MGN-8")
    void shouldRefuseAnAuctionTradeThatBankruptsAUnit(final int version, final long left, final long fundLoss) {
        use(version);
        account(ALICE, 1_000);
        account(BOB, 1_000);
        exchange.trade(ALICE, BOB, BTC, 10, 1_000);
        state(InstrumentState.OPENING_AUCTION);
        trader(order(ALICE, -10, 1).reduceOnly());
        trader(order(BOB, 10, 1).reduceOnly());
        state(InstrumentState.CONTINUOUS);
        exchange.advanceMs(2_000);

        assertThat(position(ALICE).size()).isEqualTo(left);
        assertThat(fundLoss()).isEqualTo(fundLoss);
    }

    @ParameterizedTest
    @CsvSource({"7, NONE, 1", "8, INSUFFICIENT_BALANCE, 1100"})
    @Rule({"MGN-4", "MGN-5"})
    void shouldTakeAnOffersMarginAtTheMarkIfThatIsHigher(final int version, final Reason amend, final long margin) {
        use(version);
        account(ALICE, 1_000);
        final long offer = rest(ALICE, -10, 1_000);

        assertThat(tryTrader(new AmendOrder().instrument(BTC).orderId(offer).price(1))).isEqualTo(amend);
        mark(1_100);
        assertThat(position(ALICE).initialMargin()).isEqualTo(margin);
    }

    @ParameterizedTest
    @CsvSource({"7, 460, 9", "8, 460, 10", "8, 899, 10", "8, 900, 9"})
    @Rule("MGN-7")
    void shouldNotLetAReducingTradeGiveAwayInitialMargin(final int version, final long price, final long left) {
        use(version);
        open(ALICE, 1_000, 10);
        rest(MAKER, 1, price);
        trader(order(ALICE, -1, price).reduceOnly());

        assertThat(position(ALICE).size()).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"7, NONE, -38", "8, POSITION_LIMIT, 0"})
    @Rule({"MGN-5", "MGN-7"})
    void shouldApplyTheTiersLeverageToOrdersThatReversedAPosition(
        final int version, final Reason bid, final long size) {
        use(version);
        change(settings().tier(20_000, 100_000, 5));
        trader(PerpetualCommands.setLeverage(MAKER, BTC, 5));
        open(ALICE, 10_000, 19);
        rest(ALICE, -38, 1_001);
        rest(MAKER, 19, 1_000);
        trader(order(ALICE, -19, 1_000).reduceOnly());

        assertThat(tryTrader(order(ALICE, 38, 1_000))).isEqualTo(bid);
        rest(MAKER, 38, 1_001);
        assertThat(position(ALICE).size()).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({"7, 2090", "8, 4180"})
    @Rule("MGN-4")
    void shouldApplyTheTiersLeverageToAPositionThatTheMarkHasMovedThere(final int version, final long margin) {
        use(version);
        change(settings().tier(20_000, 100_000, 5));
        open(ALICE, 10_000, 19);
        mark(1_100);

        assertThat(view().unit(ALICE, BTC).withdrawable()).isEqualTo(11_900 - margin);
    }

    @ParameterizedTest
    @CsvSource({"7, 9980, 9980, 9980", "8, 5949, 1909, 1010"})
    @Rule("MGN-9")
    void shouldReturnTheIsolatedMarginOfOrdersAsTheyShrinkAndEnd(
        final int version, final long amended, final long oneLeft, final long noneLeft) {
        use(version);
        operator(new SetFees().instrument(BTC).rates(1_000, 1_000));
        account(ALICE, 20_000);
        isolate(ALICE);
        exchange.trade(ALICE, MAKER, BTC, 10, 1_000);
        trader(PerpetualCommands.moveMargin(ALICE, BTC, 10));
        trader(order(ALICE, -10, 0).stop(500).triggerOn(StopTrigger.MARK).reduceOnly());
        final long small = rest(ALICE, 10, 900);
        final long large = rest(ALICE, 80, 1_000);

        trader(new AmendOrder().instrument(BTC).orderId(large).quantity(40));
        assertThat(position(ALICE).isolatedWallet()).isEqualTo(amended);
        trader(new CancelOrder().instrument(BTC).orderId(large));
        assertThat(position(ALICE).isolatedWallet()).isEqualTo(oneLeft);
        exchange.restart();
        trader(new CancelOrder().instrument(BTC).orderId(small));
        assertThat(position(ALICE).isolatedWallet()).isEqualTo(noneLeft);
    }

    @Test
    @Rule("MGN-9")
    void shouldKeepEnoughForTheRemainingOrderAndNeverMakeTheUnitUnsafe() {
        use(8);
        operator(new SetFees().instrument(BTC).rates(1_000, 1_000));
        account(ALICE, 20_000);
        isolate(ALICE);
        rest(ALICE, 10, 1_000);
        trader(new CancelOrder().instrument(BTC).orderId(rest(ALICE, 50, 990)));
        rest(MAKER, -10, 1_000);
        assertThat(position(ALICE).size()).isEqualTo(10);

        rest(ALICE, 50, 500);
        mark(800);
        trader(new MassCancel().account(ALICE));
        assertThat(view().unit(ALICE, BTC).equity()).isEqualTo(position(ALICE).maintenanceMargin());
    }

    @ParameterizedTest
    @CsvSource({"7, 100, 100", "8, 1000, 980"})
    @Rule("PRC-4")
    void shouldTakeAGivenMarkOnlyFromAQuorumAndNearTheIndex(final int version, final long ofOne, final long ofAll) {
        use(version);
        change(settings().markMode(MarkMode.GIVEN).quorum(3));
        report(1, BTC, 1_000, 0);
        report(2, BTC, 1_000, 100);
        assertThat(market().mark()).isEqualTo(ofOne);

        report(0, BTC, 1_000, 100);
        report(1, BTC, 1_000, 100);
        assertThat(market().mark()).isEqualTo(ofAll);
    }

    @ParameterizedTest
    @CsvSource({"7, 0", "8, 10"})
    @Rule("PRC-6")
    void shouldLiquidateNobodyForAShortSpikeOfAllSources(final int version, final long left) {
        use(version);
        open(ALICE, 2_000, 10);
        mark(100);
        exchange.advanceMs(5_000);
        mark(1_000);

        assertThat(position(ALICE).size()).isEqualTo(left);
        assertThat(market().priced()).isTrue();
    }

    /** The limit is a factor of 3.5, then 6 after 10 s, and 11 after 20 s. */
    @Test
    @Rule("PRC-6")
    void shouldHoldBackAFastIndexAndLetItCatchUpByItself() {
        use(8);
        open(ALICE, 50_000, 10);
        mark(300);
        mark(100);
        assertThat(market().index()).as("the two steps add up").isEqualTo(300);
        assertThat(tryTrader(order(ALICE, 1, 100))).isEqualTo(Reason.NO_REFERENCE);
        assertThat(withdraw(ALICE, 1)).isEqualTo(Reason.INSUFFICIENT_BALANCE);

        exchange.advanceMs(10_000);
        exchange.restart();
        exchange.advanceMs(9_999);
        assertThat(market().priced()).isFalse();
        exchange.advanceMs(1);
        assertThat(market().index()).isEqualTo(100);
        assertThat(withdraw(ALICE, 1)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldKeepTradingWhenManyStopsTriggerTogether() {
        use(8);
        operator(new RaiseLimits().maxAccounts(2_000_000));
        for (int account = 100; account < 1_101; account++) {
            open(account, 200, 1);
            trader(order(account, -1, 0).stop(990).triggerOn(StopTrigger.MARK).reduceOnly());
        }
        rest(MAKER, 2_000, 990);

        assertThat(all(Event.StateChanged.class, mark(990))).isEmpty();
        assertThat(market().positions()).isZero();
    }

    @Test
    void shouldEndAnAuctionThatOneAccountKeepsOutsideTheBand() {
        use(8);
        operator(new ChangeInstrumentRules().instrument(BTC).assets(0, USD).bands(500, 500).callNs(5_000_000_000L));
        open(ALICE, 1_000, 10);
        account(BOB, 100_000);
        state(InstrumentState.OPENING_AUCTION);
        rest(BOB, 1, 1_050);
        rest(BOB, -1, 1_050);
        mark(800);
        state(InstrumentState.CONTINUOUS);
        for (int step = 0; step < 120; step++) {
            exchange.advanceMs(5_000);
        }

        assertThat(market().active()).isTrue();
        assertThat(position(ALICE).size()).isZero();
    }
}
