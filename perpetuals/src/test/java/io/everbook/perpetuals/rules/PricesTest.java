package io.everbook.perpetuals.rules;

import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.MarkMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.MarketUpdated;
import io.everbook.perpetuals.PriceEntry;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PricesTest extends Venue {
    @Test
    @Rule({"PRC-1", "NUM-1"})
    void shouldIgnoreEntriesThatAreRepeatedStaleEarlyOrOutOfRange() {
        change(settings().maxAgeMs(10_000));
        final long nowNs = exchange.timeMs() * 1_000_000;

        exchange.accept(EngineFixture.FEED, PerpetualCommands.setPrices(0, new PriceEntry(BTC, 5, 0, nowNs + 999_999)));
        exchange.accept(EngineFixture.FEED, PerpetualCommands.setPrices(1,
            new PriceEntry(BTC, 5, 0, nowNs - 10_001_000_000L), new PriceEntry(BTC, 5, 0, nowNs + 1_001_000_000),
            new PriceEntry(BTC, 0, 0, nowNs), new PriceEntry(BTC, 1_000_001, 0, nowNs),
            new PriceEntry(BTC, 5, -1, nowNs), new PriceEntry(99, 5, 0, nowNs)));

        assertThat(market().index()).isEqualTo(1_000);
        assertThat(tryTrader(PerpetualCommands.setPrices(1, new PriceEntry(BTC, 5, 0, nowNs))))
            .isEqualTo(Reason.NOT_AUTHORISED);
    }

    @Test
    @Rule("PRC-2")
    void shouldLiquidateNobodyWhenOneSourceReportsTenTimesThePrice() {
        open(ALICE, 1_000, -10);
        change(settings().quorum(3));
        report(1, BTC, 10_000, 0);
        assertThat(market().priced()).isFalse();

        report(2, BTC, 1_003, 0);
        assertThat(market().index()).isEqualTo(1_003);
        report(3, BTC, 990, 0);

        assertThat(market().index()).isEqualTo(1_001);
        assertThat(position(ALICE).size()).isEqualTo(-10);
    }

    @Test
    @Rule({"PRC-2", "MGN-6", "PAU-1"})
    void shouldOnlyLetPositionsShrinkWhileAllSourcesAreSilent() {
        open(ALICE, 5_000, 10);
        rest(MAKER, 5, 1_000);
        change(settings().maxAgeMs(10_000));
        assertThat(exchange.advanceMs(10_000)).isEmpty();

        assertThat(all(MarketUpdated.class, exchange.advanceMs(1))).singleElement().matches(event -> !event.priced());

        assertThat(tryTrader(order(ALICE, 1, 900))).isEqualTo(Reason.NO_REFERENCE);
        assertThat(withdraw(ALICE, 1)).isEqualTo(Reason.INSUFFICIENT_BALANCE);
        trader(order(ALICE, -5, 1_000).reduceOnly());
        assertThat(position(ALICE).size()).isEqualTo(5);
        exchange.advanceMs(59_999);
        assertThat(market().paused()).isFalse();
        exchange.advanceMs(1);
        assertThat(market().paused()).isTrue();
    }

    @Test
    @Rule({"PRC-3", "PRC-4"})
    void shouldMoveTheBasisTowardsTheMiddleOfTheDisplayedImpactPrices() {
        change(settings().markMode(MarkMode.BASIS).basisTimeMs(1_000).maxBasis(100_000).impactValue(3_000));
        trader(order(MAKER, 100, 1_045).hidden());
        rest(MAKER, 1, 1_040);
        rest(MAKER, 9, 1_020);
        rest(MAKER, -2, 1_050);
        rest(MAKER, -9, 1_060);

        exchange.advanceMs(499);
        mark(1_000);
        assertThat(market().mark()).as("half of the way to (1026 + 1054) / 2").isEqualTo(1_020);
        exchange.advanceMs(5_000);
        mark(900);
        assertThat(market().mark()).isEqualTo(990);
    }

    @Test
    @Rule({"PRC-4", "PRC-5"})
    void shouldTriggerStopsOnTheGivenMarkOrOnTheIndex() {
        change(settings().markMode(MarkMode.GIVEN));
        trader(order(MAKER, 1, 0).stopLimit(1_010, 900).triggerOn(StopTrigger.MARK));
        trader(order(MAKER, 1, 0).stopLimit(1_010, 900).triggerOn(StopTrigger.INDEX));

        assertThat(all(Event.Triggered.class, report(1, BTC, 1_000, 1_015))).hasSize(1);
        assertThat(market().mark()).isEqualTo(1_015);
        assertThat(all(Event.Triggered.class, report(0, BTC, 1_020, 0))).hasSize(1);
    }
}
