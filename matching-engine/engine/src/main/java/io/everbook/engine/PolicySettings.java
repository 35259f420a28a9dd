package io.everbook.engine;

import io.everbook.api.EverbookException;
import io.everbook.engine.policy.NamedPolicies;
import io.everbook.engine.policy.PolicyRegister;

import java.util.function.Consumer;

/** The settings that name policies, in the files of sites and gateways and in an exchange's directory. Stateless. */
final class PolicySettings {
    private PolicySettings() {
    }

    /** Returns false if the key does not name policies. An empty value leaves the default, except for risk. */
    static boolean set(final EngineConfig.Builder builder, final String key, final String value) {
        final Consumer<String> setter = setter(builder, key);
        if (setter == null) {
            return false;
        }
        if (key.equals("risk") && value.isBlank()) {
            throw new EverbookException("engine.risk is empty: set NONE, SPOT, POSITION or the name of a policy");
        }
        try {
            for (final String name : PolicyRegister.isLaterKey(key) ? value.split("[,;]") : new String[] {value}) {
                if (!name.isBlank() && !(key.equals("risk") && name.strip().equals("NONE"))) {
                    setter.accept(name.strip());
                }
            }
            return true;
        } catch (final EverbookException ex) {
            throw new EverbookException("engine." + key + "=" + value + ": " + ex.getMessage(), ex);
        }
    }

    private static Consumer<String> setter(final EngineConfig.Builder builder, final String key) {
        return switch (key) {
            case "risk" -> name -> builder.risk(name, NamedPolicies.risk(name));
            case "fees" -> name -> builder.fees(name, NamedPolicies.fees(name));
            case "allocation" -> name -> builder.allocation(name, NamedPolicies.allocation(name));
            case "laterRisk" -> name -> builder.laterRisk(name, NamedPolicies.risk(name));
            case "laterFees" -> name -> builder.laterFees(name, NamedPolicies.fees(name));
            case "laterAllocation" -> name -> builder.laterAllocation(name, NamedPolicies.allocation(name));
            case "extensions" -> name -> builder.extension(name, NamedPolicies.extension(name));
            default -> null;
        };
    }
}
