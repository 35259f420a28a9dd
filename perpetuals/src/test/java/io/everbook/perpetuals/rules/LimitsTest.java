package io.everbook.perpetuals.rules;

import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ExtensionCommand;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.FundingSettled;
import io.everbook.perpetuals.PerpetualEvent.LiquidationTraded;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Reason;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;
import java.util.stream.Stream;

import static io.everbook.perpetuals.math.Exact.MILLION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The fixture fails a test if the extension throws. */
class LimitsTest extends Venue {
    @Test
    void shouldNameAnInvalidSetting() {
        assertThatThrownBy(() -> settings().quorum(9).build()).hasMessage("quorum must be from 1 to 8, but is 9");
        assertThatThrownBy(() -> settings().tier(5, 100_000, 10).build())
            .hasMessage("tier 2: maintenanceRate x maxLeverage must be below 1000000, but is 1000000");
        assertThatThrownBy(() -> settings().build().requireFits(1, 1, 1L << 50))
            .hasMessageStartingWith("maxPosition must be from 1 to 8 lots, but is 100000000");
        assertThat(market().settings().toBuilder().build()).isEqualTo(settings().build());
    }

    @Test
    @Rule({"NUM-2", "NUM-4"})
    void shouldRejectRangesAndScalesWhoseValuesAreNotExact() {
        final ExtensionCommand define = PerpetualCommands.definePerpetual(ETH, settings().build());
        exchange.instrument(ETH, 1, 1, 1_000, 1_000_000);
        assertThat(tryOperator(define)).isEqualTo(Reason.INVALID_COMBINATION);
        operator(new ChangeInstrumentTerms().instrument(ETH).base(0, 1, 1).quote(6, 3, 2));
        assertThat(tryOperator(define)).isEqualTo(Reason.INVALID_COMBINATION);
        operator(new ChangeInstrumentTerms().instrument(ETH).base(0, 1, 1).quote(6, 3, 1));
        operator(define);
        assertThat(view().market(ETH).lotValue()).isEqualTo(3);

        open(ALICE, 1_000, 10);
        change(settings().maxPosition(1));
        assertThat(tryOperator(new ChangeInstrument().instrument(BTC).tickSize(1).lotSize(1).priceRange(1, 1L << 50)))
            .as("an existing position would be too large").isEqualTo(Reason.INVALID_COMBINATION);
    }

    @Test
    @Rule("NUM-4")
    void shouldLimitAUnitTo256PositionsAndCloseThemAll() {
        open(ALICE, 1_000_000, -1_000);
        for (int instrument = 355; instrument > 100; instrument--) {
            list(instrument);
            exchange.trade(ALICE, MAKER, instrument, 1, 1_000);
            trader(exchange.order(ALICE, instrument, 1, 5));
        }
        list(ETH);
        assertThat(tryTrader(exchange.order(ALICE, ETH, 1, 5))).isEqualTo(Reason.POSITION_LIMIT);

        assertThat(all(LiquidationTraded.class, mark(3_000))).map(LiquidationTraded::instrument)
            .hasSize(256).isSorted();
    }

    @Test
    void shouldConserveMoneyAtTheLimitOfABalance() {
        exchange.instrument(ETH, 1, 1, 1, 1L << 53);
        operator(PerpetualCommands.definePerpetual(ETH,
            settings().maxPosition(1).interest(MILLION).damper(MILLION).cap(MILLION).build()));
        report(0, ETH, 1L << 53, 0);
        account(ALICE, 1L << 53);
        exchange.account(BOB, 1L << 53);
        exchange.trade(ALICE, BOB, ETH, 1, 1L << 53);
        deposit(BOB, (1L << 62) - (1L << 54) - (1L << 41));
        trader(exchange.order(ALICE, ETH, -1, 1L << 53));
        assertThat(ends(trader(exchange.order(BOB, ETH, 1, 1L << 53)))).containsExactly(EndReason.POSITION_LIMIT);
        exchange.advanceMs(7 * HOUR_MS);

        exchange.advanceMs(7 * HOUR_MS);

        assertThat(Stream.of(ALICE, BOB, -100, -101, -102).mapToLong(this::balance).sum())
            .isEqualTo((1L << 62) - (1L << 41));
    }

