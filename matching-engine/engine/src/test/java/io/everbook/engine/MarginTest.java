package io.everbook.engine;

import io.everbook.api.NewSpecialOrder;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * RED-1 under an integrator's policy with positions, which holds a unit for each that is open.
 */
class MarginTest {
    @Test
    void shouldReleaseTheMarginOfWhatIsCutFromAnOrder() {
        final LedgerRig rig =
            new LedgerRig(EngineConfig.builder().logicVersion(4).risk("MARGIN", balances -> new Margin()).conclude())
                .deposit(5, LedgerRig.QUOTE, 1_000).deposit(6, LedgerRig.QUOTE, 1_000);
        rig.send(201, EngineRig.limit(1, Side.SELL, 100, 50));
        rig.send(101, EngineRig.limit(1, Side.BUY, 100, 50));
        rig.send(101, new NewSpecialOrder().instrument(7).clientOrderId("exit").side(Side.SELL).quantity(50).limit(120)
            .reduceOnly());
        rig.send(101, EngineRig.limit(2, Side.SELL, 110, 20));
        assertThat(rig.funds(5, LedgerRig.QUOTE)).as("30 of the exit, and 20").isEqualTo("1000/50");
    }

    private static final class Margin implements RiskPolicy {
        @Override
        public boolean hasPositions() {
            return true;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return order.quoteAsset();
        }

        @Override
        public long reserve(final RiskOrder order) {
            return order.quantity();
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
        }
    }
}
