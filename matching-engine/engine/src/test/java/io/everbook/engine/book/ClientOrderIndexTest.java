package io.everbook.engine.book;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class ClientOrderIndexTest {
    private static final int NAMES = 300_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldFindEveryOrderWhileSegmentsSplitAndPagesAreAdded(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final OrderSlab slab = new OrderSlab(NAMES, OrderId.MAX_GENERATION);
        final ClientOrderIndex index = new ClientOrderIndex(slab);
        final int[] model = new int[NAMES];
        Arrays.fill(model, OrderSlab.NONE);
        for (int step = 0; step < NAMES; step++) {
            final int name = random.nextInt(NAMES);
            if (model[name] == OrderSlab.NONE) {
                model[name] = slab.allocate();
                slab.owner(model[name], name % 7, 0, 0);
                slab.clientId(model[name], seed, name / 7);
                index.add(index.hash(model[name]), model[name]);
            } else {
                index.remove(model[name]);
                slab.free(model[name]);
                model[name] = OrderSlab.NONE;
            }
        }
        assertThat(IntStream.range(0, NAMES).filter(name ->
            index.find(ClientOrderIndex.hash(name % 7, seed, name / 7), name % 7, seed, name / 7) != model[name]))
            .isEmpty();
    }
}
