package io.everbook.gateway.state;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class SessionOrderCacheTest {
    private static final Decimals WHOLE = new Decimals(0);
    private static final Symbol SYMBOL = new Symbol(1, "A/B", "A", "B", WHOLE, WHOLE, WHOLE, WHOLE);

    private final SessionOrderCache cache = new SessionOrderCache(2, true);

    @Test
    void shouldFindExactlyTheLastClosedOrdersAlsoAfterARestore() {
        final int count = 2 * SessionOrderCache.KEPT + 5;
        IntStream.rangeClosed(1, count).forEach(id -> close(keep(id, "n" + id)));

        for (final SessionOrderCache each : List.of(cache, restored())) {
            for (int id = 1; id <= count; id++) {
                assertThat(each.order("n" + id)).isSameAs(each.order(id));
                assertThat(each.order(id) != null).isEqualTo(id > count - SessionOrderCache.KEPT);
            }
        }
    }

    @Test
    void shouldLeadFromAReusedNameToTheOrderThatTookItLast() {
        close(keep(1, "reused"));
        keep(2, "reused");
        keep(2, "amended");
        final Order older = keep(3, "shared");
        close(keep(4, "shared"));
        close(older);

        for (final SessionOrderCache each : List.of(cache, restored())) {
            assertThat(each.order("reused").id()).isEqualTo(2);
            assertThat(each.order("shared").id()).isEqualTo(4);
        }
    }

    private Order keep(final long id, final String name) {
        final Order order = Executions.unknown(id, 2, SYMBOL, name, Side.BUY, 1, 1, 0);
        cache.keep(order);
        return order;
    }

    private void close(final Order order) {
        cache.keep(order.end(EndReason.REQUESTED, 1));
    }

    private SessionOrderCache restored() {
        final SessionOrderCache restored = new SessionOrderCache(2, true);
        restored.restore(cache.save());
        return restored;
    }
}
