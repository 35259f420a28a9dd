package io.everbook.engine;

import io.everbook.api.Balances;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An integrator's risk policy cannot make a sum wrap, or leave a trade half settled.
 */
class PolicyAmountsTest {
    private static final long HALF = 1L << 62;

    private final Policy policy = new Policy();
    private final LedgerRig rig =
        new LedgerRig(EngineConfig.builder().logicVersion(7).risk("MINE", policy::of).conclude());

    private List<String> trade() {
        rig.send(101, EngineRig.limit(1, Side.BUY, 100, 10));
        return rig.send(201, EngineRig.limit(1, Side.SELL, 100, 10));
    }

    private List<String> funds() {
        return Stream.of(5, 6, 0).map(account -> rig.funds(account, LedgerRig.QUOTE)).toList();
    }

    @Test
    @Rule("AST-3")
    void shouldTakeBackBothSidesAndTheFeesWhenOneSideThrows() {
        rig.fees(1_000, 1_000);
        policy.failsFor = Side.BUY;

        assertThat(trade()).endsWith("1 UNSETTLED 1 RISK_REFUSED", "1 POLICY RISK MINE i7", "1 STATE #0 i7 HALTED");
        assertThat(funds()).containsOnly("0/0");
        assertThat(policy.volume).isZero();

        policy.failsFor = null;
        rig.copy();
        rig.send(EngineRig.OPERATOR, new BustTrade().instrument(7).correct(1, 100));
        assertThat(funds()).containsExactly("-1001/0", "999/0", "2/0");
    }

    @Test
    void shouldRefuseABustThatThePolicyFails() {
        trade();
        policy.failsFor = Side.SELL;
        final long before = rig.rig.engine().businessHash();

        assertThat(rig.send(EngineRig.OPERATOR, new BustTrade().instrument(7).bust(1)).get(0)).endsWith("RISK_REFUSED");
        assertThat(rig.rig.engine().businessHash()).isEqualTo(before);
        assertThat(policy.volume).isEqualTo(20);
    }

    @Test
    void shouldTakeBackATradeWhosePolicyOverflowsABalance() {
        policy.levy = HALF;

        assertThat(trade()).endsWith("1 UNSETTLED 1 AMOUNT_OVERFLOW", "1 STATE #0 i7 HALTED");
        assertThat(funds()).containsOnly("0/0");
        assertThat(policy.volume).isZero();
    }

    @Test
    void shouldKeepAReserveWhoseSumWouldOverflow() {
        rig.send(101, EngineRig.limit(1, Side.BUY, 100, 20));
        policy.marginAfterTrade = HALF;

        assertThat(rig.send(101, EngineRig.limit(2, Side.SELL, 100, 10))).noneMatch(line -> line.contains("POLICY"));
        policy.volume = 0;
        rig.send(101, EngineRig.limit(3, Side.BUY, 105, 20));
        assertThat(rig.send(201, EngineRig.limit(1, Side.SELL, 105, 10))).contains("1 POLICY RISK MINE i7");
        assertThat(funds().get(0)).endsWith("/" + HALF);
    }

    @Test
    void shouldCapWhatThePolicyReads() {
        rig.send(EngineRig.OPERATOR,
            new ChangeInstrument().instrument(7).tickSize(1).lotSize(1).priceRange(1, 9).quantityRange(1, HALF));
        for (int id = 1; id <= 3; id++) {
            rig.send(101, EngineRig.limit(id, Side.BUY, 1, HALF));
        }

        assertThat(policy.seen).containsExactly(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private static final class Policy implements RiskPolicy {
        private Balances balances;
        private Side failsFor;
        private long levy;
        private long marginAfterTrade;
        private long volume;
        private List<Long> seen;

        RiskPolicy of(final Balances ofEngine) {
            balances = ofEngine;
            return this;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            seen = List.of(order.openQuantity(Side.BUY), order.quoteUnits(4, order.quantity()));
            return Reason.NONE;
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return order.quoteAsset();
        }

        @Override
        public long reserve(final RiskOrder order) {
            return volume == 0 ? 0 : marginAfterTrade;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            balances.add(order.account(), order.quoteAsset(), (order.side() == Side.BUY ? -price : price) * quantity);
            balances.add(0, order.quoteAsset(), levy);
            if (order.side() == failsFor) {
                throw new IllegalStateException("cannot settle");
            }
            volume += quantity;
        }
    }
}
