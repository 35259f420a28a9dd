package io.everbook.engine;

import io.everbook.api.CancelOrder;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class OperatorViewTest implements RowSink {
    private final EngineRig rig =
        new EngineRig(EngineConfig.builder().logicVersion(7).maxOrders(20_000).conclude()).readyToTrade();
    private final List<Object> ids = new ArrayList<>();
    private int rows;

    @Test
    void shouldListEachLastingOrderOnceWhileOthersEndBetweenPages() {
        enter(101, 250);

        final long second = page("orders", "0 101 0 0", 0);
        assertThat(rows).isEqualTo(OperatorView.MAX_ROWS);
        for (int id = 91; id <= 110; id++) {
            rig.send(101, new CancelOrder().instrument(7).clientOrderId(0, id));
        }

        assertThat(page("orders", "0 101 0 0", page("orders", "0 101 0 0", second))).isZero();
        assertThat(ids).hasSize(240).doesNotHaveDuplicates();
    }

    @Test
    void shouldBoundTheScanOfAPageAndChangeNothing() {
        enter(101, 17_000);
        enter(201, 3);
        final long hash = rig.engine().fullHash();

        final long second = page("order-sessions", "20 0 0 0", 0);
        assertThat(rows).isZero();
        assertThat(page("order-sessions", "20 0 0 0", second)).isZero();
        assertThat(rows).isOne();
        assertThat(rig.engine().fullHash()).isEqualTo(hash);
    }

    @Test
    void shouldFindNothingForUnknownNamesAndIds() {
        enter(101, 1);
        for (final String key : List.of("0", "-1", "99999", "9223372036854775807", "9 1 1")) {
            List.of("instrument", "account", "participant", "order").forEach(topic -> page(topic, key, 0));
        }

        assertThat(rows).isZero();
    }

    private void enter(final int session, final int count) {
        for (int id = 1; id <= count; id++) {
            rig.send(session, EngineRig.limit(id, Side.BUY, 100, 10));
        }
    }

    private long page(final String topic, final String argument, final long cursor) {
        return new OperatorView(rig.engine(), this).page(topic, argument, cursor);
    }

    @Override
    public RowSink row() {
        rows++;
        return this;
    }

    @Override
    public RowSink put(final String field, final Object value) {
        if ("id".equals(field)) {
            ids.add(value);
        }
        return this;
    }
}
