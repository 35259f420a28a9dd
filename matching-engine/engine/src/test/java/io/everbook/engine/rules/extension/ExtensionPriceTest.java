package io.everbook.engine.rules.extension;

import io.everbook.api.NewSpecialOrder;
import io.everbook.api.StopTrigger;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

class ExtensionPriceTest extends ExtensionFixture {
    @Test
    @Rule("EXT-8")
    void shouldCentreTheBandOnTheMarkWhateverTrades() {
        accept(rules(FUTURE).bands(1_000, 0));
        call(() -> host.setPrices(FUTURE, 110, 500));
        trade(10);

        accept(ALICE, limit(BUY, 120, 10));
        assertThat(send(ALICE, limit(BUY, 125, 10))).isEqualTo(Reason.PRICE_OUTSIDE_BAND);
    }

    @Test
    @Rule("EXT-8")
    void shouldBreakAnAuctionsTieByTheMark() {
        trade(10);
        accept(state(InstrumentState.OPENING_AUCTION));
        accept(ALICE, limit(BUY, 200, 10));
        accept(BOB, limit(SELL, 100, 10));
        call(() -> host.setPrices(FUTURE, 152, 500));
        accept(state(InstrumentState.CONTINUOUS));
        assertThat(only("Uncrossed", "price")).containsExactly("150");
    }

    @Test
    @Rule("EXT-8")
    void shouldTriggerEachStopByItsOwnPrice() {
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10).triggerOn(StopTrigger.MARK));
        accept(CAROL, stop(20).triggerOn(StopTrigger.INDEX));
        accept(CAROL, stop(30));
        trade(10);
        assertThat(triggered()).containsExactly("30 100");
        accept(CAROL, stop(40).stopLimit(105, 5));
        call(() -> host.setPrices(FUTURE, 99, 107));
        assertThat(triggered()).containsExactly("20 107");
        call(() -> host.setPrices(FUTURE, 106, 50));
        assertThat(triggered()).containsExactly("10 106");
        assertThat(send(CAROL, stop(50).triggerOn(StopTrigger.MARK))).isEqualTo(Reason.WOULD_TRIGGER);
        accept(CAROL, stop(60).triggerOn(StopTrigger.INDEX));
    }

    @Test
    @Rule("EXT-8")
    void shouldTriggerOnlyWhileTheInstrumentMatches() {
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10).triggerOn(StopTrigger.MARK));
        accept(state(InstrumentState.CANCEL_ONLY));
        call(() -> host.setPrices(FUTURE, 100, 100));
        assertThat(triggered()).isEmpty();
        accept(state(InstrumentState.CONTINUOUS));
        seen.addAll(triggered());
        call(() -> host.setPrices(FUTURE, 100, 100));
        seen.addAll(triggered());
        assertThat(seen).containsExactly("10 100");
    }

    @ParameterizedTest
    @EnumSource(names = {"MARK", "INDEX"})
    @Rule("WRK-4")
    void shouldTestItsStopsWithoutANewPriceWhenTradingResumes(final StopTrigger trigger) {
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10).triggerOn(trigger));
        accept(state(InstrumentState.CANCEL_ONLY));
        assertThat(engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
        call(() -> host.setPrices(FUTURE, 100, 100));

        accept(state(InstrumentState.CONTINUOUS));
        assertThat(engine().nextDueNs()).isLessThanOrEqualTo(engine().timeNs());
        advanceTo(engine().timeNs());

        assertThat(triggered()).containsExactly("10 100");
    }

    @Test
    @Rule("WRK-4")
    void shouldScheduleNoTestWhenTradingResumesWithoutStopsOnItsPrices() {
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10));
        accept(state(InstrumentState.CANCEL_ONLY));

        accept(state(InstrumentState.CONTINUOUS));

        assertThat(engine().nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Rule("EXT-8")
    void shouldGiveABusyInstrumentTheNewestPricesAfterItsWork() {
        open(config().conclude(), 4);
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10).triggerOn(StopTrigger.MARK));
        IntStream.range(0, 8).forEach(i -> accept(BOB, limit(SELL, 100, 10)));
        accept(ALICE, limit(BUY, 100, 80));
        call(() -> host.setPrices(FUTURE, 200, 200));
        call(() -> host.setPrices(FUTURE, 150, 150));
        assertThat(engine().venue().listingDetails(FUTURE).referencePrice()).isEqualTo(50);
        for (int i = 0; i < 15; i++) {
            advanceTo(1_000);
            seen.addAll(triggered());
        }
        assertThat(seen).containsExactly("10 150");
    }

    @Test
    @Rule("EXT-8")
    void shouldRefuseInvalidPricesAndTriggers() {
        assertThrowing(() -> host.setPrices(FUTURE, 0, 1), () -> host.setPrices(FUTURE, 1, 0),
            () -> host.setPrices(SPOT, 1, 1), () -> host.setPrices(FOREIGN, 1, 1));
        assertThat(send(CAROL, stop(10).triggerOn(StopTrigger.MARK).instrument(SPOT))).isNotEqualTo(Reason.NONE);
        assertThat(send(CAROL, special(BUY, 10).limit(100).triggerOn(StopTrigger.MARK))).isNotEqualTo(Reason.NONE);
    }

    private NewSpecialOrder stop(final long id) {
        return special(BUY, 10).clientOrderId(1, id).stopLimit(100, 5);
    }

    private List<String> triggered() {
        return only("OrderTriggered", "low", "price");
    }

    /** The work takes 1,000 ns, and so the next test waits as long. */
    @Test
    @Rule("WRK-4")
    void shouldTakeOrdersForAsLongAsItWasFrozenBeforeItTestsTheNextPrice() {
        open(config().conclude(), 4);
        call(() -> host.setPrices(FUTURE, 50, 50));
        accept(CAROL, stop(10).triggerOn(StopTrigger.MARK));
        IntStream.range(0, 8).forEach(i -> accept(BOB, limit(SELL, 100, 10)));
        accept(ALICE, limit(BUY, 100, 80));
        final long startNs = engine().timeNs();
        call(() -> host.setPrices(FUTURE, 150, 150));
        for (int i = 0; i < 15; i++) {
            advanceTo(startNs + 1_000);
            seen.addAll(triggered());
        }

        assertThat(seen).isEmpty();
        assertThat(engine().nextDueNs()).isEqualTo(startNs + 2_000);
        accept(BOB, limit(SELL, 150, 10));
        for (int i = 0; i < 3; i++) {
            advanceTo(startNs + 2_000);
            seen.addAll(triggered());
        }
        assertThat(seen).containsExactly("10 150");
    }
}