    @Test
    void shouldReduceAPaymentThatWouldPassTheLimitOfABalance() {
        open(ALICE, 1_000_000, -1_000);
        deposit(ALICE, (1L << 62) - (1L << 40) - 1_000_000);
        change(settings().interest(MILLION).damper(MILLION).cap(MILLION).ratePeriodMs(1_000).maxAgeMs(700 * HOUR_MS));

        assertThat(all(FundingSettled.class, exchange.advanceMs(600 * HOUR_MS))).map(FundingSettled::wallet)
            .contains((1L << 62) - 1);
        assertThat(Stream.of(ALICE, MAKER, -100, -101, -102).mapToLong(this::balance).sum()).isEqualTo(1L << 62);
    }

    @Test
    @Rule("LIQ-3")
    void shouldCloseAPositionThatNoBalanceInTheBaseAssetCouldHold() {
        exchange.instrument(ETH, 1, 1, 1, 1_000_000);
        operator(new ChangeInstrumentTerms().instrument(ETH).base(18, 1_000_000_000_000_000_000L, 1).quote(6, 1, 1));
        operator(PerpetualCommands.definePerpetual(ETH, settings().build()));
        report(0, ETH, 1_000, 0);
        account(ALICE, 18_000);
        exchange.trade(ALICE, MAKER, ETH, -9, 1_000);
        exchange.trade(ALICE, MAKER, ETH, -9, 1_000);
        exchange.fund(1_000);
        trader(exchange.order(MAKER, ETH, -1, 2_100));
        report(0, ETH, 2_100, 0);

        assertThat(all(LiquidationTraded.class, exchange.advanceMs(0))).map(LiquidationTraded::quantity)
            .containsExactly(1L, 17L);
    }

    @Test
    void shouldSurviveExtremeValuesInEveryCommand() {
        final long[] values = {Long.MIN_VALUE, -1, 0, 1, 2, 7, 1_000, MILLION, 1L << 31, 1L << 53, Long.MAX_VALUE};
        final SplittableRandom random = new SplittableRandom(1);
        account(ALICE, 1L << 30);
        account(BOB, 1L << 61);
        isolate(BOB);
        int fills = 0;
        for (int i = 0; i < Suite.size(3_000, 200_000); i++) {
            final long value = values[random.nextInt(values.length)];
            final int account = random.nextInt(1, 4);
            switch (random.nextInt(9)) {
                case 0 -> tryOperator(PerpetualCommands.changePerpetual(BTC, market().settings())
                    .value(random.nextInt(26), value));
                case 1 -> tryTrader(ExtensionCommand.of(Perpetuals.ID, random.nextInt(11))
                    .instrument(BTC * random.nextInt(2)).account(random.nextInt(5)).values(value));
                case 2 -> tryOperator(ExtensionCommand.administrative(Perpetuals.ID, random.nextInt(11))
                    .instrument(BTC * random.nextInt(2)).values(value, value));
                case 3 -> report(random.nextInt(8), BTC, value, values[random.nextInt(2, 8)]);
                case 4 -> tryOperator(new BustTrade().instrument(BTC).correct(1 + fills / 2, Math.max(1, value)));
                case 5 -> tryOperator(new BustTrade().instrument(BTC).bust(1 + random.nextInt(1 + fills / 2)));
                case 6 -> exchange.advanceMs(1L << random.nextInt(22));
                default -> fills += all(Event.Executed.class, exchange.send(EngineFixture.TRADER, order(account,
                    Math.max(1, value) * (random.nextBoolean() ? 1 : -1), values[random.nextInt(3, 9)]))).size();
            }
            if (i % 300 == 0) {
                change(settings().cap(MILLION));
            }
        }
        assertThat(fills).isGreaterThan(50);
    }
}
