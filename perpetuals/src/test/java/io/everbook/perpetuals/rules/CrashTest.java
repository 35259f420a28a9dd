package io.everbook.perpetuals.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.api.ChangeSetting;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RaiseLimits;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.PerpetualEvent.Deleveraged;
import io.everbook.perpetuals.PerpetualEvent.LiquidationStarted;
import io.everbook.perpetuals.QueuePlace;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SettingKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What logic version 9 changes for stops, margin and liquidations while prices fall. */
class CrashTest extends UpgradedVenue {
    private static final int CAROL = 4;
    private static final int CROWD = 100;

    private NewSpecialOrder stopLoss(final int account, final long price) {
        return order(account, -1, 0).stop(price).triggerOn(StopTrigger.MARK).wholePosition();
    }

    private long size(final int account) {
        return exchange.engine().position(account, BTC);
    }

    private void openCrowd(final int count) {
        operator(new RaiseLimits().maxAccounts(2 * count));
        for (int account = CROWD; account < CROWD + count; account++) {
            open(account, 10_000, 1);
            trader(stopLoss(account, 990));
        }
    }

    /** A record of due work follows each price, as on sites that are far apart. */
    @ParameterizedTest
    @CsvSource({"8, BUSY", "9, NONE"})
    @Tag(Suite.MEDIUM)
    void shouldTakeABidAlthoughThousandsOfStopsFindNoneAndPricesKeepChanging(final int version, final Reason last) {
        use(version);
        openCrowd(7_000);
        Reason reason = Reason.BUSY;
        for (int step = 0; step < 20 && reason == Reason.BUSY; step++) {
            exchange.skipNs(50_000_000);
            report(0, BTC, 980 - step, 0);
            exchange.tick();
            reason = tryTrader(order(MAKER, 7_000, 970));
        }

        assertThat(reason).isEqualTo(last);
        exchange.restart();
        exchange.advanceMs(1_000);
        mark(960);
        assertThat(market().positions()).isEqualTo(version == 9 ? 0 : 7_001);
    }

    @ParameterizedTest
    @CsvSource({"8, HALTED, 1", "8, OPENING_AUCTION, 1", "9, HALTED, 0", "9, OPENING_AUCTION, 0"})
    @Rule("LIQ-7")
    void shouldRunAStopBeforeTheLiquidationAfterAHalt(final int version, final InstrumentState state, final int count) {
        use(version);
        open(ALICE, 1_000, 10);
        trader(stopLoss(ALICE, 950));
        rest(MAKER, 10, 945);
        state(state);
        mark(945);
        exchange.restart();
        if (state == InstrumentState.HALTED) {
            state(InstrumentState.OPENING_AUCTION);
        }

        final List<Event> events = new ArrayList<>(state(InstrumentState.CONTINUOUS));
        events.addAll(exchange.advanceMs(1_000));

        assertThat(all(LiquidationStarted.class, events)).hasSize(count);
        assertThat(size(ALICE)).isZero();
    }

    @Test
    @Rule("LIQ-7")
    void shouldLiquidateOnlyAfterTheStopsThatArePaused() {
        use(9);
        open(ALICE, 1_000, 10);
        openCrowd(6_000);
        trader(stopLoss(ALICE, 950));
        rest(MAKER, 6_010, 945);

        final List<Event> events = mark(945);

        assertThat(events).contains(new Event.Frozen(BTC, true));
        assertThat(all(LiquidationStarted.class, events)).isEmpty();
        assertThat(balance(ALICE)).isEqualTo(450);
    }

