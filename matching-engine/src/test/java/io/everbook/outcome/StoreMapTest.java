package io.everbook.outcome;

import io.everbook.testing.Suite;
import net.openhft.chronicle.core.values.LongValue;
import net.openhft.chronicle.values.Values;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class StoreMapTest {
    private static final int ENTRIES = 1_000;
    private static final int MAX_READERS = 50;

    @TempDir
    Path directory;

    @Test
    void shouldRecoverAMapThatIsWholeWithAllItsEntries() {
        final Random random = new Random(2026);
        final Map<Long, Long> expected = new TreeMap<>();
        final LongValue key = Values.newHeapInstance(LongValue.class);
        final LongValue value = Values.newHeapInstance(LongValue.class);
        try (StoreMap<LongValue, LongValue> map = open(false)) {
            for (int i = 0; i < 20 * ENTRIES; i++) {
                key.setValue(random.nextInt(ENTRIES));
                value.setValue(i);
                if (random.nextBoolean()) {
                    map.put(key, value);
                    expected.put(key.getValue(), value.getValue());
                } else {
                    map.remove(key);
                    expected.remove(key.getValue());
                }
            }
        }

        final Map<Long, Long> found = new TreeMap<>();
        try (StoreMap<LongValue, LongValue> map = open(true)) {
            map.forEach((each, its) -> found.put(each.getValue(), its.getValue()));
        }

        assertThat(found).isEqualTo(expected);
    }

    @RepeatedTest(50)
    void shouldFindEveryEntryInAMapThatGrewWhileItWasOpened() {
        final List<StoreMap<LongValue, LongValue>> readers = new ArrayList<>();
        try (StoreMap<LongValue, LongValue> writer = open(false)) {
            final CompletableFuture<Void> filling = CompletableFuture.runAsync(
                () -> moreKeysThanExpected().forEach(key -> writer.put(key, key)), Suite.NEW_THREAD);
            do {
                readers.add(open(false));
            } while (!filling.isDone() && readers.size() < MAX_READERS);
            filling.join();

            final LongValue value = Values.newHeapInstance(LongValue.class);
            for (final StoreMap<LongValue, LongValue> reader : readers) {
                assertThat(moreKeysThanExpected().filter(key -> !reader.get(key, value) || !value.equals(key))
                    .count()).as("missing entries").isZero();
            }
        } finally {
            CloseHelper.closeAll(readers);
        }
    }

    private static Stream<LongValue> moreKeysThanExpected() {
        final LongValue key = Values.newHeapInstance(LongValue.class);
        return LongStream.range(0, ENTRIES * 3 / 2).mapToObj(number -> {
            key.setValue(number);
            return key;
        });
    }

    private StoreMap<LongValue, LongValue> open(final boolean recovered) {
        final Path file = directory.resolve("map");
        return recovered
            ? StoreMap.recover(MapKind.ORDERS, LongValue.class, LongValue.class, file.toFile(), ENTRIES)
            : StoreMap.open(MapKind.ORDERS, LongValue.class, LongValue.class, file.toFile(), ENTRIES);
    }
}
