package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AllocationPolicy;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.EverbookException;
import io.everbook.api.MissingPolicyException;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Allocation;
import org.junit.jupiter.api.Test;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.cancel;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Policies of an integrator's own, run by the engine as its own are: a margin policy (RSK-3), and an allocation
 * (ALC-1).
 */
class PolicyTest {
    private static EngineConfig.Builder config() {
        return EngineConfig.builder().logicVersion(1);
    }

    @Test
    @Rule("RSK-3")
    void shouldTradeOnMarginAndOnlyReduceWhenFundsAreShort() {
        final LedgerRig rig = new LedgerRig(
            config().risk("MARGIN_10", balances -> new MarginPolicy(balances, 10)).conclude());
        rig.deposit(5, QUOTE, 1_000).deposit(6, QUOTE, 1_000);
        assertThat(rig.send(101, limit(1, BUY, 100, 110)).get(0)).endsWith("INSUFFICIENT_BALANCE");
        rig.send(101, limit(1, BUY, 100, 100));
        rig.send(201, limit(1, SELL, 100, 40));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("1000/1000");
        assertThat(rig.funds(6, QUOTE)).isEqualTo("1000/400");
        rig.copy();
        rig.send(101, cancel(1));
        rig.send(OPERATOR, new AdjustBalance().account(5).asset(QUOTE).withdraw(550));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("450/400");
        assertThat(rig.send(101, limit(2, BUY, 100, 10)).get(0)).endsWith("RISK_REFUSED");
        assertThat(rig.send(101, limit(2, SELL, 100, 50)).get(0)).endsWith("RISK_REFUSED");
        rig.send(101, limit(2, SELL, 100, 40));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("450/400");
        rig.send(201, limit(2, BUY, 100, 40));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("450/0");
        assertThat(rig.funds(6, QUOTE)).isEqualTo("1000/0");
        rig.send(OPERATOR, new BustTrade().instrument(7).bust(2));
        assertThat(rig.funds(5, QUOTE)).isEqualTo("450/400");
    }

    /** Everybody gets the same number of lots, as far as it has them; what is left goes by time. */
    @Test
    void shouldShareByAnAllocationOfTheIntegratorsOwn() {
        final AllocationPolicy equal = (quantity, lotSize, minAllocation, shown, count, shares) -> {
            for (int i = 0; i < count; i++) {
                shares[i] = Math.min(shown[i], quantity / count / lotSize * lotSize);
            }
        };
        final EngineRig rig = new EngineRig(config().allocation("EQUAL", equal).conclude()).readyToTrade();
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).allocation(Allocation.PRO_RATA, 0));
        rig.send(101, limit(1, SELL, 100, 100));
        rig.send(102, limit(1, SELL, 100, 10));
        rig.send(101, limit(2, SELL, 100, 50));
        assertThat(rig.send(201, limit(1, BUY, 100, 90)).stream().filter(line -> line.contains("MAKER"))
            .map(line -> line.replaceAll(" EXECUTED t\\d \\S+ (\\S+) .* x (\\d+) leaves.*", " $1 $2"))).containsExactly(
                "101 c1 30", "102 c1 10", "101 c2 30", "101 c1 20");
    }

    @Test
    void shouldTellSitesWhichPoliciesAnEngineHas() {
        final EngineConfig spot = config().spotRisk().maxAccounts(9).conclude();
        assertThat(spot.canonical()).endsWith("maxAccounts=9\nrisk=SPOT\n");
        assertThat(EngineConfig.ofCanonical(spot.canonical()).canonical()).isEqualTo(spot.canonical());
        final String own = config().fees("MINE", (rate, notional) -> 0).conclude().canonical();
        assertThatThrownBy(() -> MatchingEngine.forLog(EngineConfig.ofCanonical(own)))
            .isInstanceOf(MissingPolicyException.class).hasMessageContaining("FEES policy 'MINE'");
        assertThatThrownBy(() -> config().fees("a b", (rate, notional) -> 0)).isInstanceOf(EverbookException.class);
    }
}