    /** The fall to 10 is held back. Alice's sale far below the mark would give Bob what the fund then has to pay. */
    @ParameterizedTest
    @CsvSource({"8, 9", "9, 10"})
    @Rule("PRC-7")
    void shouldNotLetALongGiveMoneyAwayWhileAFallIsHeldBack(final int version, final long size) {
        use(version);
        account(ALICE, 2_000);
        account(BOB, 2_000);
        exchange.trade(ALICE, BOB, BTC, 10, 1_000);
        mark(10);
        exchange.restart();

        trader(order(BOB, 1, 1).reduceOnly());
        trader(order(ALICE, -1, 1).reduceOnly());

        assertThat(size(ALICE)).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({"8, NONE", "9, INSUFFICIENT_BALANCE"})
    @Rule("PRC-7")
    void shouldCountAFallThatIsHeldBackInAnotherPerpetual(final int version, final Reason reason) {
        use(version);
        list(ETH);
        open(ALICE, 5_000, 10);
        mark(10);

        assertThat(tryTrader(exchange.order(ALICE, ETH, 1, 1_000))).isEqualTo(reason);
        mark(1_000);
        assertThat(tryTrader(exchange.order(ALICE, ETH, 1, 1_000))).isEqualTo(Reason.NONE);
    }

    /** The order holds 1,000. At a mark of 995 its fill needs 45 more, and at 980 more than 1 % of its value. */
    @ParameterizedTest
    @CsvSource({"8, 995, 5000, 0, 5000", "9, 995, 5000, 10, 3955", "9, 980, 5000, 0, 5000", "9, 995, 1044, 0, 1044"})
    @Rule("MGN-7")
    void shouldTakeASmallShortfallOfAnIsolatedOrderFromTheCrossWallet(
        final int version, final long mark, final long deposit, final long size, final long cross) {
        use(version);
        account(ALICE, deposit);
        isolate(ALICE);
        rest(ALICE, 10, 1_000);
        mark(mark);

        rest(MAKER, -10, 1_000);
        exchange.advanceMs(0);

        assertThat(size(ALICE)).isEqualTo(size);
        assertThat(balance(ALICE)).isEqualTo(cross);
    }

    /** The bid is 2 % below the mark, and the slippage allows 1 %. The maintenance margin is 5 %. */
    @ParameterizedTest
    @CsvSource({"8, 10", "9, 0"})
    @Rule("LIQ-3")
    void shouldSpendThePositionsOwnMarginOnTheBook(final int version, final long size) {
        use(version);
        change(settings().slippage(10_000));
        open(ALICE, 1_000, 10);
        rest(MAKER, 10, 928);

        assertThat(all(Deleveraged.class, mark(947))).isEmpty();
        assertThat(size(ALICE)).isEqualTo(size);
        assertThat(fundLoss()).isNotPositive();
    }

    @Test
    @Rule("ADL-6")
    void shouldDeleverageInTheOrderOfThePlacesThatCustomersSee() {
        use(9);
        change(settings().fundLimit(0));
        open(ALICE, 1_000, 10);
        open(BOB, 5_000, -10);
        open(CAROL, 1_000, -10);
        mark(990);

        assertThat(IntStream.of(CAROL, BOB, MAKER).mapToObj(account -> view().queuePlace(account, BTC)))
            .containsExactly(new QueuePlace(0, 1), new QueuePlace(1, 0), new QueuePlace(1, 0));
        assertThat(view().queuePlace(CAROL, BTC).quantile()).isEqualTo(4);
        mark(850);
        assertThat(List.of(size(CAROL), size(BOB))).containsExactly(0L, -10L);
        assertThat(view().queuePlace(CAROL, BTC)).isNull();
    }

    @Test
    @Rule("ADL-6")
    void shouldEstimateAPlaceAmongThousands() {
        use(9);
        IntStream.range(0, 3_000).forEach(i -> open(CROWD + i, 1_000 + i, 1));
        mark(1_010);

        assertThat(view().queuePlace(CROWD + 1_000, BTC).ahead()).isBetween(900, 1_100);
        assertThat(view().queuePlace(CROWD + 1_000, BTC).quantile()).isEqualTo(3);
    }

    @Test
    void shouldStillLiquidateWhileTheInstrumentIsClosingOnly() {
        use(9);
        open(ALICE, 1_000, 10);
        operator(new ChangeSetting().instrument(BTC).key(SettingKey.CLOSING_ONLY).value(1));
        assertThat(tryTrader(order(ALICE, 1, 900))).isEqualTo(Reason.WRONG_STATE);
        trader(order(MAKER, 10, 945).reduceOnly());

        mark(945);

        assertThat(size(ALICE)).isZero();
    }
}
