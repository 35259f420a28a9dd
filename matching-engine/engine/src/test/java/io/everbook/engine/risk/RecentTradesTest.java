package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

class RecentTradesTest {
    private final RecentTrades trades = new RecentTrades();

    /** BST-1 */
    @Test
    void shouldRememberTheLast65536Trades() {
        for (int i = 1; i <= 65_537; i++) {
            trades.charge(trades.add(3, i, 100, i), 1, i, -i);
        }
        assertThat(trades.find(3, 1)).isEqualTo(RecentTrades.NONE);
        assertThat(trades.find(4, 2)).isEqualTo(RecentTrades.NONE);
        assertThat(trades.get(trades.find(3, 2), RecentTrades.QUANTITY)).isEqualTo(2);
        assertThat(trades.fee(trades.find(3, 65_537), 1)).isEqualTo(65_537);
        assertThat(trades.rate(trades.find(3, 9_000), 1)).isEqualTo(-9_000);
    }

    @Test
    void shouldWriteAndReadThemAlsoWhenTheOldestWereOverwritten() {
        for (int i = 1; i <= 70_000; i++) {
            trades.charge(trades.add(0, i, 100, i), 0, i, 7);
        }
        final List<Long> words = new ArrayList<>();
        trades.write(words::add);
        final RecentTrades copy = new RecentTrades();
        copy.read(words.iterator()::next, 1, 1, 0);
        final List<Long> again = new ArrayList<>();
        copy.write(again::add);
        assertThat(again).isEqualTo(words);
        assertThat(copy.add(0, 70_001, 100, 1)).isEqualTo(trades.add(0, 70_001, 100, 1));
        assertThat(copy.find(0, 4_465)).isEqualTo(RecentTrades.NONE);
        assertThat(copy.fee(copy.find(0, 4_466), 0)).isEqualTo(4_466);
    }

    @Test
    void shouldTellWhatEachSideWasCharged() {
        final int row = trades.add(0, 1, 100, 1);
        trades.charge(row, 0, 5, 7);
        trades.charge(row, 1, 6, 8);
        assertThat(trades.fee(row, 0)).isEqualTo(5);
        assertThat(trades.fee(row, 1)).isEqualTo(6);
        assertThat(trades.rate(row, 0)).isEqualTo(7);
        assertThat(trades.rate(row, 1)).isEqualTo(8);
        for (int i = 2; i <= 1_030; i++) {
            final int later = trades.add(0, i, 100, 1);
            assertThat(trades.fee(later, 0)).isZero();
            assertThat(trades.rate(later, 1)).isZero();
        }
    }

    @Test
    void shouldFindExactlyTheTradesOfAWindowThatChanges() {
        final SplittableRandom random = new SplittableRandom(1);
        final Deque<long[]> kept = new ArrayDeque<>();
        final long[] lastIds = new long[Integer.SIZE + 1];
        RecentTrades window = trades;
        for (final int size : new int[] {3_000, 150_000, 1, 2_048, 1_025, 90_000}) {
            window.window(size);
            for (int i = size + 5_000; i > 0; i--) {
                final int instrument = Integer.numberOfTrailingZeros(random.nextInt());
                window.charge(window.add(instrument, ++lastIds[instrument], 100, 1), 0, i, 7);
                kept.add(new long[] {instrument, lastIds[instrument], i});
            }
            while (kept.size() > size) {
                final long[] gone = kept.remove();
                assertThat(window.find((int) gone[0], gone[1])).isEqualTo(RecentTrades.NONE);
            }
            window = size % 2 == 0 ? window : copyOf(window, lastIds.length);
            for (final long[] trade : kept) {
                assertThat(window.fee(window.find((int) trade[0], trade[1]), 0)).isEqualTo(trade[2]);
            }
        }
    }

    @Test
    void shouldWriteTheLayoutsThatReleasedBuildsHash() {
        IntStream.rangeClosed(1, 65_539).forEach(id -> trades.add(0, id, 100, 1));
        assertThat(words()).hasSize(2 + 8 * 65_536).startsWith(65_539, 65_537);

        trades.window(1);
        assertThat(words()).containsExactly(-1, 65_538, 65_539, 65_539, 0, 100, 1, 0, 0, 0, 0, 0);
        trades.charge(trades.find(0, 65_539), 1, 5, 7);
        assertThat(words()).hasSize(16).endsWith(4, 0, 5, 0, 7);
    }

    @Test
    void shouldExtendTheFeesOfTheDefaultLayoutOnlyForATradeBeyondThem() {
        trades.charge(trades.add(0, 1, 100, 1), 0, 5, 7);
        IntStream.rangeClosed(2, 1_025).forEach(id -> trades.add(0, id, 100, 1));

        trades.charge(1_023, 0, 5, 7);
        assertThat(words()).hasSize(2 + 8 * 1_025 + 4 * 1_024);
        trades.charge(1_024, 0, 5, 7);
        assertThat(words()).hasSize(2 + 8 * 1_025 + 4 * 2_048);
    }

    @Test
    void shouldKeepNewerFeesWhenAnOlderTradeIsChargedForTheFirstTime() {
        trades.window(1_025);
        IntStream.rangeClosed(1, 1_025).forEach(id -> trades.add(0, id, 100, 1));
        trades.charge(1_024, 0, 5, 7);

        trades.charge(0, 0, 6, 7);

        assertThat(List.of(trades.fee(0, 0), trades.fee(1_024, 0))).containsExactly(6L, 5L);
    }

    @Test
    void shouldLinkEachTradeToThePreviousOneAndBackByAPowerOfTwo() {
        final TradeLinks links = new TradeLinks();
        final long[] added = LongStream.range(0, 12).map(number -> links.add(0, number)).toArray();

        assertThat(LongStream.of(added).skip(1).mapToInt(TradeLinks::toPrevious)).containsOnly(1);
        assertThat(LongStream.of(added).skip(8).mapToInt(TradeLinks::toEarlier)).containsExactly(1, 2, 1, 4);
    }

    private long[] words() {
        final LongStream.Builder words = LongStream.builder();
        trades.write(words);
        return words.build().toArray();
    }

    private static RecentTrades copyOf(final RecentTrades original, final int instruments) {
        final LongStream.Builder words = LongStream.builder();
        original.write(words);
        final RecentTrades copy = new RecentTrades();
        copy.read(words.build().iterator()::nextLong, instruments, 1, 0);
        return copy;
    }
}
