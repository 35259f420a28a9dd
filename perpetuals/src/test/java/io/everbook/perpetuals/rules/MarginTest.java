package io.everbook.perpetuals.rules;

import io.everbook.api.AmendOrder;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.CloseAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.SetFees;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.PositionChanged;
import io.everbook.perpetuals.PositionCause;
import io.everbook.perpetuals.PositionStatus;
import io.everbook.perpetuals.UnitStatus;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MarginTest extends Venue {
    @Test
    @Rule({"POS-1", "POS-2", "POS-3", "MGN-1", "MGN-2", "MGN-9"})
    void shouldPayFeesFromAnIsolatedWalletAndReturnItAsThePositionShrinks() {
        account(ALICE, 5_000);
        isolate(ALICE);
        operator(new SetFees().instrument(BTC).account(ALICE).rates(0, 1_000));

        exchange.trade(ALICE, MAKER, BTC, 10, 1_000);
        mark(1_100);
        assertThat(all(PositionChanged.class, exchange.trade(ALICE, MAKER, BTC, -5, 1_200))).contains(
            new PositionChanged(ALICE, BTC, 5, 5_000, 1_000, 1_994, PositionCause.TRADE, 2, 1_200, -5, 6,
                MarginMode.ISOLATED, 1_000, 1_100));
        assertThat(view().units(ALICE)).containsExactly(
            new UnitStatus(ALICE, USD, 0, 5_484, 0, 0, 5_484, 0, 0, 0, 5_484),
            new UnitStatus(ALICE, USD, BTC, 500, 500, 0, 1_000, 550, 550, 275, 450));
        assertThat(tryTrader(PerpetualCommands.moveMargin(ALICE, BTC, -451))).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        assertThat(tryTrader(PerpetualCommands.setMarginMode(ALICE, BTC, MarginMode.CROSS)))
            .isEqualTo(Reason.OPEN_POSITIONS);

        exchange.trade(ALICE, MAKER, BTC, -5, 1_000);
        assertThat(balance(ALICE)).isEqualTo(5_979);
    }

    @Test
    @Rule("POS-4")
    void shouldKeepAnIsolatedWalletThroughACorrectionAndReturnItAfterABust() {
        account(ALICE, 5_000);
        isolate(ALICE);
        exchange.trade(ALICE, MAKER, BTC, 10, 1_000);

        operator(new BustTrade().instrument(BTC).correct(1, 990));
        exchange.advanceMs(0);
        assertThat(view().unit(ALICE, BTC).equity()).isEqualTo(1_100);

        operator(new BustTrade().instrument(BTC).bust(1));
        exchange.advanceMs(0);
        assertThat(balance(ALICE)).isEqualTo(5_000);
    }

    @Test
    @Rule({"MGN-3", "MGN-4", "MGN-5"})
    void shouldLimitExposureByTheTiersLeverage() {
        change(settings().tier(20_000, 100_000, 5));
        open(ALICE, 5_000, 10);
        rest(ALICE, 9, 1_000);
        assertThat(tryTrader(order(ALICE, 1, 1_000))).isEqualTo(Reason.POSITION_LIMIT);
        assertThat(tryTrader(PerpetualCommands.setLeverage(ALICE, BTC, 3))).isEqualTo(Reason.INSUFFICIENT_BALANCE);

        trader(PerpetualCommands.setLeverage(ALICE, BTC, 5));
        rest(ALICE, 1, 1_000);

        assertThat(tryTrader(PerpetualCommands.setLeverage(ALICE, BTC, 6))).isEqualTo(Reason.POSITION_LIMIT);
        mark(3_000);
        assertThat(position(ALICE).maintenanceMargin()).isEqualTo(1_000 + 1_000);
    }

    @Test
    @Rule("MGN-5")
    void shouldCheckAStopWhenItTriggersAndAnAmendWhenItAddsRisk() {
        account(ALICE, 1_000);
        final long order = rest(ALICE, 10, 1_000);
        trader(order(ALICE, 1, 0).stopLimit(1_010, 1_000).triggerOn(StopTrigger.MARK));

        assertThat(ends(mark(1_010))).containsExactly(EndReason.INSUFFICIENT_BALANCE);
        assertThat(tryTrader(new AmendOrder().instrument(BTC).orderId(order).price(1_001)))
            .isEqualTo(Reason.INSUFFICIENT_BALANCE);
        mark(500);
        trader(new AmendOrder().instrument(BTC).orderId(order).price(999));
    }

    @Test
    @Rule("MGN-6")
    void shouldNotLetASpotOrderOrAWithdrawalSpendMargin() {
        operator(new DefineInstrument().instrument(ETH).tickSize(1).lotSize(1));
        operator(new ChangeInstrumentTerms().instrument(ETH).base(0, 1, 1).quote(6, 1, 1));
        operator(new ChangeInstrumentRules().instrument(ETH).assets(2, USD));
        open(ALICE, 1_500, 10);

        assertThat(tryTrader(exchange.order(ALICE, ETH, 1, 501))).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        trader(exchange.order(ALICE, ETH, 1, 400));

        assertThat(withdraw(ALICE, 101)).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        assertThat(withdraw(ALICE, 100)).isEqualTo(Reason.NONE);
    }

    @Test
    @Rule("MGN-7")
    void shouldCancelAnUnfundedMakerButATakerThatExceedsTheOpenInterest() {
        change(settings().maxOpenInterest(10));
        account(ALICE, 1_000);
        account(BOB, 100_000);
        rest(ALICE, 10, 1_000);
        rest(MAKER, 10, 990);
        rest(MAKER, 1, 989);
        mark(990);

        assertThat(ends(trader(order(BOB, -11, 900))))
            .containsExactly(EndReason.INSUFFICIENT_BALANCE, EndReason.POSITION_LIMIT);

        assertThat(position(BOB).cost()).isEqualTo(-9_900);
    }

    @Test
    @Rule("MGN-7")
    void shouldLeaveSizeAndEquityUnchangedByASelfTrade() {
        open(ALICE, 50_000, -10);
        rest(ALICE, 10, 900);

        trader(order(ALICE, -10, 900).selfTradePrevention(SelfTradePrevention.NONE));

        assertThat(position(ALICE).cost()).isEqualTo(-9_000);
        assertThat(view().unit(ALICE, BTC).equity()).isEqualTo(50_000);
        assertThat(market().openInterest()).isEqualTo(10);
    }

    @Test
    @Rule("MGN-8")
    void shouldCancelUnfundedOrdersBeforeAnUncross() {
        open(ALICE, 2_000, 10);
        state(InstrumentState.HALTED);
        state(InstrumentState.OPENING_AUCTION);
        rest(ALICE, 10, 1_000);
        rest(MAKER, -10, 1_000);
        mark(990);

        assertThat(ends(state(InstrumentState.CONTINUOUS))).containsExactly(EndReason.INSUFFICIENT_BALANCE);

        assertThat(position(ALICE).size()).isEqualTo(10);
    }

    @Test
    void shouldForgetTheSettingsOfAClosedAccount() {
        account(ALICE, 0);
        isolate(ALICE);

        operator(new CloseAccount().account(ALICE));
        exchange.account(ALICE, 0);

        assertThat(position(ALICE)).extracting(PositionStatus::leverage, PositionStatus::mode)
            .containsExactly(1, MarginMode.CROSS);
    }
}
