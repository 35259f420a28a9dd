package io.everbook.engine.book;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

import static org.assertj.core.api.Assertions.assertThat;

class SlotTreesTest {
    private static final int NODES = 4_096;

    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final long[] keys = new long[NODES];
    private final SlotRows rows = new SlotRows(SlotTrees.FIELDS);
    private final TreeSet<Integer> expected =
        new TreeSet<>(Comparator.<Integer>comparingLong(node -> keys[node]).thenComparing(node -> node));
    private final SlotTrees trees = new SlotTrees(rows) {
        @Override
        long key(final int node) {
            return keys[node];
        }

        @Override
        long tieBreaker(final int node) {
            return node;
        }
    };
    private int root = SlotTrees.NONE;

    @Test
    void shouldStaySortedAndBalancedUnderRandomChanges() {
        for (int step = 0; step < 50_000; step++) {
            toggle(random.nextInt(NODES), random.nextInt(100));
            if (step % 100 == 0) {
                check();
            }
        }
    }

    @Test
    void shouldStayBalancedWhenNodesComeAndGoInOrder() {
        for (int step = 0; step < 2 * NODES; step++) {
            toggle(step % NODES, 0);
            if (step % 100 == 0) {
                check();
            }
        }
        assertThat(root).isEqualTo(SlotTrees.NONE);
    }

    private void toggle(final int node, final long key) {
        rows.reserve(node);
        if (expected.remove(node)) {
            root = trees.remove(node);
        } else {
            keys[node] = key;
            expected.add(node);
            root = trees.add(root, node);
        }
    }

    private void check() {
        final List<Integer> inOrder = new ArrayList<>();
        weigh(root, inOrder);
        assertThat(inOrder).as("seed %d", seed).isEqualTo(List.copyOf(expected));
        final long from = random.nextInt(100);
        assertThat(trees.ceiling(root, from)).as("seed %d", seed)
            .isEqualTo(inOrder.stream().filter(node -> keys[node] >= from).findFirst().orElse(SlotTrees.NONE));
    }

    private int weigh(final int node, final List<Integer> inOrder) {
        if (node == SlotTrees.NONE) {
            return 1;
        }
        final int left = weigh(trees.link(node, SlotTrees.LEFT), inOrder);
        inOrder.add(node);
        final int right = weigh(trees.link(node, SlotTrees.RIGHT), inOrder);
        if (left > 3 * right || right > 3 * left) {
            throw new AssertionError("siblings weigh " + left + " and " + right + ", seed " + seed);
        }
        return left + right;
    }
}
