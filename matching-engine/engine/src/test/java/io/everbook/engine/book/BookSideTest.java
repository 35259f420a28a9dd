package io.everbook.engine.book;

import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares a side with a sorted list while hidden orders come and go and the tick becomes finer. */
class BookSideTest {
    private static final long[] TICKS = {360, 120, 60, 45, 10, 1};

    private final long seed = Suite.seed();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final OrderSlab slab = new OrderSlab(10_000, OrderId.MAX_GENERATION);
    private final LevelSlab levels = new LevelSlab(slab);
    /** Oldest first. */
    private final List<Integer> resting = new ArrayList<>();

    @Test
    void shouldKeepPriorityAndFindTheLevelsThatShow() {
        for (int round = 0; round < Suite.size(40, 1_000); round++) {
            final Side which = random.nextBoolean() ? Side.BUY : Side.SELL;
            final BookSide side = new BookSide(which, TICKS[0], slab, levels);
            final int spread = 1 << random.nextInt(1, 20);
            final int size = 1 << random.nextInt(1, 9);
            final int hiddenPercent = random.nextInt(100);
            for (int step = 0; step < 200 * TICKS.length; step++) {
                change(side, TICKS[step / 200] * random.nextInt(-spread, spread), size, hiddenPercent);
                if (step % 5 == 0) {
                    check(side);
                }
            }
            while (!resting.isEmpty()) {
                remove(side);
            }
            check(side);
        }
    }

    private void change(final BookSide side, final long price, final int size, final int hiddenPercent) {
        if (random.nextInt(size) >= resting.size()) {
            final boolean joins = !resting.isEmpty() && random.nextInt(3) == 0;
            final int order = slab.allocate();
            slab.terms(order, joins ? slab.price(resting.get(random.nextInt(resting.size()))) : price, 1, 1);
            slab.set(order, random.nextInt(100) < hiddenPercent ? OrderSlab.HIDDEN : 0);
            side.append(order, slab.editRow(order));
            resting.add(order);
        } else if (random.nextInt(4) == 0) {
            final int order = resting.remove(random.nextInt(resting.size()));
            side.requeue(order);
            resting.add(order);
        } else {
            remove(side);
        }
    }

    private void remove(final BookSide side) {
        final int order = resting.remove(random.nextInt(resting.size()));
        side.remove(order, slab.level(order));
        slab.free(order);
    }

    private void check(final BookSide side) {
        final List<Integer> found = new ArrayList<>();
        int shown = BookSide.NONE;
        for (int level = side.worst(); level != BookSide.NONE; level = side.betterThan(level)) {
            assertThat(side.nextShown(level)).as("seed %d", seed).isEqualTo(shown);
            shown = isHidden(side.firstOrder(level)) ? shown : level;
            found.addAll(IntStream.iterate(side.firstOrder(level), side::orderAfter).limit(side.count(level))
                .boxed().toList());
        }
        assertThat(side.bestShown()).as("seed %d", seed).isEqualTo(shown);
        assertThat(side.depth()).as("seed %d", seed).isEqualTo(resting.stream().map(slab::price).distinct().count());
        assertThat(found).as("seed %d", seed).isEqualTo(resting.stream().sorted(
            Comparator.<Integer>comparingLong(order -> side.key(slab.price(order))).thenComparing(this::isHidden))
            .toList());
    }

    private boolean isHidden(final int order) {
        return slab.isAnyOf(order, OrderSlab.HIDDEN);
    }
}
