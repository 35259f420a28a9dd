package io.everbook.engine.state;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class WithdrawnOrdersTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldBehaveLikeAQueue(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final WithdrawnOrders queue = new WithdrawnOrders();
        final List<Long> model = new ArrayList<>();
        for (long id = 0; id < 5_000; id++) {
            if (model.isEmpty() || random.nextBoolean()) {
                queue.add(id, (int) id % 20);
                model.add(id);
            } else {
                assertThat(queue.reasonAt(0)).isEqualTo(model.remove(0) % 20);
                queue.removeFirst();
            }
            assertThat(IntStream.range(0, queue.count()).mapToObj(queue::orderAt).toList()).isEqualTo(model);
        }
    }
}
