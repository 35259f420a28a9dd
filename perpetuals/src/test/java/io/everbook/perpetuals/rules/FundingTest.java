package io.everbook.perpetuals.rules;

import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.FundingRateFixed;
import io.everbook.perpetuals.PerpetualEvent.FundingSettled;
import io.everbook.perpetuals.PremiumMode;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class FundingTest extends Venue {
    /** From the full hour on, a long lot pays 10 / 8 an hour. */
    FundingTest() {
        open(ALICE, 1_000_000, 10);
        exchange.advanceMs(HOUR_MS - 2);
        report(0, BTC, 1_000, 1_010);
        change(settings().markMode(MarkMode.GIVEN).premiumMode(PremiumMode.MARK).damper(0).cap(100_000));
        exchange.accept(EngineFixture.FEED,
            PerpetualCommands.setPrices(1, new PriceEntry(BTC, 1_000, 1_010, exchange.timeMs() * 1_000_000)));
    }

    @Test
    @Rule({"FND-1", "FND-2", "FND-5"})
    void shouldCountOnlyActiveTimeAndGiveTheRoundingToTheFund() {
        exchange.advanceMs(HOUR_MS / 2);
        assertThat(market().runningRate()).isEqualTo(10_000);
        state(InstrumentState.HALTED);

        final List<Event> events = exchange.advanceMs(2 * HOUR_MS);

        assertThat(all(FundingRateFixed.class, events)).map(FundingRateFixed::step).containsExactly(625_000L, 0L);
        assertThat(all(FundingSettled.class, events)).map(FundingSettled::amount).containsExactly(-7L, 6L);
        assertThat(market().fund()).isEqualTo(1);
    }

    @Test
    @Rule("FND-3")
    void shouldSettleAYearOfMissedIntervalsInOneRecord() {
        exchange.skipNs(365 * 24 * HOUR_MS * 1_000_000);

        exchange.tick();

        assertThat(market().fundingIndex()).as("240 priced hours").isEqualTo(240 * 1_250_000);
        assertThat(market().nextFundingMs()).isEqualTo(exchange.timeMs() + HOUR_MS);
    }

    @Test
    @Rule("FND-4")
    void shouldChargeAPositionThatClosesBeforeTheSweepReachesIt() {
        IntStream.range(100, 700).forEach(account -> open(account, 10_000, 8));
        rest(MAKER, 8, 1_000);
        exchange.skipNs(HOUR_MS * 1_000_000);
        exchange.tick();
        assertThat(position(699).fundingOwed()).isEqualTo(10);

        trader(order(699, -8, 1_000));

        assertThat(balance(699)).isEqualTo(9_990);
    }
}
