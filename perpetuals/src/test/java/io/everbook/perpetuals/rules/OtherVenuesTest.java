package io.everbook.perpetuals.rules;

import io.everbook.api.ChangeInstrumentState;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.Deleveraged;
import io.everbook.perpetuals.PerpetualEvent.FundingRateFixed;
import io.everbook.perpetuals.PerpetualEvent.InsuranceSettled;
import io.everbook.perpetuals.PerpetualSettings;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.Tier;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/** Settings that imitate other venues. The expected figures are computed from the rules, unless a test credits them. */
class OtherVenuesTest extends Venue {
    private static final long DOLLAR = 1_000_000;
    private static final long ENTRY = 1_000_000;
    private static final long COIN = 10_000;

    /** The sizes, the ranks and the result are from BitMEX's example of auto-deleveraging. */
    @Test
    void shouldDeleverageTheHighestRanksFirst() {
        define(600, 5_000, settings());
        final long[] sizes = {10, 10, 20, 30, 20, 10};
        final long[] ranks = {3, 6, 1, 4, 5, 2};
        for (int i = 0; i < sizes.length; i++) {
            customer(101 + i, sizes[i] * (7 - ranks[i]) * 100);
            exchange.trade(101 + i, MAKER, ETH, sizes[i], 600);
        }
        customer(ALICE, 1_000);
        exchange.trade(ALICE, MAKER, ETH, -20, 600);

        assertThat(all(Deleveraged.class, moveTo(700))).filteredOn(event -> !event.bankrupt()).containsExactly(
            new Deleveraged(102, ETH, 8, 650, -10, false), new Deleveraged(105, ETH, 9, 650, -10, false));
    }

    /** The damper is Deribit's. As at Vega, time in an auction does not count. */
    @ParameterizedTest
    @CsvSource({"1001000, 60000, 750, 15625", "1000200, 60000, 0, 0", "999000, 60000, -750, -15625",
        "1010000, 60000, 5000, 104167", "1001000, 30000, 750, 7813"})
    void shouldPayAMinuteOfFundingOnTheMark(final long mark, final long activeMs, final long rate, final long paid) {
        define(ENTRY, 5_000, settings().markMode(MarkMode.GIVEN).premiumMode(PremiumMode.MARK)
            .interest(0).damper(250).cap(5_000).intervalMs(60_000));
        report(0, ETH, ENTRY, mark);
        exchange.advanceMs(60_000 - exchange.timeMs() % 60_000);
        customer(ALICE, 1_000 * DOLLAR);
        exchange.trade(ALICE, MAKER, ETH, COIN, ENTRY);

        final List<Event> events = exchange.advanceMs(activeMs);
        operator(new ChangeInstrumentState().instrument(ETH).state(InstrumentState.OPENING_AUCTION));
        events.addAll(exchange.advanceMs(60_000 - activeMs));

        assertThat(all(FundingRateFixed.class, events)).map(FundingRateFixed::rate).containsExactly(rate);
        assertThat(balance(ALICE)).isEqualTo(1_000 * DOLLAR - paid);
    }

    /** As at Bybit, the fund takes or pays the distance from the bankruptcy price, which is 9,800 here. */
    @ParameterizedTest
    @CsvSource({"982000, 20", "975000, -50"})
    void shouldTakeTheWholeIsolatedMargin(final long bid, final long toFund) {
        define(ENTRY, 5_000, settings().penalty(1_000_000).slippage(50_000));
        exchange.fund(100 * DOLLAR);
        customer(ALICE, 1_000 * DOLLAR);
        trader(PerpetualCommands.setMarginMode(ALICE, ETH, MarginMode.ISOLATED));
        exchange.trade(ALICE, MAKER, ETH, COIN, ENTRY);
        trader(exchange.order(MAKER, ETH, COIN, bid));

        assertThat(ends(moveTo(984_925))).isEmpty();
        assertThat(all(InsuranceSettled.class, moveTo(984_000)))
            .containsExactly(new InsuranceSettled(ALICE, ETH, toFund * DOLLAR, 0, 2));
        assertThat(balance(ALICE)).isEqualTo(800 * DOLLAR);
    }

    /** As at Hyperliquid, a position above 100,000 is closed 20 % at a time, without a fee. */
    @ParameterizedTest
    @CsvSource({"986000, 96000, 2664", "980000, 0, 600"})
    void shouldSliceOnlyAboveTheThreshold(final long mark, final long left, final long wallet) {
        define(ENTRY, 12_500, settings().penalty(0).sliceAbove(100_000 * DOLLAR).slice(200_000));
        customer(ALICE, 3_000 * DOLLAR);
        exchange.trade(ALICE, MAKER, ETH, 12 * COIN, ENTRY);
        trader(exchange.order(MAKER, ETH, 12 * COIN, mark));

        moveTo(mark);
        assertThat(exchange.engine().position(ALICE, ETH)).isEqualTo(96_000);
        exchange.advanceMs(1_000);
        assertThat(exchange.engine().position(ALICE, ETH)).isEqualTo(left);
        assertThat(balance(ALICE)).isEqualTo(wallet * DOLLAR);
    }

    private void define(final long index, final int maintenanceRate, final PerpetualSettings.Builder settings) {
        exchange.instrument(ETH, 1, 1, 1, 2 * ENTRY);
        operator(PerpetualCommands.definePerpetual(
            ETH, settings.tiers(List.of(new Tier(0, maintenanceRate, 50))).build()));
        moveTo(index);
    }

    private void customer(final int account, final long balance) {
        exchange.account(account, balance);
        trader(PerpetualCommands.setLeverage(account, ETH, 50));
    }

    private List<Event> moveTo(final long index) {
        report(0, ETH, index, 0);
        return exchange.advanceMs(0);
    }
}
