package io.everbook.engine.access;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class IndexedListTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldFollowASortedMapAndLeaveEarlierVersionsUnchanged(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Map<Integer, long[]> model = new TreeMap<>();
        IndexedList<long[]> list = IndexedList.from(List.of(), element -> element[0]);
        for (int step = 0; step < 3_000; step++) {
            final IndexedList<long[]> earlier = list;
            final List<long[]> earlierModel = List.copyOf(model.values());
            final int rank = random.nextInt(211);
            final long key = rank * 37 % 211;
            if (random.nextBoolean() && model.remove(rank) != null) {
                list = list.without(rank);
            } else {
                model.put(rank, new long[] {key});
                list = list.with(rank, model.get(rank));
            }
            final List<long[]> changed = new ArrayList<>();
            list.forEachNotIn(earlier, changed::add);

            assertThat(changed).isEqualTo(Stream.ofNullable(model.get(rank)).toList());
            assertThat(list).isEqualTo(List.copyOf(model.values()));
            assertThat(earlier).isEqualTo(earlierModel);
            assertThat(list.find(key)).isSameAs(model.get(rank));
            assertThat(list.between(key, key + 9)).isEqualTo(model.values().stream()
                .filter(each -> each[0] >= key && each[0] <= key + 9).sorted(Arrays::compare).toList());
        }
    }

    @Test
    void shouldNotOverflowTheStackWithSortedInput() {
        final List<Integer> numbers = IntStream.range(0, 100_000).boxed().toList();
        assertThat(IndexedList.from(numbers, number -> -number)).isEqualTo(numbers);
    }
}
