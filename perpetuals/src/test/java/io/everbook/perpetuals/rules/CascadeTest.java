package io.everbook.perpetuals.rules;

import io.everbook.api.CancelOrder;
import io.everbook.api.RaiseLimits;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent.LiquidationStarted;
import io.everbook.perpetuals.PerpetualEvent.PositionChanged;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.InstrumentState;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static io.everbook.perpetuals.math.Exact.MILLION;
import static org.assertj.core.api.Assertions.assertThat;

class CascadeTest extends Venue {
    private static final int FIRST = 100;
    private static final long SEED = 7;

    private final SplittableRandom random = new SplittableRandom(SEED);

    @Test
    @Rule({"LIQ-2", "ADL-2"})
    void shouldAnswerCancelsAndSurviveARestartWhileTheMarkFallsByThirtyPercent() {
        final int pairs = Suite.size(1_000, 50_000);
        openPairs(pairs);
        final long[] orders = IntStream.range(0, 10).mapToLong(i -> rest(MAKER, -1, 2_000)).toArray();
        report(0, BTC, 700, 0);

        for (int record = 0; market().positions() > 0; record++) {
            assertThat(record).as("records, although prices keep arriving").isLessThan(pairs / 20);
            final List<Event> events = record < orders.length
                ? trader(new CancelOrder().instrument(BTC).orderId(orders[record]))
                : report(0, BTC, 700 - record % 2, 0);
            assertThat(all(LiquidationStarted.class, events)).hasSizeLessThanOrEqualTo(256);
            exchange.tick();
            if (record == 0 || record == 5) {
                exchange.restart();
            }
        }

        exchange.dropOriginal();
        assertThat(balance(Perpetuals.CLEARING_ACCOUNT)).isZero();
        assertThat(IntStream.range(FIRST, FIRST + 2 * pairs).mapToLong(this::balance)).allMatch(value -> value >= 0);
    }

    @Test
    @Rule("LIQ-2")
    void shouldLeaveMostOfALongSweepToTheRecordsOfTheTimer() {
        openPairs(1_000);
        final long[] orders = IntStream.range(0, 4).mapToLong(i -> rest(MAKER, -1, 2_000)).toArray();
        report(0, BTC, 700, 0);
        exchange.tick();
        exchange.tick();
        for (final long order : orders) {
            assertThat(all(LiquidationStarted.class, trader(new CancelOrder().instrument(BTC).orderId(order))))
                .hasSizeBetween(1, 8);
        }

        assertThat(all(LiquidationStarted.class, exchange.tick())).hasSizeGreaterThan(100);
    }

    @Test
    @Rule("ADL-2")
    void shouldFinishARankingAlthoughTheMarkChangesInEveryRecord() {
        openPairs(600);

        IntStream.range(0, 200).forEach(record -> report(0, BTC, 700 + record % 30, 0));

        assertThat(market().positions()).isZero();
    }

    @Test
    @Rule({"ADL-2", "ADL-3"})
    void shouldTakeTheCounterpartiesThatAFullScanWouldTake() {
        final int pairs = 400;
        openPairs(pairs);
        // Shorts that open at the new mark have too little equity to take all their lots.
        change(settings().graceMs(HOUR_MS));
        exchange.promote(1);
        mark(701);
        state(InstrumentState.OPENING_AUCTION);
        state(InstrumentState.CONTINUOUS);
        for (int account = 2_000; account < 2_200; account++) {
            account(account, 701 + random.nextInt(500));
            exchange.trade(account, MAKER, BTC, -10, 701);
        }
        mark(690);
        final Map<Integer, Seller> shorts = new HashMap<>();
        Arrays.stream(view().holders(BTC)).mapToObj(this::position).filter(held -> held.size() < 0).forEach(held ->
            shorts.put(held.account(),
                new Seller(held.account(), -held.size(), -held.cost(), balance(held.account()))));
        operator(PerpetualCommands.endPause(BTC));

        int exhausted = 0;
        for (final PositionChanged fill : all(PositionChanged.class, exchange.advanceMs(0))) {
            if (fill.quantity() > 0) {
                final long loss = fill.price() - 690;
                assertThat(shorts.values().stream().filter(held -> held.lots > 0 && held.equity() >= loss)
                    .max(Comparator.comparingLong(Seller::score).thenComparingLong(Seller::lots)
                        .thenComparingInt(held -> -held.account)).map(Seller::account)).contains(fill.account());
                final Seller after = new Seller(fill.account(), -fill.size(), -fill.cost(), fill.wallet());
                assertThat(after.equity()).isNotNegative();
                exhausted += after.lots > 0 && after.equity() < loss ? 1 : 0;
                shorts.put(fill.account(), after);
            }
        }
        assertThat(exhausted).isGreaterThan(20);
    }

    private void openPairs(final int pairs) {
        operator(new RaiseLimits().maxAccounts(2_000_000));
        for (int buyer = FIRST; buyer < FIRST + 2 * pairs; buyer += 2) {
            final long lots = 1 + random.nextInt(20);
            account(buyer, lots * random.nextInt(100, 250));
            account(buyer + 1, lots * 100 * random.nextInt(1, 60));
            exchange.trade(buyer, buyer + 1, BTC, lots, 1_000);
        }
    }

    private record Seller(int account, long lots, long proceeds, long wallet) {
        long equity() {
            return wallet + proceeds - 690 * lots;
        }

        long score() {
            return (proceeds - 690 * lots) * MILLION / proceeds * (690 * lots * MILLION / equity()) / MILLION;
        }
    }
}
