package io.everbook.engine.book;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The tree against the one of the JDK, on keys of all distances from each other.
 */
class LevelTreeTest {
    private static final int STEPS = 50_000;
    private static final int MOST = 500;

    private final LevelTree tree = new LevelTree(new LevelTree.Nodes());
    private final TreeMap<Long, Integer> expected = new TreeMap<>(Long::compareUnsigned);

    @Test
    void shouldFindWhatWasPutAndTheNextLowerKey() {
        for (long seed = 1; seed <= 4; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            for (int i = 0; i < STEPS; i++) {
                final long key = key(random);
                assertThat(tree.find(key)).as("key %x, seed %d, step %d", key, seed, i)
                    .isEqualTo(expected.getOrDefault(key, LevelTree.NONE));
                final Map.Entry<Long, Integer> floor = expected.floorEntry(key);
                assertThat(tree.floor(key)).as("floor of %x, seed %d, step %d", key, seed, i)
                    .isEqualTo(floor == null ? LevelTree.NONE : floor.getValue());
                if (expected.containsKey(key)) {
                    remove(key);
                } else {
                    put(key, i, seed);
                }
                if (expected.size() > MOST) {
                    expected.keySet().stream().toList().forEach(this::remove);
                }
            }
        }
    }

    private void put(final long key, final int level, final long seed) {
        final Map.Entry<Long, Integer> lower = expected.lowerEntry(key);
        assertThat(tree.put(key, level)).as("below key %x, seed %d, step %d", key, seed, level)
            .isEqualTo(lower == null ? LevelTree.NONE : lower.getValue());
        expected.put(key, level);
    }

    private void remove(final long key) {
        tree.remove(key);
        expected.remove(key);
    }

    /** Near one another, far apart, and on both sides of where the sign changes. */
    private static long key(final SplittableRandom random) {
        final long near = random.nextInt(400) - 200;
        return switch (random.nextInt(5)) {
            case 0 -> Long.MIN_VALUE + near;
            case 1 -> near;
            case 2 -> 1_000_000L + 64 * near;
            case 3 -> near << random.nextInt(50);
            default -> Long.MAX_VALUE / 3 + near;
        };
    }
}
