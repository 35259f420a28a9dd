package io.everbook.perpetuals;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.AdjustBalance;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Worked examples, played as commands against a real engine. Where a venue documents an example or its formula, the
 * test credits it. One USD is 1,000,000 units, and there are no fees.
 */
class WorkedExamplesTest {
    private static final int OPERATOR = EngineFixture.OPERATOR;
    private static final int TRADER = EngineFixture.TRADER;
    private static final int ALICE = 1;
    private static final int BOB = 2;
    private static final int PERPETUAL = 7;
    private static final long USD = 1_000_000;
    private static final long AMPLE = 10_000_000 * USD;

    private EngineFixture exchange = new EngineFixture(new Perpetuals());

    /** The definitions are Hyperliquid's, from "Entry price and PnL". */
    @Test
    void shouldAverageTheEntryAndRealiseProfitWhenAPositionShrinksOrTurnsRound() {
        open(1_000, AMPLE, 1, 100, settings().tier(0, 10_000, 10));

        assertThat(fill(1, 100)).containsExactly(1, 100, 0, 1_000);
        assertThat(fill(2, 101)).containsExactly(3, 302, 0, 1_000);
        assertThat(fill(-1, 103)).containsExactly(2, 201, 2, 1_002);
        assertThat(fill(-5, 103)).containsExactly(-3, -309, 5, 1_007);
        assertThat(fill(1, 99)).containsExactly(-2, -206, 4, 1_011);
    }

    /** From Binance's help on the liquidation price of USD-M futures. */
    @ParameterizedTest
    @CsvSource({"5000, 200000000", "25000, 1200000000", "26400, 1340000000", "50000, 3700000000"})
    void shouldApplyEachTiersRateToItsPartOfTheValue(final long lots, final long margin) {
        open(AMPLE, AMPLE, 10, 1_000_000,
            settings().tier(0, 4_000, 20).tier(50_000 * USD, 5_000, 20).tier(250_000 * USD, 10_000, 20));

        fill(lots, 1_000_000);

        assertThat(alice().maintenanceMargin()).isEqualTo(margin);
    }

    /** From Binance's help on the cost required to open a position. Version 8 values the offer at the mark. */
    @ParameterizedTest
    @CsvSource({"8, 1000, 462665000, 462665000", "7, -1000, 469205000, 462665000", "8, -1000, 469532000, 462992000"})
    void shouldRequireInitialMarginAndOpenLossForAnOrder(
        final int version, final long lots, final long leastEquity, final long margin) {
        exchange = new EngineFixture(new Perpetuals(), version);
        open(leastEquity - 1, AMPLE, 10, 925_984, settings().tier(0, 4_000, 20));

        assertThat(EngineFixture.reason(exchange.send(TRADER, exchange.order(ALICE, PERPETUAL, lots, 925_330))))
            .isEqualTo(Reason.INSUFFICIENT_BALANCE);
        exchange.accept(OPERATOR, new AdjustBalance().account(ALICE).asset(EngineFixture.USD).deposit(1));
        exchange.accept(TRADER, exchange.order(ALICE, PERPETUAL, lots, 925_330));

        assertThat(alice().initialMargin()).isEqualTo(margin);
    }

    /** The formula is from Binance's help on the margin requirement. */
    @ParameterizedTest
    @CsvSource({"100, 5950", "900, 5950", "1000, 6000"})
    void shouldTakeInitialMarginFromTheLargerSide(final long offered, final long marginUsd) {
        open(AMPLE, AMPLE, 10, 2_000_000, settings().tier(0, 4_000, 2));
        fill(500, 2_000_000);

        exchange.accept(TRADER, exchange.order(ALICE, PERPETUAL, 100, 1_900_000));
        exchange.accept(TRADER, exchange.order(ALICE, PERPETUAL, -offered, 2_200_000));

        assertThat(alice().initialMargin()).isEqualTo(marginUsd * USD);
    }

