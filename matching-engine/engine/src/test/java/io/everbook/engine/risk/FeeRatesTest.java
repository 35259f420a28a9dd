package io.everbook.engine.risk;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** FEE-1 */
class FeeRatesTest {
    private static final int MANY = 40;

    private final FeeRates rates = new FeeRates();

    @Test
    void shouldFindTheNearestOfMany() {
        setMany();
        assertNearest(rates);
    }

    @Test
    void shouldBeTheSameOnceWrittenAndRead() {
        setMany();
        final List<Long> words = new ArrayList<>();
        rates.write(words::add);
        final FeeRates copy = new FeeRates();
        copy.read(words.iterator()::next);
        assertNearest(copy);
    }

    @Test
    void shouldFindEachKindOfRatesAlone() {
        for (final int[] key : new int[][] {{0, 0}, {5, 0}, {0, 7}, {5, 7}}) {
            final FeeRates alone = new FeeRates();
            alone.set(key[0], key[1], 3, 4);
            final List<Long> words = new ArrayList<>();
            alone.write(words::add);
            final FeeRates copy = new FeeRates();
            copy.read(words.iterator()::next);

            assertRates(alone.of(5, 7), 3, 4);
            assertRates(copy.of(5, 7), 3, 4);
        }
    }

    private void setMany() {
        rates.set(0, 0, 1, 2);
        for (int id = 1; id <= MANY; id++) {
            rates.set(id, 0, id, 100 + id);
            rates.set(0, id, 200 + id, 300 + id);
        }
        rates.set(5, 7, -3, 4);
    }

    private static void assertNearest(final FeeRates of) {
        assertRates(of.of(5, 7), -3, 4);
        assertRates(of.of(5, 8), 5, 105);
        assertRates(of.of(MANY, 7), MANY, 100 + MANY);
        assertRates(of.of(MANY + 1, 7), 207, 307);
        assertRates(of.of(MANY + 1, MANY + 1), 1, 2);
        assertRates(of.of(0, 0), 1, 2);
    }

    private static void assertRates(final long both, final int maker, final int taker) {
        assertThat(FeeRates.maker(both)).isEqualTo(maker);
        assertThat(FeeRates.taker(both)).isEqualTo(taker);
    }

    @Test
    void shouldAllowUpToTheWholeNotional() {
        assertThat(FeeRates.isValid(1_000_000, -1_000_000)).isTrue();
        assertThat(FeeRates.isValid(-1_000_000, 1_000_000)).isTrue();
        assertThat(FeeRates.isValid(1_000_001, 0)).isFalse();
        assertThat(FeeRates.isValid(0, 1_000_001)).isFalse();
        assertThat(FeeRates.isValid(-1, 0)).isFalse();
    }

    @Test
    void shouldListAnAccountsInstrumentsFromAPlaceUntilTheVisitorStops() {
        IntStream.of(7, 9, 8).forEach(instrument -> rates.set(5, instrument, 1, 2));
        final List<Integer> seen = new ArrayList<>();

        assertThat(rates.forEachInstrument(5, 1, seen::add)).isTrue();
        assertThat(rates.forEachInstrument(5, 0, instrument -> !seen.add(instrument))).isFalse();
        assertThat(seen).containsExactly(9, 8, 7);
    }
}
