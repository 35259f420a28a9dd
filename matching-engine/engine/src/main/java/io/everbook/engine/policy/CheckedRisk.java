package io.everbook.engine.policy;

import io.everbook.api.Balances;
import io.everbook.api.EverbookException;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.freeze.Freeze;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;

import java.util.Arrays;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Enforces the contract of a custom risk policy. An exception or an invalid result is recorded and has no effect. */
public final class CheckedRisk implements RiskPolicy, Freeze.Table {
    private transient RiskPolicy policy;
    private boolean checksTrades;
    /** In a frozen copy, what the policy wrote at the freeze. */
    private transient Words frozen;
    private final transient BalanceTable balances;
    private final transient PolicyFaults faults;

    CheckedRisk(final RiskPolicy policy, final BalanceTable balances, final PolicyFaults faults) {
        this.policy = policy;
        checksTrades = policy.judgesTrades();
        this.balances = balances;
        this.faults = faults;
    }

    /** {@return the integrator's own object, without the checks} */
    public RiskPolicy policy() {
        return policy;
    }

    /** Installs a policy that has not read its state yet. */
    void begin(final Function<Balances, RiskPolicy> next) {
        policy = next.apply(balances);
        checksTrades = policy.judgesTrades();
    }

    /**
     * Switches to another policy, which reads the current one's state.
     *
     * @return false if it could not, in which case the current policy stays.
     */
    boolean takeOver(final Function<Balances, RiskPolicy> factory) {
        balances.watch();
        try {
            final RiskPolicy next = factory.apply(balances);
            final Words state = new Words();
            policy.write(state);
            next.read(state);
            if (balances.hasOverflowed()) {
                throw new ArithmeticException("the next risk policy overflows a balance");
            }
            checksTrades = next.judgesTrades();
            policy = next;
            balances.keep();
            return true;
        } catch (final Exception ex) {
            balances.takeBack();
            faults.raise(PolicyKind.RISK, 0, ex);
            return false;
        }
    }

    @Override
    public Reason judge(final RiskOrder order) {
        if (!faults.areHandled()) {
            return policy.judge(order);
        }
        try {
            final Reason reason = policy.judge(order);
            if (reason != null && reason != Reason.NULL_VAL) {
                return reason;
            }
            fail(order, new EverbookException("the risk policy returned an invalid reason: " + reason));
        } catch (final Exception ex) {
            fail(order, ex);
        }
        return Reason.RISK_REFUSED;
    }

    @Override
    public int reservedAsset(final RiskOrder order) {
        if (!faults.areHandled()) {
            return policy.reservedAsset(order);
        }
        try {
            return policy.reservedAsset(order);
        } catch (final Exception ex) {
            return fail(order, ex);
        }
    }

    @Override
    public long reserve(final RiskOrder order) {
        if (!faults.areHandled()) {
            return policy.reserve(order);
        }
        try {
            final long amount = policy.reserve(order);
            return amount >= 0 ? amount
                : fail(order, new EverbookException("the risk policy returned a negative reserve: " + amount));
        } catch (final Exception ex) {
            return fail(order, ex);
        }
    }

    @Override
    public boolean hasPositions() {
        return policy.hasPositions();
    }

    @Override
    public boolean judgesTrades() {
        return checksTrades;
    }

    @Override
    public boolean mayTrade(final RiskOrder trade) {
        if (!faults.areHandled()) {
            return policy.mayTrade(trade);
        }
        try {
            return policy.mayTrade(trade);
        } catch (final Exception ex) {
            fail(trade, ex);
            return false;
        }
    }

    @Override
    public void settle(final RiskOrder order, final long price, final long quantity) {
        if (!faults.areHandled()) {
            policy.settle(order, price, quantity);
            return;
        }
        if (balances.isWatched()) {
            // The caller takes the whole trade back.
            trySettle(order, price, quantity);
            return;
        }
        balances.watch();
        if (trySettle(order, price, quantity)) {
            balances.keep();
        } else {
            balances.takeBack();
        }
    }

    private boolean trySettle(final RiskOrder order, final long price, final long quantity) {
        try {
            policy.settle(order, price, quantity);
            return true;
        } catch (final Exception ex) {
            fail(order, ex);
            return false;
        }
    }

    private int fail(final RiskOrder order, final Exception why) {
        faults.raise(PolicyKind.RISK, order.instrument(), why);
        return 0;
    }

    @Override
    public void write(final LongConsumer out) {
        if (frozen == null) {
            policy.write(out);
        } else {
            for (int i = 0; i < frozen.written; i++) {
                out.accept(frozen.words[i]);
            }
        }
    }

    /** The engine cannot know how to copy an integrator's object, so the policy writes its state at once. */
    @Override
    public void freezeInto(final Object copy, final Freeze freeze) {
        final Words state = new Words();
        policy.write(state);
        ((CheckedRisk) copy).frozen = state;
    }

    @Override
    public void read(final LongSupplier in) {
        policy.read(in);
    }

    /** What one policy writes and the next reads. */
    private static final class Words implements LongConsumer, LongSupplier {
        private long[] words = new long[64];
        private int written;
        private int read;

        @Override
        public void accept(final long word) {
            if (written == words.length) {
                words = Arrays.copyOf(words, written * 2);
            }
            words[written++] = word;
        }

        @Override
        public long getAsLong() {
            if (read == written) {
                throw new EverbookException("the next risk policy reads more words than the previous policy wrote: "
                    + written);
            }
            return words[read++];
        }
    }
}
