package io.everbook.engine.policy;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.FeePolicy;
import io.everbook.api.MissingPolicyException;
import io.everbook.api.PolicyProvider;
import io.everbook.api.PolicyProviders;
import io.everbook.api.RiskPolicy;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.PolicyKind;

import java.util.function.Function;

/** Resolves the names of policies while a configuration is built. An unknown name gives a {@link MissingPolicy}. */
public final class NamedPolicies {
    private NamedPolicies() {
    }

    /** {@return the built-in or provided risk policy of that name} */
    public static Function<Balances, RiskPolicy> risk(final String name) {
        return switch (name) {
            case RegisteredPolicies.SPOT -> SpotRisk::new;
            case RegisteredPolicies.POSITION -> PositionRisk.FACTORY;
            default -> find(PolicyKind.RISK, name, PolicyProvider::risk, missing -> new MissingPolicy(
                new MissingPolicyException(missing.getMessage() + ". NONE, SPOT and POSITION are built in", missing)));
        };
    }

    /** {@return the provided fee policy of that name} */
    public static FeePolicy fees(final String name) {
        return find(PolicyKind.FEES, name, PolicyProvider::fees, MissingPolicy::new);
    }

    /** {@return the provided allocation policy of that name} */
    public static AllocationPolicy allocation(final String name) {
        return find(PolicyKind.ALLOCATION, name, PolicyProvider::allocation, MissingPolicy::new);
    }

    /** {@return the provided extension of that name} */
    public static ExtensionFactory extension(final String name) {
        return find(PolicyKind.EXTENSION, name, PolicyProvider::extension, MissingPolicy::new);
    }

    private static <T> T find(
        final PolicyKind kind, final String name, final Function<PolicyProvider, T> getter,
        final Function<MissingPolicyException, T> otherwise) {
        try {
            return PolicyProviders.find(kind, name, getter);
        } catch (final MissingPolicyException ex) {
            return otherwise.apply(ex);
        }
    }
}
