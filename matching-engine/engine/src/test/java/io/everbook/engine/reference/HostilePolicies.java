package io.everbook.engine.reference;

import io.everbook.api.Balances;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.Reason;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Policies that answer and throw at random, from a seed and what they are asked: the same on every engine.
 */
final class HostilePolicies {
    private static final int SELDOM = 24;
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private HostilePolicies() {
    }

    static EngineConfig config(final Limits limits, final long seed) {
        final EngineConfig.Builder config = FastEngine.builderOf(limits).logicVersion(MatchingEngine.LOGIC_VERSION)
            .fees("HOSTILE_FEES", (rate, notional) -> fee(seed, rate, notional))
            .allocation("HOSTILE_ALLOCATION", (quantity, lotSize, minAllocation, shown, count, shares) ->
                share(seed, quantity, shown, count, shares));
        return (limits.hasRisk() ? config.risk("HOSTILE_RISK", balances -> new Risk(seed, balances)) : config)
            .conclude();
    }

    private static long mix(final long value) {
        final long once = (value ^ value >>> 32) * GOLDEN;
        return once ^ once >>> 29;
    }

    private static long fee(final long seed, final int rate, final long notional) {
        final long chance = mix(seed ^ rate * GOLDEN ^ notional);
        return switch ((int) Long.remainderUnsigned(chance, SELDOM)) {
            case 0 -> throw new IllegalStateException("no fee");
            case 1 -> chance;
            default -> notional / 1_000_000 * rate;
        };
    }

    private static void share(
        final long seed, final long quantity, final long[] shown, final int count, final long[] shares) {
        final long chance = mix(seed ^ quantity * GOLDEN ^ shown[0]);
        Arrays.fill(shares, 0, count, 0);
        switch ((int) Long.remainderUnsigned(chance, SELDOM / 2)) {
            case 0 -> throw new IllegalStateException("no shares");
            case 1 -> shares[count - 1] = chance;
            case 2 -> shares[0] = quantity;
            case 3 -> Arrays.fill(shown, 0, count, quantity);
            case 4 -> Arrays.fill(shares, 0, count, quantity);
            default -> shares[0] = Math.min(shown[0], quantity);
        }
    }

    /** Counts its questions, and keeps the count. */
    private static final class Risk implements RiskPolicy {
        private final long seed;
        private final Balances balances;
        private final SpotRisk spot;
        private long asked;

        private Risk(final long seed, final Balances balances) {
            this.seed = seed;
            this.balances = balances;
            spot = new SpotRisk(balances);
        }

        private int chance() {
            final int chance = (int) Long.remainderUnsigned(mix(seed + ++asked * GOLDEN), SELDOM * SELDOM);
            if (chance == 0) {
                throw new IllegalStateException("no answer");
            }
            return chance;
        }

        @Override
        public Reason judge(final RiskOrder order) {
            return switch (chance()) {
                case 1 -> null;
                case 2 -> Reason.QUARANTINED;
                default -> spot.judge(order);
            };
        }

        @Override
        public int reservedAsset(final RiskOrder order) {
            return chance() == 1 ? -1 : spot.reservedAsset(order);
        }

        @Override
        public long reserve(final RiskOrder order) {
            return switch (chance()) {
                case 1 -> -1;
                case 2 -> Long.MAX_VALUE;
                default -> spot.reserve(order);
            };
        }

        @Override
        public boolean hasPositions() {
            return true;
        }

        @Override
        public boolean judgesTrades() {
            return true;
        }

        @Override
        public boolean mayTrade(final RiskOrder trade) {
            return chance() > 10;
        }

        @Override
        public void settle(final RiskOrder order, final long price, final long quantity) {
            spot.settle(order, price, quantity);
            if (chance() == 1) {
                balances.add(order.account(), order.baseAsset(), quantity);
            }
        }

        @Override
        public void write(final LongConsumer out) {
            out.accept(asked);
        }

        @Override
        public void read(final LongSupplier in) {
            asked = in.getAsLong();
        }
    }
}
