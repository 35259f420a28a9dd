package io.everbook.engine.state;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

import static org.assertj.core.api.Assertions.assertThat;

class TablesTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldReadWhatWasSetAndZeroElsewhere(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final LongTable longs = new LongTable();
        final IntTable ints = new IntTable();
        final long[] model = new long[1 << 20];
        for (int step = 0; step < 20_000; step++) {
            final int index = random.nextInt(1 << random.nextInt(21));
            assertThat(longs.get(index)).isEqualTo(model[index]);
            assertThat(ints.get(index)).isEqualTo((int) model[index]);
            model[index] = random.nextLong();
            longs.set(index, model[index]);
            ints.set(index, (int) model[index]);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldIndexLikeAHashMapWhileGrowing(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final LongIndex index = new LongIndex();
        final Map<Long, Integer> model = new HashMap<>();
        for (int step = 1; step < 100_000; step++) {
            final long key = Long.rotateLeft(random.nextInt(1 + step / 8) - 5, 21 * random.nextInt(4));
            final int expected = model.getOrDefault(key, LongIndex.MISSING);
            assertThat(index.find(key)).isEqualTo(expected);
            if (random.nextInt(3) == 0) {
                assertThat(index.remove(key)).isEqualTo(expected);
                model.remove(key);
            } else {
                index.put(key, step);
                model.put(key, step);
            }
        }
        assertThat(index.size()).isEqualTo(model.size());
    }
}
