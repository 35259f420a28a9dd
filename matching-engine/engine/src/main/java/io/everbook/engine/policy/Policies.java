package io.everbook.engine.policy;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.FeePolicy;
import io.everbook.api.RiskPolicy;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.risk.SpotWithCheck;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.PolicyKind;

import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The built-in or custom policies in force. The configuration names the initial policies. The names of policies that
 * commands have activated are part of the state.
 */
public final class Policies {
    private static final int NAME_LENGTH = ChangePolicyDecoder.nameLength();
    private static final PolicyKind[] KINDS = {PolicyKind.RISK, PolicyKind.FEES, PolicyKind.ALLOCATION};

    private final String[] names = new String[KINDS.length + 1];
    private final transient PolicyFaults faults = new PolicyFaults();
    private final PolicyRegister registered;
    private final transient FeePolicy fees;
    private final transient AllocationPolicy allocation;
    private CheckedRisk risk;
    private boolean named;

    /** Installs the initial policies. */
    public Policies(final PolicyRegister registered) {
        this.registered = registered;
        fees = registered.fees().areIntegrators()
            ? new CheckedFees(registered.fees().first(), faults) : registered.fees().first();
        allocation = registered.allocation().areIntegrators()
            ? new CheckedAllocation(registered.allocation().first(), faults) : registered.allocation().first();
    }

    /** Makes the engine's risk policy; null: there is none. */
    public Function<Balances, RiskPolicy> risk() {
        return registered.risk().areIntegrators() ? this::checkedRisk : registered.risk().first();
    }

    private RiskPolicy checkedRisk(final Balances balances) {
        risk = new CheckedRisk(registered.risk().first().apply(balances), (BalanceTable) balances, faults);
        return risk;
    }

    /** {@return the fee policy: always the same object, whichever policy it asks} */
    public FeePolicy fees() {
        return fees;
    }

    /** Shares a price's quantity where an instrument's rules say PRO_RATA; null: in proportion (ALC-1). */
    public AllocationPolicy allocation() {
        return allocation;
    }

    /** {@return what the policies have failed at in this command} */
    public PolicyFaults faults() {
        return faults;
    }

    /** Whether later policies or extensions are registered and the logic version allows a change. */
    public boolean canChange() {
        return faults.areHandled() && !(registered.risk().later().isEmpty() && registered.fees().later().isEmpty()
            && registered.allocation().later().isEmpty() && registered.extensions().later().isEmpty());
    }

    /** {@return the name of the one in force; empty: the engine's own} */
    public String nameOf(final PolicyKind kind) {
        final String name = names[kind.value()];
        return name == null ? registered.of(kind).name() : name;
    }

    /** Whether the risk policy in force is the spot policy, with or without a further check. */
    public boolean isSpot() {
        return RegisteredPolicies.SPOT.equals(nameOf(PolicyKind.RISK))
            || risk != null && risk.policy() instanceof SpotWithCheck;
    }

    /**
     * Switches to a registered policy, which takes over the current one's state.
     *
     * @return false if the name is unknown or the state could not be read, in which case the current policy stays.
     */
    public boolean change(final PolicyKind kind, final String name) {
        if (!registered.of(kind).has(name) || kind == PolicyKind.RISK && !risk.takeOver(registered.risk().find(name))) {
            return false;
        }
        put(kind, name);
        return true;
    }

    private void put(final PolicyKind kind, final String name) {
        switch (kind) {
            case FEES -> ((CheckedFees) fees).policy(registered.fees().find(name));
            case ALLOCATION -> ((CheckedAllocation) allocation).policy(registered.allocation().find(name));
            default -> {
            }
        }
        names[kind.value()] = name;
        named = true;
    }

    /** Whether a command has changed any. */
    public boolean areNamed() {
        return named;
    }

    /** Writes the names that commands have put in force, 8 characters a word; 0: none. */
    public void writeNames(final LongConsumer out) {
        for (final PolicyKind kind : KINDS) {
            for (int at = 0; at < NAME_LENGTH; at += Long.BYTES) {
                out.accept(pack(names[kind.value()], at));
            }
        }
    }

    private static long pack(final String name, final int from) {
        long word = 0;
        for (int at = from; name != null && at < Math.min(from + Long.BYTES, name.length()); at++) {
            word |= (long) name.charAt(at) << (at - from) * Byte.SIZE;
        }
        return word;
    }

    /** Installs the policies whose names were written. They read their state later. */
    public void readNames(final LongSupplier in) {
        for (final PolicyKind kind : KINDS) {
            final String name = unpack(in);
            if (!name.isEmpty()) {
                registered.require(kind, name);
                if (kind == PolicyKind.RISK) {
                    risk.begin(registered.risk().find(name));
                }
                put(kind, name);
            }
        }
    }

    private static String unpack(final LongSupplier in) {
        final StringBuilder name = new StringBuilder();
        for (int at = 0; at < NAME_LENGTH; at += Long.BYTES) {
            for (long word = in.getAsLong(); word != 0; word >>>= Byte.SIZE) {
                name.append((char) (word & 0xFF));
            }
        }
        return name.toString();
    }
}
