package io.everbook.gateway.state;

import io.everbook.gateway.state.Candles.Candle;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class CandlesTest {
    private static final Decimals WHOLE = new Decimals(0);
    private static final Symbol SYMBOL = new Symbol(1, "A/B", "A", "B", WHOLE, WHOLE, WHOLE, WHOLE);
    private static final long START_MS = 20_000 * Candles.DAY;

    @Test
    void shouldLeaveOutAPartlyEvictedCandleAlsoAfterARestore() {
        final Market market = new Market(1, null);
        market.restore(market(trades(15_002, Candles.MINUTE)).save());

        assertThat(market.candles().keptSinceMs(Interval.of("5m", 0))).isEqualTo(START_MS + 5 * Candles.MINUTE);
        assertThat(all(market, "5m").get(0).firstId()).isEqualTo(6);
        assertThat(market.candles().keptSinceMs(Interval.of("1h", 0))).isZero();
        assertThat(all(market, "1h").get(0).trades()).isEqualTo(60);
    }

    @Test
    void shouldCountEveryTradeOnceWhereverTheSeedOverlaps() {
        for (int seed = 0; seed < 200; seed++) {
            final Random random = new Random(seed);
            final List<Market.Trade> trades = trades(60, 1L << random.nextInt(9, 24));
            final int[] cuts = random.ints(3, 0, trades.size() + 1).sorted().toArray();
            final Market market = market(trades.subList(0, random.nextBoolean() ? 0 : cuts[0]));
            trades.subList(cuts[1], trades.size()).forEach(trade -> market.add(trade, SYMBOL));

            assertThat(seed(market, trades.subList(0, cuts[2]))).isTrue();
            assertThat(seed(market, trades.subList(0, cuts[2]))).isTrue();

            for (final String interval : List.of("1m", "1h", "1d")) {
                assertThat(all(market, interval)).as("seed %d", seed).isEqualTo(all(market(trades), interval));
            }
            assertThat(market.trades().getLast()).isEqualTo(trades.get(59));
        }
    }

    @Test
    void shouldAskForANewerSeedIfItCannotBridgeTheDifference() {
        final List<Market.Trade> trades = trades(1_500, 1);
        final Market market = market(trades.subList(100, 1_500));

        assertThat(seed(market, trades.subList(0, 499))).isFalse();
        assertThat(seed(market, trades.subList(0, 500))).isTrue();
        assertThat(all(market, "1d")).isEqualTo(all(market(trades), "1d"));
    }

    private static boolean seed(final Market market, final List<Market.Trade> stored) {
        return market.seed(SYMBOL, all(market(stored), "1m"), stored);
    }

    private static List<Candle> all(final Market market, final String interval) {
        return market.candles().page(Interval.of(interval, 0), 0, Long.MAX_VALUE, 100, true);
    }

    private static List<Market.Trade> trades(final int count, final long stepMs) {
        return IntStream.range(0, count).mapToObj(i -> new Market.Trade(
            i + 1, TimeUnit.MILLISECONDS.toNanos(START_MS + i * stepMs), i * 37 % 101, 1 + i % 7, i % 3 == 0)).toList();
    }

    private static Market market(final List<Market.Trade> trades) {
        final Market market = new Market(1, null);
        trades.forEach(trade -> market.add(trade, SYMBOL));
        return market;
    }
}
