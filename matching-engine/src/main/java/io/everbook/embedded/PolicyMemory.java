package io.everbook.embedded;

import io.everbook.api.Balances;
import io.everbook.api.RiskPolicy;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Detects a risk policy that has mutable state but does not override {@link RiskPolicy#write(LongConsumer)}. Snapshots
 * would lose that state, and the compiler does not catch the mistake.
 */
final class PolicyMemory {
    private PolicyMemory() {
    }

    /**
     * Inspects a policy's class for state that a snapshot would lose.
     *
     * @param policy a custom policy, or null.
     * @return true if it has mutable fields and writes no state.
     */
    static boolean isLost(final RiskPolicy policy) {
        return policy != null && !writes(policy.getClass()) && remembers(policy.getClass(), new HashSet<>());
    }

    private static boolean writes(final Class<?> policy) {
        try {
            return policy.getMethod("write", LongConsumer.class).getDeclaringClass() != RiskPolicy.class;
        } catch (final NoSuchMethodException ex) {
            throw new AssertionError(ex);
        }
    }

    private static boolean remembers(final Class<?> type, final Set<Class<?>> seen) {
        return type != null && type != Object.class && seen.add(type)
            && (Arrays.stream(type.getDeclaredFields()).anyMatch(field -> changes(field, seen))
            || remembers(type.getSuperclass(), seen));
    }

    /** Balances are in every snapshot. */
    private static boolean changes(final Field field, final Set<Class<?>> seen) {
        final Class<?> type = field.getType();
        if (Modifier.isStatic(field.getModifiers()) || type == Balances.class) {
            return false;
        }
        if (!Modifier.isFinal(field.getModifiers()) || type.isArray()) {
            return true;
        }
        return !type.isPrimitive() && !type.isEnum() && !type.getName().startsWith("java.lang.")
            && (type.getName().startsWith("java.util.") && !type.getName().startsWith("java.util.function.")
            || remembers(type, seen));
    }
}