    /** From dYdX's documentation of liquidations. */
    @Test
    void shouldLiquidateOnePositionAtTheFirstUnsafeMark() {
        open(1_000 * USD, AMPLE, 10, 300_000, settings().tier(0, 50_000, 10));
        fill(-3_000, 300_000);
        assertThat(view().position(ALICE, PERPETUAL).liquidationPrice()).isEqualTo(317_461);

        assertSafeAt(317_460, 476_200_000, 476_190_000);
        assertUnsafeAt(317_461, 476_170_000, 476_191_500);
    }

    /** From dYdX's documentation of liquidations. */
    @Test
    void shouldLiquidateTheLargestOfSeveralCrossPositionsFirst() {
        final int strk = PERPETUAL - 1;
        open(1_000 * USD, AMPLE, 10, 300_000, settings().tier(0, 50_000, 10));
        list(strk, 10_000, 175, settings().tier(0, 100_000, 5).build());
        fill(-1_500, 300_000);
        exchange.trade(ALICE, BOB, strk, 1_000, 175);
        assertThat(view().position(ALICE, PERPETUAL).liquidationPrice()).isEqualTo(338_096);

        assertSafeAt(338_095, 428_575_000, 428_571_250);
        assertThat(assertUnsafeAt(338_096, 428_560_000, 428_572_000)).filteredOn(Event.Accepted.class::isInstance)
            .map(event -> ((Event.Accepted) event).instrument()).containsExactly(PERPETUAL, strk);
    }

    /** The first row is from dYdX's documentation of liquidations and contract loss mechanisms. */
    @ParameterizedTest
    @CsvSource({
        "1000, 801, 770, 500000, 0, -15000000, 0",
        "10, 801, 770, 500000, 500, 0, 100000000",
        "1000, 820, 819, 10000000, 0, 6142500, 3357500"})
    void shouldSettleALiquidationWithTheInsuranceFund(
        final long fundUsd, final long mark, final long bid, final long equity, final long left, final long toFund,
        final long wallet) {
        open(100 * USD, AMPLE, 1_000, 1_000, settings().tier(0, 30_000, 20).slippage(45_000).penalty(15_000));
        exchange.fund(fundUsd * USD);
        fill(500, 1_000);
        exchange.accept(TRADER, exchange.order(BOB, PERPETUAL, 500, bid));

        assertUnsafeAt(mark, equity, mark * 15_000);

        assertThat(exchange.engine().position(ALICE, PERPETUAL)).isEqualTo(left);
        assertThat(exchange.engine().book(PERPETUAL).levels(Side.BUY)).isEqualTo(Long.signum(left));
        assertThat(balance(EngineFixture.FUND)).isEqualTo(fundUsd * USD + toFund);
        assertThat(balance(ALICE)).isEqualTo(wallet);
    }

    /** The first row is from dYdX's documentation of contract loss mechanisms. dYdX would not use the fund. */
    @ParameterizedTest
    @CsvSource({"0, 1200, 200", "150, 1500, 350"})
    void shouldDeleverageAtTheBankruptcyPriceAfterTheFundHasPaid(
        final long fundUsd, final long price, final long walletUsd) {
        open(100 * USD, 100 * USD, 1_000, 1_000, settings().tier(0, 30_000, 20));
        exchange.fund(fundUsd * USD);
        fill(500, 1_000);

        final List<Event> events = price(PERPETUAL, 2_000, 1);

        assertThat(select(events, PerpetualEvent.LiquidationStarted.class))
            .containsExactly(new PerpetualEvent.LiquidationStarted(BOB, PERPETUAL, -400 * USD, 30 * USD, 2_000));
        assertThat(select(events, PerpetualEvent.Deleveraged.class)).containsExactlyInAnyOrder(
            new PerpetualEvent.Deleveraged(BOB, PERPETUAL, 2, price, 500, true),
            new PerpetualEvent.Deleveraged(ALICE, PERPETUAL, 2, price, -500, false));
        assertThat(balance(ALICE)).isEqualTo(walletUsd * USD);
        assertThat(balance(BOB)).isZero();
        assertThat(balance(EngineFixture.FUND)).isZero();
    }

