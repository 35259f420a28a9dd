package io.everbook.engine.table;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldKeepGroupsInInsertionOrderAndSortThem(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Groups groups = new Groups();
        final Map<Integer, Long> model = new LinkedHashMap<>();
        for (int step = 0; step < 5_000; step++) {
            final int member = random.nextInt(60);
            final long group = model.getOrDefault(member, random.nextLong(-5, 5));
            if (model.remove(member) == null) {
                model.put(member, group);
                groups.add(group, member);
            } else {
                groups.remove(group, member);
            }
            final List<Integer> expected = model.keySet().stream().filter(each -> model.get(each) == group).toList();
            assertThat(Stream.iterate(groups.first(group), at -> at != Groups.NONE, groups::next).limit(99).toList())
                .isEqualTo(expected);
            assertThat(IntStream.range(0, groups.sort(group)).mapToObj(groups::sortedAt).toList())
                .isEqualTo(expected.stream().sorted().toList());
            assertThat(groups.count()).isEqualTo(Set.copyOf(model.values()).size());
        }
    }

    @Test
    void shouldKeepObjectsAcrossPages() {
        final ObjectTable<Integer> table = new ObjectTable<>();
        final List<Integer> model = new ArrayList<>();
        for (int i = 0; i < 40_000; i++) {
            table.set(i, i);
            model.add(i);
            table.set(i / 2, -i);
            model.set(i / 2, -i);
        }
        assertThat(IntStream.range(0, table.size()).mapToObj(table::get).toList()).isEqualTo(model);
    }
}
