package io.everbook.engine;

import io.everbook.api.NewSpecialOrder;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.limit;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

class StopSnapshotTest {
    private final EngineConfig config = EngineConfig.builder().logicVersion(MatchingEngine.LOGIC_VERSION).conclude();
    private final EngineRig rig = new EngineRig(config).readyToTrade();

    @Test
    void shouldStartARestoredTrailingStopOnlyOnceThePriceHasFallenToIt() {
        trade(1_000);
        rig.send(102, limit(1, BUY, 100, 10));
        rig.send(201, new NewSpecialOrder().instrument(7).clientOrderId(0, 2).side(SELL).quantity(10)
            .trailing(100).followFrom(900));
        rig.engine(SnapshotCopy.of(rig.engine(), config));

        trade(1_000);
        trade(900);
        assertThat(rig.levels(BUY)).containsExactly("100 x 10 in 1");
        trade(890);
        assertThat(rig.levels(BUY)).isEmpty();
    }

    private void trade(final long price) {
        rig.send(101, limit(1, BUY, price, 10));
        rig.send(201, limit(1, SELL, price, 10));
    }
}