    /** From Hyperliquid's documentation of funding. */
    @Test
    void shouldPayAnHoursFundingFromTheLongToTheShort() {
        final List<Event> events = holdWithPremium(100_000, 60);

        assertThat(select(events, PerpetualEvent.FundingRateFixed.class)).containsExactly(
            new PerpetualEvent.FundingRateFixed(
                PERPETUAL, exchange.timeMs(), 9_500, 1_187_500_000, 1_000_000, 3_600_000, 28_800_000, 1_000_000));
        assertThat(balance(ALICE)).isEqualTo(AMPLE - 118_750_000);
        assertThat(balance(BOB)).isEqualTo(AMPLE + 118_750_000);
    }

    /** The last price comes at 10:20, and the sites return at 13:05. */
    @Test
    void shouldPayFundingOnlyForTheActiveTimeBeforeAnOutage() {
        holdWithPremium(100_001, 20);
        exchange.restart();

        final List<Event> events = exchange.advanceMs(Duration.ofMinutes(165).toMillis());

        assertThat(select(events, PerpetualEvent.FundingRateFixed.class)).map(PerpetualEvent.FundingRateFixed::step)
            .containsExactly(399_131_944L, 0L, 0L);
        assertThat(balance(ALICE)).isEqualTo(AMPLE - 39_913_594);
        assertThat(balance(BOB)).isEqualTo(AMPLE + 39_913_593);
        assertThat(balance(EngineFixture.FUND)).isEqualTo(1);
    }

    /** After the change of tiers, 10 lots need 100 of initial margin and 200 of maintenance margin. */
    @ParameterizedTest
    @CsvSource({"199, 0", "200, 10"})
    void shouldRefuseAFillThatCoversInitialButNotMaintenanceMarginAtVersion7(final long wallet, final long filled) {
        exchange = new EngineFixture(new Perpetuals(), 7);
        open(wallet, AMPLE, 1, 100, settings().tier(0, 10_000, 10));
        exchange.accept(TRADER, exchange.order(ALICE, PERPETUAL, 10, 100));
        exchange.accept(OPERATOR, PerpetualCommands.changePerpetual(PERPETUAL, settings().tier(0, 200_000, 4).build()));
        exchange.accept(TRADER, PerpetualCommands.setLeverage(BOB, PERPETUAL, 4));

        exchange.accept(TRADER, exchange.order(BOB, PERPETUAL, -10, 100));

        assertThat(exchange.engine().position(ALICE, PERPETUAL)).isEqualTo(filled);
    }

    @Test
    void shouldKeepTheMaintenanceMarginInAUnitThatNeedsLessInitialMarginAtVersion7() {
        exchange = new EngineFixture(new Perpetuals(), 7);
        open(250, AMPLE, 1, 100, settings().tier(0, 10_000, 10));
        fill(10, 100);
        exchange.accept(OPERATOR, PerpetualCommands.changePerpetual(PERPETUAL, settings().tier(0, 200_000, 4).build()));
        final AdjustBalance debit = new AdjustBalance().account(ALICE).asset(EngineFixture.USD);

        assertThat(EngineFixture.reason(exchange.send(OPERATOR, debit.withdraw(51))))
            .isEqualTo(Reason.INSUFFICIENT_BALANCE);
        exchange.accept(OPERATOR, debit.withdraw(50));
    }

