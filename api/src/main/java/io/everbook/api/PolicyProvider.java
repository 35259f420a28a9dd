package io.everbook.api;

import io.everbook.api.extension.ExtensionFactory;

import java.util.function.Function;

/**
 * Offers policies under a name, so that configuration files can refer to them and every tool can replay a journal
 * that they decided. Override the method of each kind that the name stands for.
 *
 * <p>Providers are found by {@link java.util.ServiceLoader}: on the class path, on the module path, and in the jars of
 * the plug-in directory. Any thread may create and call a provider, more than once.
 */
public interface PolicyProvider {
    /**
     * Returns the name of the provider's policies. A name must always stand for the same rules and parameters.
     *
     * @return a name that consists of letters, digits and underscores.
     */
    String name();

    /** {@return a function that creates a new risk policy for each engine, or null if there is none} */
    default Function<Balances, RiskPolicy> risk() {
        return null;
    }

    /** {@return the fee policy, or null if there is none} */
    default FeePolicy fees() {
        return null;
    }

    /** {@return the allocation policy, or null if there is none} */
    default AllocationPolicy allocation() {
        return null;
    }

    /** {@return the extension, or null if there is none} */
    default ExtensionFactory extension() {
        return null;
    }
}
