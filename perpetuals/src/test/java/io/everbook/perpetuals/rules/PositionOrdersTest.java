package io.everbook.perpetuals.rules;

import io.everbook.api.ChangeSetting;
import io.everbook.api.NewSpecialOrder;
import io.everbook.api.StopTrigger;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.SettingKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Take-profit and stop-loss orders that are tied to the position in a perpetual (TPS-1 to TPS-6). */
class PositionOrdersTest extends Venue {
    private long enter(final NewSpecialOrder order) {
        return all(Event.Accepted.class, trader(order.triggerOn(StopTrigger.MARK).wholePosition())).get(0).orderId();
    }

    private long stopLoss(final long price) {
        return enter(order(ALICE, -1, 0).stop(price));
    }

    private long size() {
        return exchange.engine().position(ALICE, BTC);
    }

    @Test
    void shouldSellWhatThePositionHasGrownTo() {
        open(ALICE, 10_000, 1);
        final long profit = enter(order(ALICE, -1, 0).marketIfTouched(1_020));
        stopLoss(980);
        exchange.trade(ALICE, MAKER, BTC, 2, 1_000);
        rest(MAKER, 10, 980);

        assertThat(all(Event.Ended.class, mark(980)))
            .containsExactly(new Event.Ended(profit, EndReason.POSITION_CLOSED));
        assertThat(size()).isZero();
    }

    @Test
    void shouldNotCloseTheNextPosition() {
        open(ALICE, 10_000, 1);
        stopLoss(980);
        assertThat(ends(exchange.trade(ALICE, MAKER, BTC, -1, 1_000))).containsExactly(EndReason.POSITION_CLOSED);
        exchange.trade(ALICE, MAKER, BTC, 2, 1_000);
        rest(MAKER, 10, 980);

        mark(980);

        assertThat(size()).isEqualTo(2);
    }

    @Test
    void shouldSurviveASelfTradeOfTheWholePosition() {
        open(ALICE, 10_000, -5);
        enter(order(ALICE, 1, 0).stop(1_020));
        rest(ALICE, -5, 1_000);

        final List<Event> events = trader(order(ALICE, 5, 1_000));

        assertThat(all(Event.Executed.class, events)).hasSize(2);
        assertThat(ends(events)).isEmpty();
    }

    @Test
    void shouldCloseBeforeALiquidationAtTheSameMark() {
        open(ALICE, 1_000, 10);
        final long loss = stopLoss(950);
        rest(MAKER, 10, 945);

        assertThat(all(Event.Executed.class, mark(945))).hasSize(2).extracting(Event.Executed::orderId).contains(loss);
        assertThat(balance(ALICE)).isEqualTo(450);
    }

    @Test
    void shouldParkAgainWhatTheMarginCheckRefusesAndTryAtTheNextMark() {
        open(ALICE, 1_000, 10);
        final long loss = stopLoss(980);
        rest(MAKER, 4, 980);
        rest(MAKER, 6, 800);

        final List<Event> events = mark(980);
        assertThat(all(Event.Amended.class, events)).containsExactly(new Event.Amended(loss, Long.MIN_VALUE, 6, false));
        assertThat(ends(events)).isEmpty();
        exchange.restart();
        rest(MAKER, 6, 975);
        assertThat(size()).isEqualTo(6);

        mark(979);
        assertThat(size()).isZero();
    }

    @Test
    void shouldOutlastALiquidationUntilItClosesThePosition() {
        open(ALICE, 1_000, 10);
        final long profit = enter(order(ALICE, -1, 0).marketIfTouched(1_100));
        rest(MAKER, 1, 947);
        assertThat(all(Event.Ended.class, mark(947))).extracting(Event.Ended::orderId).doesNotContain(profit);
        assertThat(size()).isEqualTo(9);
        rest(MAKER, 9, 910);

        assertThat(mark(910)).contains(new Event.Ended(profit, EndReason.POSITION_CLOSED));
    }

    @Test
    void shouldEndOnBothSidesOfADeleveraging() {
        open(ALICE, 1_000, 10);
        final long loss = stopLoss(980);
        final long counterparty = enter(order(MAKER, 1, 0).stop(1_100));

        final List<Event> events = mark(850);

        assertThat(all(Event.Executed.class, events)).extracting(Event.Executed::liquidity)
            .containsOnly(Liquidity.OFF_BOOK);
        assertThat(events).contains(
            new Event.Ended(loss, EndReason.POSITION_CLOSED), new Event.Ended(counterparty, EndReason.POSITION_CLOSED));
    }

    @Test
    void shouldRememberTheEndOfAPositionWhileTheInstrumentIsFrozen() {
        open(ALICE, 10_000, 1);
        account(BOB, 1L << 40);
        final long loss = stopLoss(980);
        rest(ALICE, -1, 1_000);
        operator(new ChangeSetting().account(MAKER).key(SettingKey.MAX_LIVE_ORDERS).value(6_000));
        IntStream.range(0, 6_000).forEach(i -> rest(MAKER, -1, 1_001));

        final List<Event> first = trader(order(BOB, 6_001, 1_001));
        assertThat(first).contains(new Event.Frozen(BTC, true));
        assertThat(ends(first)).isEmpty();
        exchange.restart();

        assertThat(exchange.advanceMs(0)).contains(new Event.Ended(loss, EndReason.POSITION_CLOSED));
    }
}