    /** Keeps the index at 10,000 and the impact bid at 10,100 from 10:00 on. */
    private List<Event> holdWithPremium(final long lots, final int minutes) {
        open(AMPLE, AMPLE, 1, 1_000_000,
            settings().tier(0, 10_000, 10).interest(100).damper(500).cap(320_000).impactValue(20_000 * USD));
        fill(lots, 1_000_000);
        exchange.accept(TRADER, exchange.order(BOB, PERPETUAL, 20_000, 1_010_000));
        final List<Event> events = price(PERPETUAL, 1_000_000, 0);
        for (int seconds = 0; seconds < minutes * 60; seconds += 5) {
            events.addAll(price(PERPETUAL, 1_000_000, 5_000));
        }
        return events;
    }

    private static PerpetualSettings.Builder settings() {
        return PerpetualSettings.builder().quorum(1).markMode(MarkMode.INDEX).maxPosition(200_000);
    }

    private void open(
        final long alice, final long bob, final long k, final long mark, final PerpetualSettings.Builder settings) {
        exchange.account(ALICE, alice);
        exchange.account(BOB, bob);
        list(PERPETUAL, k, mark, settings.build());
    }

    /** Both accounts take the highest leverage. The price is 1 ms old, so that a newer one can follow at once. */
    private void list(final int instrument, final long k, final long mark, final PerpetualSettings settings) {
        final int leverage = settings.tiers().get(0).maxLeverage();
        exchange.instrument(instrument, 1, 1, k, 10 * mark);
        exchange.accept(OPERATOR, PerpetualCommands.definePerpetual(instrument, settings));
        exchange.accept(EngineFixture.FEED,
            PerpetualCommands.setPrices(0, new PriceEntry(instrument, mark, 0, (exchange.timeMs() - 1) * 1_000_000)));
        exchange.accept(TRADER, PerpetualCommands.setLeverage(ALICE, instrument, leverage));
        exchange.accept(TRADER, PerpetualCommands.setLeverage(BOB, instrument, leverage));
    }

    private List<Event> price(final int instrument, final long index, final long afterMs) {
        final List<Event> events = exchange.advanceMs(afterMs);
        events.addAll(exchange.accept(EngineFixture.FEED,
            PerpetualCommands.setPrices(0, new PriceEntry(instrument, index, 0, exchange.timeMs() * 1_000_000))));
        events.addAll(exchange.advanceMs(0));
        return events;
    }

    /** Returns Alice's size, cost, realised profit and wallet. */
    private long[] fill(final long lots, final long price) {
        final PerpetualEvent.PositionChanged changed =
            select(exchange.trade(ALICE, BOB, PERPETUAL, lots, price), PerpetualEvent.PositionChanged.class).stream()
                .filter(event -> event.account() == ALICE).findFirst().orElseThrow();
        assertThat(balance(ALICE)).isEqualTo(changed.wallet());
        return new long[] {changed.size(), changed.cost(), changed.realised(), changed.wallet()};
    }

    private void assertSafeAt(final long mark, final long equity, final long margin) {
        assertThat(select(price(PERPETUAL, mark, 1), PerpetualEvent.LiquidationStarted.class)).isEmpty();
        assertThat(alice().equity()).isEqualTo(equity);
        assertThat(alice().maintenanceMargin()).isEqualTo(margin);
    }

    private List<Event> assertUnsafeAt(final long mark, final long equity, final long margin) {
        final List<Event> events = price(PERPETUAL, mark, 1);
        assertThat(select(events, PerpetualEvent.LiquidationStarted.class))
            .containsExactly(new PerpetualEvent.LiquidationStarted(ALICE, PERPETUAL, equity, margin, mark));
        return events;
    }

    private static <T> List<T> select(final List<Event> events, final Class<T> type) {
        return events.stream().filter(Event.Published.class::isInstance).map(Event.Published.class::cast)
            .map(Event.Published::decode).filter(type::isInstance).map(type::cast).toList();
    }

    private PerpetualsView view() {
        return Perpetuals.view(exchange.engine().extensions().find(Perpetuals.ID));
    }

    private UnitStatus alice() {
        return view().unit(ALICE, PERPETUAL);
    }

    private long balance(final int account) {
        return exchange.engine().balance(account, EngineFixture.USD);
    }
}
