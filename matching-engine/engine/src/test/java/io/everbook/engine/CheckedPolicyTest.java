package io.everbook.engine;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.SetFees;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static io.everbook.engine.LedgerRig.BASE;
import static io.everbook.engine.LedgerRig.QUOTE;
import static io.everbook.protocol.Side.BUY;
import static io.everbook.protocol.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Policies of an integrator's that throw, or answer what can't be.
 */
class CheckedPolicyTest {
    @ParameterizedTest
    @ValueSource(strings = {"more than shown", "below zero", "off the lot", "more in sum", "throws", "changes shown"})
    void shouldShareByTimeWhereAnAllocationIsWrong(final String mistake) {
        final AllocationPolicy policy = (quantity, lotSize, minAllocation, shown, count, shares) -> {
            Arrays.fill(shares, 0, count, 0);
            switch (mistake) {
                case "more than shown" -> shares[0] = 110;
                case "below zero" -> shares[1] = -10;
                case "off the lot" -> shares[1] = 5;
                case "more in sum" -> Arrays.fill(shares, 0, count, 100);
                case "changes shown" -> {
                    shown[0] = 110;
                    shares[0] = 110;
                }
                default -> throw new IllegalStateException(mistake);
            }
        };
        final EngineRig rig = new EngineRig(config().allocation("MINE", policy).conclude()).readyToTrade();
        rig.send(OPERATOR, new ChangeInstrumentRules().instrument(7).allocation(Allocation.PRO_RATA, 0));
        rig.send(101, limit(1, SELL, 100, 100));
        rig.send(102, limit(1, SELL, 100, 100));

        final List<String> events = rig.send(201, limit(1, BUY, 100, 150));
        assertThat(events.stream().filter(line -> line.contains("MAKER"))
            .map(line -> line.replaceAll(" EXECUTED .* x (\\d+) leaves.*", " $1")))
            .containsExactly("101 100", "102 50");
        assertThat(events).last().isEqualTo("1 POLICY ALLOCATION MINE i7");
        assertThat(rig.engine().policyFailure()).isNotNull();
        assertThat(rig.engine().book(7).quantity(SELL, 0)).isEqualTo(50);
    }

    @Test
    void shouldRefuseAnOrderThatNobodyCouldJudge() {
        final Careless policy = new Careless();
        final LedgerRig rig = rig(policy);
        final long before = rig.rig.engine().businessHash();
        policy.failing = "judge";
        assertThat(rig.send(101, limit(1, BUY, 100, 10))).satisfiesExactly(
            line -> assertThat(line).endsWith("RISK_REFUSED"),
            line -> assertThat(line).isEqualTo("1 POLICY RISK MINE i7"));
        policy.failing = "answer";
        assertThat(rig.send(101, limit(1, BUY, 100, 10)).get(0)).endsWith("RISK_REFUSED");
        policy.failing = "reserve";
        assertThat(rig.send(101, limit(1, BUY, 100, 10)).get(0)).endsWith("RISK_REFUSED");

        assertThat(rig.rig.engine().businessHash()).isEqualTo(before);
        policy.failing = "";
        assertThat(rig.send(101, limit(1, BUY, 100, 10)).get(0)).contains("ACCEPTED");
    }

    @Test
    void shouldHaltAnInstrumentWhoseTradeCouldNotBeSettledAndLeaveBalancesAlone() {
        final Careless policy = new Careless();
        final LedgerRig rig = rig(policy);
        rig.send(101, limit(1, BUY, 100, 30));
        policy.failing = "settle";

        final List<String> events = rig.send(201, limit(1, SELL, 100, 10));
        assertThat(events).filteredOn(line -> line.contains("EXECUTED")).hasSize(2);
        assertThat(events).endsWith("1 POLICY RISK MINE i7", "1 STATE #0 i7 HALTED");
        assertThat(rig.funds(5, BASE)).isEqualTo("0/0");
        assertThat(rig.funds(5, QUOTE)).isEqualTo("5000/20");
        assertThat(rig.send(201, limit(2, SELL, 100, 10)).get(0)).endsWith("WRONG_STATE");
        rig.copy();
    }

    @Test
    void shouldChargeNothingWhereFeesFail() {
        final boolean[] fails = {false};
        final LedgerRig rig = new LedgerRig(config().fees("MINE", (rate, notional) -> {
            if (fails[0]) {
                throw new IllegalStateException("no fee");
            }
            return notional / 100;
        }).conclude());
        rig.send(OPERATOR, new SetFees().rates(10_000, 10_000));
        rig.send(101, limit(1, BUY, 100, 30));
        assertThat(rig.send(201, limit(1, SELL, 100, 10))).anyMatch(line -> line.contains("fee 10 "));
        fails[0] = true;

        final List<String> events = rig.send(201, limit(2, SELL, 100, 10));
        assertThat(events).noneMatch(line -> line.contains("fee 10 "));
        assertThat(events).endsWith("1 POLICY FEES MINE i7", "1 STATE #0 i7 HALTED");
    }

    @Test
    void shouldThrowAsBeforeWhereTheRulesAreOlder() {
        final Careless policy = new Careless();
        final LedgerRig rig = new LedgerRig(EngineConfig.builder().logicVersion(1).risk("MINE", policy::of).conclude());
        rig.deposit(5, QUOTE, 5_000);
        policy.failing = "judge";
        assertThatThrownBy(() -> rig.send(101, limit(1, BUY, 100, 10))).isInstanceOf(IllegalStateException.class);
    }

    private static LedgerRig rig(final Careless policy) {
        final LedgerRig rig = new LedgerRig(config().risk("MINE", policy::of).conclude());
        return rig.deposit(5, QUOTE, 5_000).deposit(6, BASE, 5_000);
    }

    private static EngineConfig.Builder config() {
        return EngineConfig.builder().logicVersion(2);
    }

    /** Ties up a unit for each that is open, and fails when told to. */
    private static final class Careless implements RiskPolicy {
        private String failing = "";
        private Balances balances;

        private Careless of(final Balances given) {
            balances = given;
            return this;
        }

        private void failAt(final String step) {
            if (failing.equals(step)) {
                throw new IllegalStateException(step);
            }
        }

        @Override
        public Reason judge(final RiskOrder order) {
            failAt("judge");
            return failing.equals("answer") ? null : Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return QUOTE;
        }

        @Override
        public long reserve(final RiskOrder order) {
            return failing.equals("reserve") ? -1 : order.side() == BUY ? order.quantity() : 0;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            balances.add(order.account(), BASE, quantity);
            balances.add(order.account(), QUOTE, -quantity);
            failAt("settle");
        }
    }
}
