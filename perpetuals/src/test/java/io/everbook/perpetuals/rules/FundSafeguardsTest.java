package io.everbook.perpetuals.rules;

import io.everbook.api.Balances;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineInstrument;
import io.everbook.api.SetFees;
import io.everbook.api.Transfer;
import io.everbook.perpetuals.FundStatus;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.Deleveraged;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.Tier;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** What logic version 8 and the derived defaults change for liquidations and deficits. */
class FundSafeguardsTest extends UpgradedVenue {
    private static final int CAROL = 4;
    private static final int DAVE = 5;
    private static final int SPOT = 9;

    @ParameterizedTest
    @CsvSource({"7, 900, 879, 855", "8, 947, 904, 855", "9, 899, 794, 675"})
    @Rule("LIQ-3")
    void shouldWidenTheLimitAsEquityFalls(final int version, final long unsafe, final long half, final long bankrupt) {
        use(version);
        open(ALICE, 1_000, 10);

        assertThat(Stream.of(947, 925, 900).map(price -> all(Event.Accepted.class, mark(price)).get(0).price()))
            .containsExactly(unsafe, half, bankrupt);
    }

    /** Bob's orders move the mark to 900, and his bid waits for the liquidation. */
    @ParameterizedTest
    @CsvSource({"7, 400", "8, 0"})
    @Rule("LIQ-6")
    void shouldPayNothingWhileTheIndexStandsStill(final int version, final long fundLoss) {
        use(version);
        change(settings().markMode(MarkMode.BASIS).maxBasis(100_000));
        account(ALICE, 1_000);
        account(BOB, 5_000);
        exchange.trade(ALICE, BOB, BTC, 10, 1_000);
        rest(BOB, 10, 860);
        rest(BOB, -1, 900);
        exchange.advanceMs(200_000);
        mark(1_000);

        assertThat(market().mark()).isEqualTo(900);
        assertThat(fundLoss()).isEqualTo(fundLoss);
    }

