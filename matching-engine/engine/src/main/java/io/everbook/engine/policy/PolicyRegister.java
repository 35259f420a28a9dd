package io.everbook.engine.policy;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.FeePolicy;
import io.everbook.api.MissingPolicyException;
import io.everbook.api.RiskPolicy;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.protocol.PolicyKind;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The immutable set of policies that a configuration registers.
 *
 * @param risk the factories of risk policies; the initial one is null if there is none.
 * @param fees the fee policies; the initial one is the built-in proportional policy or a custom one.
 * @param allocation the allocation policies; the initial one is null for the built-in pro-rata allocation.
 * @param extensions the extensions, of which none is active initially.
 */
public record PolicyRegister(
    RegisteredPolicies<Function<Balances, RiskPolicy>> risk,
    RegisteredPolicies<FeePolicy> fees,
    RegisteredPolicies<AllocationPolicy> allocation,
    RegisteredPolicies<ExtensionFactory> extensions) {
    /** Throws if later risk or allocation policies are registered without an initial one. */
    public PolicyRegister {
        risk.requireFirst("risk");
        allocation.requireFirst("allocation");
    }

    public RegisteredPolicies<?> of(final PolicyKind kind) {
        return switch (kind) {
            case RISK -> risk;
            case FEES -> fees;
            case EXTENSION -> extensions;
            default -> allocation;
        };
    }

    /** {@return the named extension, or null if it is not registered} */
    public ExtensionFactory extension(final String name) {
        return extensions.has(name) ? extensions.find(name) : null;
    }

    /** Throws, naming those that are registered, where the named one is not. */
    public void require(final PolicyKind kind, final String name) {
        final RegisteredPolicies<?> registered = of(kind);
        if (kind == PolicyKind.EXTENSION && !registered.has(name)) {
            throw new MissingPolicyException("the configuration registers no extension '" + name + "': it has "
                + registered.names() + ". Add the name to engine.extensions, or register the extension in the program",
                null);
        }
        if (!registered.has(name)) {
            throw new MissingPolicyException("the configuration registers no " + kind + " policy '" + name
                + "': it has the initial policy '" + registered.name() + "' and the later policies "
                + registered.names() + ". Add the name to engine." + laterKey(kind) + ", or register the policy in the"
                + " program", null);
        }
    }

    /** Throws if the code of a named policy was not found. */
    public void requireInstalled() {
        risk.requireInstalled();
        fees.requireInstalled();
        allocation.requireInstalled();
        extensions.requireInstalled();
    }

    /** {@return the key of the setting that lists the later policies of a kind} */
    public static String laterKey(final PolicyKind kind) {
        return switch (kind) {
            case RISK -> "laterRisk";
            case FEES -> "laterFees";
            case EXTENSION -> "extensions";
            default -> "laterAllocation";
        };
    }

    /** {@return whether a key, or a line that begins with it, lists later policies or extensions} */
    public static boolean isLaterKey(final String key) {
        return key.startsWith("later") || key.startsWith(laterKey(PolicyKind.EXTENSION));
    }

    /** {@return a hash of kind and name of each one that a command can put in force; empty: there is no such} */
    public List<Integer> hashes() {
        final List<Integer> hashes = new ArrayList<>(risk.hashes(PolicyKind.RISK));
        hashes.addAll(fees.hashes(PolicyKind.FEES));
        hashes.addAll(allocation.hashes(PolicyKind.ALLOCATION));
        extensions.names().forEach(name -> hashes.add(RegisteredPolicies.hash(PolicyKind.EXTENSION, name)));
        return hashes;
    }

    /** {@return the names of the initial custom policies, as lines that sites compare} */
    public String canonical() {
        return risk.canonical("risk") + fees.canonical("fees") + allocation.canonical("allocation");
    }
}
