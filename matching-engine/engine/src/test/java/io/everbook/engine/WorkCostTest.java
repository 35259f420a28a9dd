package io.everbook.engine;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Snapshot;
import io.everbook.engine.table.Budget;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.IntStream;

import static io.everbook.engine.EngineRig.limit;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rare paths of interrupted work, with a small budget and a restore after every record. The costs are those of
 * logic version 8. They decide where a record ends (WRK-1), so they can change only with the logic version.
 */
class WorkCostTest {
    private static final EngineConfig CONFIG = EngineConfig.builder().positionRisk().logicVersion(8).conclude();
    private static final int BUYER = 101;
    private static final int SELLER = 201;

    private final EngineRig rig = new LedgerRig(CONFIG).rig;
    private long cost;

    @Test
    void shouldChaseTheMarketWithAPegForEightRounds() {
        IntStream.range(0, 12).forEach(i -> rig.send(SELLER, limit(1 + i, SELL, 100 + 50 * i, 10)));

        finish(1, BUYER, special(1, BUY, 200).pegged(PegPrice.MARKET, 0).following());

        assertThat(rig.levels(BUY)).containsExactly("495 x 120 in 1");
        assertThat(cost).isEqualTo(658);
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "6, 181", "10000, 107"})
    void shouldTrimEveryPositionThatATakerHasChanged(final int budget, final long expected) {
        rig.send(SELLER, limit(1, SELL, 100, 100));
        rig.send(BUYER, limit(1, BUY, 100, 100));
        rig.send(BUYER, special(2, SELL, 100).limit(200).reduceOnly());
        rig.send(SELLER, special(2, BUY, 10).limit(50).reduceOnly());
        IntStream.range(3, 8).forEach(id -> rig.send(SELLER, limit(id, BUY, 100, 10)));

        finish(budget, BUYER, limit(3, SELL, 100, 50));

        assertThat(rig.levels(SELL)).containsExactly("200 x 50 in 1");
        assertThat(cost).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldNotTradeWithAPegThatHasYetToFollowAnExpiry(final int budget) {
        rig.send(BUYER, limit(1, BUY, 90, 10));
        rig.send(BUYER, special(2, BUY, 10).limit(100).goodTill(1_500));
        rig.send(BUYER, special(3, BUY, 10).pegged(PegPrice.PRIMARY, 0).following());
        rig.time(2_000);

        finish(budget, SELLER, limit(1, SELL, 100, 10));

        assertThat(rig.levels(BUY)).containsExactly("90 x 20 in 2");
    }

    @Test
    void shouldRememberWhetherAPriceIsShared() {
        rig.send(EngineRig.OPERATOR,
            new ChangeInstrumentRules().instrument(7).assets(1, 2).allocation(Allocation.PRO_RATA, 0));
        for (int id = 1; id <= 3; id++) {
            rig.send(SELLER, limit(id, SELL, 95, 10));
            rig.send(SELLER, limit(10 + id, SELL, 100, 30));
            rig.send(BUYER, limit(id, SELL, 100, 10));
        }

        finish(1, BUYER, special(9, BUY, 60).limit(100).selfTradePrevention(SelfTradePrevention.CANCEL_OLDEST));

        assertThat(rig.levels(SELL)).containsExactly("100 x 60 in 3");
        assertThat(cost).isEqualTo(340);
    }

    private static NewSpecialOrder special(final int id, final Side side, final long quantity) {
        return new NewSpecialOrder().instrument(7).clientOrderId(0, id).side(side).quantity(quantity);
    }

    private void finish(final int budget, final int session, final Command<?> command) {
        record(budget, () -> rig.send(session, command));
        while (rig.engine().nextDueNs() <= rig.engine().timeNs()) {
            record(budget, () -> rig.timeAdvanced(rig.engine().timeNs()));
        }
    }

    private void record(final int budget, final Runnable apply) {
        rig.engine(VersionedEngine.withBudget(CONFIG, budget, Snapshot.of(rig.engine()).source()));
        apply.run();
        cost += (long) budget * Budget.EVENT - VersionedEngine.budgetLeft(rig.engine());
    }
}