    @Test
    @Rule({"LIQ-5", "LIQ-6"})
    void shouldAllowWhatTheIndexHasMovedInTwoPeriodsUpToTheDefaultLimit() {
        use(8);
        change(settings().maxPosition(100));
        open(ALICE, 50_000, 100);
        mark(990);
        assertThat(view().fund(BTC)).isEqualTo(new FundStatus(0, 5_000, 1_000));

        mark(900);
        exchange.advanceMs(HOUR_MS);
        mark(900);
        assertThat(view().fund(BTC)).isEqualTo(new FundStatus(0, 5_000, 5_000));
        exchange.advanceMs(HOUR_MS);
        mark(900);
        assertThat(view().fund(BTC)).isEqualTo(new FundStatus(0, 4_500, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 8})
    @Rule("LIQ-6")
    void shouldPayForAGapDuringALongHaltThatBeganAtEitherVersion(final int version) {
        use(version);
        open(ALICE, 1_000, 10);
        state(InstrumentState.HALTED);
        mark(800);
        use(8);
        for (int hour = 0; hour < 3; hour++) {
            exchange.advanceMs(HOUR_MS);
            mark(800);
        }
        state(InstrumentState.OPENING_AUCTION);
        state(InstrumentState.CONTINUOUS);
        mark(800);
        exchange.advanceMs(1_000);

        assertThat(fundLoss()).isEqualTo(1_000);
    }

    /** Alice loses 5,000 in BTC, and has 3,000. Her larger position in ETH has lost nothing. */
    @ParameterizedTest
    @CsvSource({"7, 2000, 500", "8, 100, 690"})
    @Rule({"LIQ-5", "ADL-1"})
    void shouldKeepADeficitWithinTheInstrumentThatCausedIt(final int version, final long fundLoss, final long price) {
        use(version);
        list(ETH);
        change(settings().fundLimit(100));
        open(ALICE, 3_000, 10);
        trader(PerpetualCommands.setLeverage(ALICE, ETH, 10));
        exchange.trade(ALICE, MAKER, ETH, 20, 1_000);

        assertThat(all(Deleveraged.class, mark(500))).filteredOn(Deleveraged::bankrupt).map(Deleveraged::price)
            .containsExactly(1_000L, price);
        assertThat(fundLoss()).isEqualTo(fundLoss);
    }

    @Test
    @Rule("ADL-1")
    void shouldNotChargeCounterpartiesForADeficitThatPricesDidNotCause() {
        use(8);
        open(ALICE, 1_000, 10);
        operator(new BustTrade().instrument(BTC).correct(1, 2_000));

        assertThat(all(Deleveraged.class, exchange.advanceMs(0))).map(Deleveraged::price).containsOnly(1_000L);
        assertThat(market().negativeEquity()).isEqualTo(9_000);
        assertThat(view().heldGain(MAKER, USD)).isEqualTo(9_000);
    }

    @ParameterizedTest
    @CsvSource({"7, true, 10", "7, false, 10", "8, true, 0", "8, false, 0"})
    @Rule("LIQ-3")
    void shouldLiquidateAlthoughAnotherPositionIsHaltedOrUnpriced(
        final int version, final boolean isHalted, final long left) {
        use(version);
        list(ETH);
        open(ALICE, 2_000, 10);
        exchange.trade(ALICE, MAKER, ETH, 1, 1_000);
        operator(isHalted ? new ChangeInstrumentState().instrument(ETH).state(InstrumentState.HALTED)
            : PerpetualCommands.changePerpetual(ETH, settings().maxAgeMs(1).build()));
        exchange.advanceMs(120_000);
        rest(MAKER, 10, 840);
        mark(840);

        assertThat(position(ALICE).size()).isEqualTo(left);
        assertThat(exchange.engine().position(ALICE, ETH)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"7, -9", "8, 0"})
    @Rule("LIQ-4")
    void shouldPayNoRebateForALiquidation(final int version, final long income) {
        use(version);
        open(ALICE, 1_000, 10);
        operator(new SetFees().instrument(BTC).rates(-1_000, 2_000));
        deposit(Balances.FEE_ACCOUNT, 100);
        rest(MAKER, 10, 940);
        mark(940);

        assertThat(position(ALICE).size()).isZero();
        assertThat(balance(Balances.FEE_ACCOUNT)).isEqualTo(100 + income);
    }

    @Test
    void shouldMakeAUnitSafeBySlicesWithTheDefaultPenalty() {
        use(8);
        change(thin().slice(200_000));
        openThin();
        rest(MAKER, 1_000, 984);
        mark(984);
        for (int second = 0; second < 20; second++) {
            exchange.advanceMs(1_000);
        }

        assertThat(position(ALICE).size()).isEqualTo(512);
    }

    /** The book is far above the index for a whole interval, and Alice is just safe when the payment is due. */
    @Test
    void shouldLeaveASafeUnitSolventAfterTheLargestDefaultFundingPayment() {
        use(8);
        change(thin().intervalMs(8 * HOUR_MS));
        openThin();
        rest(MAKER, 1, 1_100);
        mark(985);
        exchange.advanceMs(market().nextFundingMs() - exchange.timeMs() - 1);
        assertThat(view().unit(ALICE, BTC).equity()).isEqualTo(5_000);
        exchange.advanceMs(1);

        assertThat(market().lastRate()).isEqualTo(2_500);
        assertThat(view().unit(ALICE, BTC).equity()).isPositive();
    }

    @Test
    void shouldDeriveSafeDefaultsAndDescribeEachUnsafeSetting() {
        for (final int rate : new int[] {1, 4_000, 5_000, 19_999}) {
            assertThat(thin().tiers(List.of(new Tier(0, rate, 50))).intervalMs(24 * HOUR_MS).build()
                .unsafeCombinations()).isEmpty();
        }
        assertThat(thin().markMode(MarkMode.BASIS).intervalMs(8 * HOUR_MS).maxBasis(2_500).cap(5_000).slippage(10_001)
            .penalty(5_000).fundLimit(PerpetualSettings.NO_LIMIT).build().unsafeCombinations())
            .map(sentence -> sentence.replaceAll(",.*;", ";")).containsExactly(
                "max-basis is 0.25%; set it to 0.1%", "cap is 0.5%; set it to 0.25%",
                "slippage is 1.0001%; set it to 0.5%", "penalty is 0.5%; set it to 0.25%",
                "fund-limit is none; set an amount");
    }

    /** During a pause, Bob realises 2,000 against Carol, while Alice is 1,000 below zero. */
    @Test
    @Rule("ADL-5")
    void shouldHoldBackAGainOnEveryRouteUntilTheDeficitIsGone() {
        use(8);
        realiseGainDuringADeficit();
        list(ETH);
        trader(PerpetualCommands.setMarginMode(BOB, ETH, MarginMode.ISOLATED));
        trader(exchange.order(BOB, ETH, 1, 0).stop(2_000));
        operator(new DefineInstrument().instrument(SPOT).tickSize(1).lotSize(1));
        operator(new ChangeInstrumentTerms().instrument(SPOT).base(0, 1, 1).quote(6, 1, 1));
        operator(new ChangeInstrumentRules().instrument(SPOT).assets(2, USD));
        exchange.restart();

        assertThat(withdraw(BOB, 2_000)).isEqualTo(Reason.NONE);
        assertThat(withdraw(BOB, 1)).isEqualTo(Reason.WITHDRAWALS_SUSPENDED);
        assertThat(tryTrader(new Transfer().requestId(new UUID(3, 1)).fromAccount(BOB).toAccount(CAROL).asset(USD)
            .amount(1))).isEqualTo(Reason.WITHDRAWALS_SUSPENDED);
        assertThat(tryTrader(exchange.order(BOB, SPOT, 1, 1))).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        assertThat(tryTrader(PerpetualCommands.moveMargin(BOB, ETH, 1))).isEqualTo(Reason.INSUFFICIENT_BALANCE);

        operator(PerpetualCommands.overrideWithdrawals(USD, true));
        assertThat(withdraw(BOB, 1)).isEqualTo(Reason.NONE);
        operator(PerpetualCommands.overrideWithdrawals(USD, false));
        assertThat(withdraw(BOB, 1)).isEqualTo(Reason.WITHDRAWALS_SUSPENDED);
        deposit(ALICE, 1_000);
        exchange.advanceMs(1_000);
        mark(700);
        assertThat(market().withdrawalsSuspended()).as("a new deficit").isTrue();
        assertThat(withdraw(BOB, 999)).isEqualTo(Reason.NONE);
    }

    /** Dave has an open loss of 2,000 at the mark of 700, and Bob takes his position over at 50 above the mark. */
    @Test
    @Rule("ADL-5")
    void shouldHoldAGainThatAPartnerReceivesThroughATradeAwayFromTheMark() {
        use(8);
        realiseGainDuringADeficit();
        mark(700);
        account(DAVE, 5_000);
        exchange.trade(DAVE, MAKER, BTC, 10, 900);
        exchange.trade(BOB, DAVE, BTC, 10, 750);

        assertThat(view().heldGain(DAVE, USD)).isEqualTo(500);
        assertThat(withdraw(DAVE, 3_001)).isEqualTo(Reason.WITHDRAWALS_SUSPENDED);
        assertThat(withdraw(DAVE, 3_000)).isEqualTo(Reason.NONE);
    }

    /** Dave's gain stays unrealised at first, and covers his loss in another instrument. */
    @ParameterizedTest
    @CsvSource({"1000, 0", "1030, 300", "1100, 500"})
    @Rule("ADL-5")
    void shouldHoldAnUnrealisedGainOnceAndAsFarAsItCoversALoss(final long entry, final long held) {
        use(8);
        realiseGainDuringADeficit();
        list(ETH);
        account(DAVE, 50_000);
        exchange.trade(DAVE, MAKER, ETH, 10, entry);
        exchange.trade(BOB, DAVE, BTC, 10, 850);
        assertThat(view().heldGain(DAVE, USD)).isEqualTo(held);

        exchange.trade(DAVE, MAKER, BTC, 10, 800);
        assertThat(view().heldGain(DAVE, USD)).isEqualTo(500);
    }

    @Test
    @Rule("ADL-5")
    void shouldHoldARebateAndFundingThatAPartnerReceives() {
        use(8);
        realiseGainDuringADeficit();
        operator(new SetFees().instrument(BTC).rates(-10_000, 10_000));
        change(settings().graceMs(240 * HOUR_MS).cap(10_000).damper(10_000).interest(10_000).ratePeriodMs(HOUR_MS));
        account(DAVE, 5_000);
        rest(DAVE, -10, 800);
        trader(order(BOB, 10, 800));
        assertThat(view().heldGain(DAVE, USD)).isEqualTo(80);

        exchange.advanceMs(2 * HOUR_MS);
        assertThat(balance(DAVE)).isGreaterThan(5_160);
        assertThat(view().heldGain(DAVE, USD)).isEqualTo(balance(DAVE) - 5_000);
    }

    /** The sweep needs more than one record to reach Dave. */
    @Test
    @Rule("ADL-5")
    @Tag(Suite.MEDIUM)
    void shouldHoldFundingBeforeItIsBooked() {
        use(8);
        realiseGainDuringADeficit();
        change(settings().graceMs(240 * HOUR_MS).cap(10_000).damper(10_000).interest(10_000).ratePeriodMs(HOUR_MS));
        IntStream.range(100, 700).forEach(account -> open(account, 1_000, -1));
        account(DAVE, 5_000);
        exchange.trade(DAVE, MAKER, BTC, -10, 800);
        exchange.skipNs(HOUR_MS * 1_000_000);
        deposit(DAVE, 1);

        assertThat(position(DAVE).fundingOwed()).isNegative();
        assertThat(view().heldGain(DAVE, USD)).isEqualTo(-position(DAVE).fundingOwed());
    }

    /** The fills that close Alice's position in ETH just use up a record, so her visit outlasts the settlement. */
    @Test
    @Rule({"FIN-1", "LIQ-6"})
    void shouldChargeTheSettledInstrumentAlthoughAnotherBeganTheVisit() {
        final int lots = 869;
        use(8);
        list(ETH);
        open(ALICE, 100L * lots + 1_000, -10);
        trader(PerpetualCommands.setLeverage(ALICE, ETH, 10));
        exchange.trade(ALICE, MAKER, ETH, lots, 1_000);
        IntStream.range(0, lots).forEach(bid -> trader(exchange.order(MAKER, ETH, 1, 905)));
        state(InstrumentState.HALTED);
        report(0, ETH, 905, 0);
        operator(PerpetualCommands.settleFinally(BTC, 10_000));
        exchange.advanceMs(0);
        exchange.advanceMs(1_000);

        assertThat(view().fund(ETH).paid()).isZero();
        assertThat(view().fund(BTC).paid()).isPositive();
        assertThat(balance(ALICE)).isZero();
    }

    /** Alice has 3,000, and loses 5,000 in a settlement of two trades. ETH has moved in her favour. */
    @ParameterizedTest
    @CsvSource({"7, 0, 1980", "8, 100, 0"})
    @Rule({"FIN-1", "LIQ-6"})
    void shouldChargeTheDebtOfAFinalSettlementToItsOwnInstrument(final int version, final long own, final long other) {
        use(version);
        list(ETH);
        change(settings().fundLimit(100));
        open(ALICE, 3_000, 6);
        account(BOB, 1_000);
        exchange.trade(ALICE, BOB, BTC, 4, 1_000);
        trader(PerpetualCommands.setLeverage(ALICE, ETH, 10));
        exchange.trade(ALICE, MAKER, ETH, 20, 1_000);
        report(0, ETH, 1_001, 0);
        state(InstrumentState.HALTED);
        operator(PerpetualCommands.settleFinally(BTC, 500));
        exchange.advanceMs(0);
        exchange.restart();
        exchange.advanceMs(1_000);
        exchange.advanceMs(1_000);

        assertThat(view().fund(ETH).paid()).isEqualTo(other);
        assertThat(view().fund(BTC).paid()).isEqualTo(own);
        assertThat(market().negativeEquity()).isEqualTo(1_980 - own - other);
    }

    @Test
    @Rule("ADL-5")
    void shouldHoldNothingBackForANegligibleDeficit() {
        use(8);
        exchange.fund(900_000);
        realiseGainDuringADeficit();

        assertThat(market().withdrawalsSuspended()).isFalse();
        assertThat(withdraw(BOB, 3_000)).isEqualTo(Reason.NONE);
    }

    @ParameterizedTest
    @CsvSource({"7, WITHDRAWALS_SUSPENDED", "8, NONE"})
    @Rule("ADL-5")
    void shouldLetACustomerWithoutAGainWithdrawDuringADeficit(final int version, final Reason reason) {
        use(version);
        realiseGainDuringADeficit();
        exchange.account(10, 100);

        assertThat(market().negativeEquity()).isEqualTo(1_000);
        assertThat(withdraw(10, 100)).isEqualTo(reason);
        assertThat(withdraw(CAROL, 100)).isEqualTo(reason);
    }

    private void realiseGainDuringADeficit() {
        change(settings().maxAgeMs(1_000).graceMs(HOUR_MS));
        account(ALICE, 1_000);
        account(BOB, 1_000);
        account(CAROL, 5_000);
        exchange.trade(ALICE, BOB, BTC, 10, 1_000);
        exchange.advanceMs(120_000);
        change(settings().graceMs(HOUR_MS));
        mark(800);
        exchange.trade(BOB, CAROL, BTC, 10, 800);
    }

    private static PerpetualSettings.Builder thin() {
        return PerpetualSettings.builder().tier(0, 5_000, 50).maxPosition(10_000).quorum(1).markMode(MarkMode.INDEX)
            .maxAgeMs(240 * HOUR_MS);
    }

    private void openThin() {
        exchange.account(ALICE, 20_000);
        trader(PerpetualCommands.setLeverage(ALICE, BTC, 50));
        exchange.trade(ALICE, MAKER, BTC, 1_000, 1_000);
    }
}
